import { defineMessages } from '#shared/text/define-messages.ts';

/** The labels of a vote chart. */
export const t = defineMessages({
  rightAnswer: 'Right answer:',
  ownAnswer: 'Your answer',
  votes: 'Votes:',
  share: '{count, number} of {total, number}',
});
