import { outcomeWords } from '../../../shared/describe/outcome-words.ts';
import type { ServerPayload } from '../../../shared/wire/events.ts';
import type { PastQuestion } from '../../../shared/wire/past-question.ts';
import { storedOutcomeKind, type DecidingRequest } from '../../../shared/teaching/deciding-request.ts';
import { operationText, optionsText } from './operations.ts';
import { counted } from './format.ts';

/** A question to the class, as the server sends it. */
export type QuestionView = NonNullable<ServerPayload<'question'>['question']>;

/** The words of questions, the same on phone, wall and console. */
export const questionWords = {
  letter: (place: number) => String.fromCharCode(65 + place),
  answered: (count: number, of: number) => `${count} of ${of} answered`,
  alone: 'first vote',
  talked: 'after discussion',
  second: 'Talk to your neighbours, then vote again.',
  undecided: 'The run did not decide it, so no answer is right or wrong.',
  happened: 'What happened',
  clusters: (count: number) => `in ${counted(count, { one: 'cluster', other: 'clusters' })}`,
  /** The operation that decided it, in a sentence. */
  by: (deciding: DecidingRequest): string => {
    const { node, request, got, error } = deciding;
    const kind = storedOutcomeKind(deciding);
    const what = operationText(request) + optionsText(request.options ?? null);
    const back = got === null || kind !== 'ok' ? '' : ` and returned ${got === '' ? 'nothing' : got}`;
    const { short, long } = outcomeWords[kind];
    const ended =
      kind === 'unknown' ? `has an ${short} outcome` : kind === 'not-applied' ? `was ${long}` : long;
    return `${node}: ${what} ${ended}${back}${error === null ? '' : ` (${error})`}.`;
  },
  why: 'Why',
  interview: 'Interview questions',
  /** A number with what it counts. */
  number: (value: number, unit: string): string => (unit === '' ? String(value) : `${value} ${unit}`),
  numberLabel: (min: number, max: number, unit: string): string =>
    `A whole number from ${min} to ${max}${unit === '' ? '' : `, in ${unit}`}`,
  cameOut: (number: string): string => `The result was ${number}`,
  goal: 'Make this happen',
  goalOpen: 'It has not happened yet. Everybody can try.',
  goalReached: 'Goal reached!',
  goalMissed: 'Goal not reached.',
} as const;

/** What came true, in the words of the question; null where the run has not said it. */
export function happenedIn(
  question: Pick<PastQuestion, 'kind' | 'choices' | 'unit' | 'right' | 'found'>,
): string | null {
  const { kind, choices, unit, right, found } = question;
  if (kind === 'number') return found === null ? null : questionWords.number(found, unit);
  const came = right.flatMap((clusters, place) => (clusters === 0 ? [] : [place]));
  if (kind === 'goal') return came.length === 0 ? questionWords.goalMissed : questionWords.goalReached;
  return came.length === 0 ? null : came.map((place) => choices[place] ?? '').join(' / ');
}

/** An answer in the words of the question. */
export function answerText(
  { kind, choices, unit }: Pick<PastQuestion, 'kind' | 'choices' | 'unit'>,
  answer: number,
): string {
  return kind === 'number' ? questionWords.number(answer, unit) : (choices[answer] ?? '');
}
