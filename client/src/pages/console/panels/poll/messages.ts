import { defineMessages } from '#shared/text/define-messages.ts';

/** The teacher’s own questions. */
export const t = defineMessages({
  ask: 'Ask a question',
  askText: 'The question appears on every phone and is saved with the class, so don’t include names.',
  text: 'Question',
  choice: 'Answer {place}',
  another: 'Add an answer',
  rightAnswer: 'Right answer',
  noRightAnswer: 'None: this is an opinion poll',
  marked:
    '{pointFor, select, first {When you show the answer, each student’s first answer is marked.} last {When you show the answer, each student’s last answer is marked.} other {Any answer earns the point.}}',
  kind: 'Question type',

  'kinds.choice': 'Multiple choice',
  'kinds.number': 'A number',
  'kinds.goal': 'Make this happen',

  min: 'Minimum',
  max: 'Maximum',
  within: 'Allowed error',
  measure: 'The correct number is',

  'measures.none': 'not measured: this is an opinion poll',
  'measures.ok': 'requests that succeed during a fault',
  'measures.failed': 'requests that fail or get no answer during a fault',
  'measures.share': 'percentage of requests that succeed during a fault',
  'measures.slowest': 'seconds until the slowest request is answered',
  'measures.divergence': 'seconds during which replicas differ',

  'units.ok': 'requests',
  'units.failed': 'requests',
  'units.share': '%',
  'units.slowest': 'seconds',
  'units.divergence': 'seconds',

  goalIs: 'Goal for the class',
  goalText: 'Your own wording (optional)',

  'goals.stale': 'Somebody gets a stale read.',
  'goals.lost': 'A write is acknowledged and then lost.',
  'goals.several': 'A read returns conflicting versions.',
  'goals.refused': 'A request is refused.',
  'goals.open': 'A request ends with an unknown outcome.',

  send: 'Ask everybody',
  close: 'Close the vote',
  again: 'Vote again',
  reveal: 'Show answers',
  grade: 'Who was right?',
  dismiss: 'Dismiss',
  goal: 'Make this happen',
  notYet: 'It has not happened yet.',
  reached: '{of, plural, =1 {It has happened.} other {It has happened in {clusters} of # clusters.}}',

  'error.noText': 'Enter a question.',
  'error.tooLong': 'This is {length} characters long. Shorten it to {max} or fewer.',
  'error.twoChoices': 'Enter at least two answers.',
  'error.emptyRight': 'Enter this answer, or choose another one as the right answer.',
  'error.notWhole': 'Enter a whole number from 0 to {max}.',
  'error.notLarger': 'Enter a number larger than {min}.',
  'error.notDecimal': 'Enter 0 or a positive number, such as 2 or 0.5.',
});
