import { defineMessages } from '#shared/text/define-messages.ts';

export const t = defineMessages({
  answered: '{count} of {total} answered',
  undecided: 'The run did not decide it, so no answer is right or wrong.',
  happened: 'What happened',
  why: 'Why',
  interview: 'Interview questions',
  cameOut: 'The result was {result}',
  answerIs: 'The answer is {result}',
  goal: 'Make this happen',
  goalReached: 'Goal reached!',
  goalMissed: 'Goal not reached.',

  numberLabel: 'A whole number from {min} to {max}',
  numberLabelWithUnit: 'A whole number from {min} to {max}, in {unit}',
  'by.ok': '{node}: {request} succeeded.',
  'by.returned': '{node}: {request} succeeded and returned {value}.',
  'by.returnedNothing': '{node}: {request} succeeded and returned nothing.',
  'by.pending': '{node}: {request} is waiting for an answer{hasError, select, true { ({error})} other {}}.',
  'by.not-applied': '{node}: {request} was not applied{hasError, select, true { ({error})} other {}}.',
  'by.failed': '{node}: {request} was refused{hasError, select, true { ({error})} other {}}.',
  'by.unanswered': '{node}: {request} went unanswered{hasError, select, true { ({error})} other {}}.',

  withMistake: '{answer}, but {mistake}',
});
