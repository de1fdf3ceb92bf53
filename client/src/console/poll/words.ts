import type { GoalName, MeasureName } from './presets.ts';

/** Words of the teacher's own questions. */
export const pollWords = {
  ask: 'Ask a question',
  askText: 'It appears on every phone, and is kept with the class. Do not write names into it.',
  text: 'Question',
  choice: (place: number): string => `Answer ${place}`,
  another: 'Another answer',
  kind: 'What do you ask for?',
  kinds: { choice: 'One of several answers', number: 'A number', goal: 'Make this happen' },
  min: 'Smallest',
  max: 'Largest',
  within: 'Right if off by at most',
  measure: 'The right number is',
  measures: {
    none: 'not in the run: this is an opinion',
    ok: 'requests that succeed while something is broken',
    failed: 'requests that fail while something is broken',
    share: 'how many per cent of them succeed meanwhile',
    slowest: 'seconds until the slowest request is answered',
    divergence: 'seconds for which nodes have different data',
  } satisfies Record<MeasureName | 'none', string>,
  units: {
    none: '',
    ok: 'requests',
    failed: 'requests',
    share: '%',
    slowest: 'seconds',
    divergence: 'seconds',
  } satisfies Record<MeasureName | 'none', string>,
  goalIs: 'The class has to reach this',
  goalText: 'In your words, if you like',
  goals: {
    stale: 'Somebody gets a stale read.',
    lost: 'A write is answered with ok, and then it is lost.',
    several: 'A read gives several values at once.',
    refused: 'A request is refused.',
    open: 'A request ends, and nobody can tell what became of it.',
  } satisfies Record<GoalName, string>,
  send: 'Ask everybody',
  close: 'Close the vote',
  again: 'Vote again',
  reveal: 'Show answers',
  grade: 'Who was right?',
  dismiss: 'Dismiss',
  goal: 'Make this happen',
  notYet: 'It has not happened yet.',
  reached: (clusters: number, of: number): string =>
    of === 1 ? 'It has happened.' : `It has happened in ${clusters} of ${of} clusters.`,
} as const;

/** What is wrong with a question that the teacher is typing. */
export const draftWords = {
  noText: 'Enter a question.',
  tooLong: (length: number, max: number): string =>
    `This is ${length} characters long. Shorten it to ${max} or fewer.`,
  twoChoices: 'Enter at least two answers.',
  notWhole: (max: number): string => `Enter a whole number from 0 to ${max}.`,
  notLarger: (min: number): string => `Enter a number larger than ${min}.`,
  notDecimal: 'Enter 0 or a positive number, such as 2 or 0.5.',
} as const;
