import { equalBarsOf, type Bar } from './number-bars.ts';
import type { Question } from './question.ts';

/** A question as a chart shows it. `bars` follow from a number's answers and its key, and are never stored. */
export type ChartedQuestion = Question & { readonly bars?: readonly Bar[] };

/** Answers of one kind, which are counted together: a choice, or numbers that are close to each other. */
type Option = Bar & { readonly text: string };

/** What answers to a question are sorted into; nothing where the class is to make something happen. */
export function optionsOf(question: ChartedQuestion): Option[] {
  const { choices } = question;
  if (choices !== undefined) return choices.map(({ text }, i) => ({ text, from: i, until: i }));
  return barsIn(question).map(({ from, until }) => ({
    text: from === until ? String(from) : `${from}–${until}`,
    from,
    until,
  }));
}

function barsIn({ number, bars }: ChartedQuestion): readonly Bar[] {
  return number === undefined ? [] : (bars ?? equalBarsOf(number));
}

/** The place of the option that an answer belongs to, or a number that a run gave; the nearest one for numbers outside. */
export function optionAt(question: ChartedQuestion, answer: number): number {
  // The answer to an exercise has its choice as the lowest digit.
  if (question.choices !== undefined) return answer % question.choices.length;
  const distances = barsIn(question).map(({ from, until }) => Math.max(from - answer, answer - until, 0));
  return Math.max(0, distances.indexOf(Math.min(...distances)));
}

/** Whether a question can be answered so. */
export function isAnswer({ choices, number }: Question, answer: number): boolean {
  if (choices !== undefined) return answer < choices.length;
  return number !== undefined && answer >= number.min && answer <= number.max;
}

/** Whether an answer is right where the run has given `found`. */
export function isRight({ number }: Question, answer: number, found: number): boolean {
  return Math.abs(answer - found) <= (number?.within ?? 0);
}

/** Why it came out so; null where nobody has explained that, or where it came out otherwise than expected. */
export function explanationOf(question: Question, found: number): string | null {
  const { explains, expected } = question;
  return explains !== undefined && (expected === undefined || isRight(question, expected, found))
    ? explains
    : null;
}
