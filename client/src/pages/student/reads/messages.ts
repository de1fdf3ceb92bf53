import { defineMessages } from '#shared/text/define-messages.ts';

export const t = defineMessages({
  'heading.lobby': 'The auction starts soon',
  'heading.open': 'Find out the current price',
  'heading.spent': 'Compare with the wall',
  'heading.spent.alone': 'Compare with the overview',
  'heading.closed': 'Were your answers true?',
  blocked: 'Only your own copy still answers.',
  aim: 'You want the last concert ticket, and others keep bidding. With an old price, you would bid too low.',
  left: '{left, plural, one {# read left.} other {# reads left.}}',
  'ask.own': 'Ask my own copy',
  'ask.majority': 'Ask a majority',
  waiting: 'Waiting…',
  'error.refused': 'Refused',
  'error.unanswered': 'Unanswered',
  after: 'waited {wait}',
  ago: '{seconds, plural, =0 {just now} other {# s ago}}',
});
