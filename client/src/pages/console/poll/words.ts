import type { GoalName, MeasureName } from './presets.ts';
import { plural } from '../../../text/format.ts';

/** Text for the teacher's ad hoc questions. */
export const pollWords = {
  ask: 'Ask a question',
  askText: 'The question appears on every phone and is saved with the class, so don’t include names.',
  text: 'Question',
  choice: (place: number): string => `Answer ${place}`,
  another: 'Add an answer',
  kind: 'Question type',
  kinds: { choice: 'Multiple choice', number: 'A number', goal: 'Make this happen' },
  min: 'Minimum',
  max: 'Maximum',
  within: 'Allowed error',
  measure: 'The correct number is',
  measures: {
    none: 'not measured: this is an opinion poll',
    ok: 'requests that succeed during a fault',
    failed: 'requests that fail or get no answer during a fault',
    share: 'percentage of requests that succeed during a fault',
    slowest: 'seconds until the slowest request is answered',
    divergence: 'seconds during which replicas differ',
  } satisfies Record<MeasureName | 'none', string>,
  units: {
    none: '',
    ok: 'requests',
    failed: 'requests',
    share: '%',
    slowest: 'seconds',
    divergence: 'seconds',
  } satisfies Record<MeasureName | 'none', string>,
  goalIs: 'Goal for the class',
  goalText: 'Your own wording (optional)',
  goals: {
    stale: 'Somebody gets a stale read.',
    lost: 'A write is acknowledged and then lost.',
    several: 'A read returns conflicting values.',
    refused: 'A request is refused.',
    open: 'A request ends with an unknown outcome.',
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
    plural(of, { one: 'It has happened.', other: `It has happened in ${clusters} of ${of} clusters.` }),
} as const;

/** Validation messages for the question form. */
export const draftWords = {
  noText: 'Enter a question.',
  tooLong: (length: number, max: number): string =>
    `This is ${length} characters long. Shorten it to ${max} or fewer.`,
  twoChoices: 'Enter at least two answers.',
  notWhole: (max: number): string => `Enter a whole number from 0 to ${max}.`,
  notLarger: (min: number): string => `Enter a number larger than ${min}.`,
  notDecimal: 'Enter 0 or a positive number, such as 2 or 0.5.',
} as const;
