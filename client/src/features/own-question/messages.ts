import { defineMessages } from '#shared/text/define-messages.ts';

/** The form in which a teacher writes a question. */
export const t = defineMessages({
  text: 'Question',
  choice: 'Answer {place}',
  another: 'Add an answer',
  rightAnswer: 'Right answer',
  noRightAnswer: 'None: this is an opinion poll',
  keepsPicture: 'Keep the slide or picture on the wall beside the question',
  why: 'Why (optional)',
  whyText: 'The wall and the phones show it with the answer.',
  whyNeedsAnswer: 'With a right answer, you can also say why it is right.',
  kind: 'Question type',

  'kinds.choice': 'Multiple choice',
  'kinds.number': 'A number',
  'kinds.goal': 'Make this happen',

  min: 'Minimum',
  max: 'Maximum',
  within: 'Allowed error',
  measure: 'The correct number is',

  'measures.given': 'one that I enter',
  'measures.none': 'not measured: this is an opinion poll',
  'measures.ok': 'requests that succeed during a fault',
  'measures.failed': 'requests that are refused or unanswered during a fault',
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
  'goals.refused': 'A request is not served, and has no effect.',
  'goals.open': 'A request goes unanswered, and may still take effect.',

  'error.noText': 'Enter a question.',
  'error.tooLong': 'This is {length} characters long. Shorten it to {max} or fewer.',
  'error.twoChoices': 'Enter at least two answers.',
  'error.emptyRight': 'Enter this answer, or choose another one as the right answer.',
  'error.notWhole': 'Enter a whole number from 0 to {max}.',
  'error.notLarger': 'Enter a number larger than {min}.',
  'error.outOfRange': 'Enter a whole number from {min} to {max}, or change the minimum and maximum.',
  'error.notDecimal': 'Enter 0 or a positive number, such as 2 or 0.5.',
});
