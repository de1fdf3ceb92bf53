import { defineMessages } from '#shared/text/define-messages.ts';

/** Reasons for the verdicts that the page reaches itself. The checker supplies all others. */
export const t = defineMessages({
  validSoFar: 'a valid order exists for all operations so far',
  noReads: 'nothing has been read yet',
  needsFullHistory: 'needs the full history: check all models',
  noValidOrder: 'no valid order exists for these operations',
  tooFewReads: 'too few reads',
});
