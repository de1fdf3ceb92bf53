import { defineMessages } from '#shared/text/define-messages.ts';

/** The headlines of a merge that only the wall and console show. */
export const t = defineMessages({
  'term.merge': 'Merge',
  'term.conflict': 'Conflict',
  choosing: 'Rivals, who keeps your cell?',
  'choosing.how': 'Your phone names your rival. Talk first, then both choose.',
  'choosing.how.alone': '“My node” names your rival. Each of you chooses.',
  conflict: '{cells, plural, one {# cell conflicts} other {# cells conflict}} again.',
  'conflict.why': 'Rivals wrote different choices at once. The database cannot decide this.',
  'left.next': 'One rule will have to decide {cells, plural, one {it} other {them all}}.',
  vote: 'Who keeps the {cells, plural, one {last cell} other {remaining # cells}}?',
  'vote.how': 'Vote for one rule on your phone. There is no right answer.',
  'vote.how.alone': 'Choose one rule under “My node”. There is no right answer.',
  merged: 'Merged: one picture again.',
  'merged.chosen': 'Merged: the picture that you chose.',
  'merged.cost':
    '{promises, plural, one {# promise} other {# promises}} had to be broken. No rule can give one cell to two people.',
  stalled: 'The merge has stopped.',
  'stalled.why': 'Its writes do not reach every copy.',
  applying: 'The rule is being applied, cell by cell.',
});
