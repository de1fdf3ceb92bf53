import { CHOICES_MAX, type Question } from './question.ts';

/** Answers of one kind, which are counted together: a choice, or numbers that are close to each other. */
type Option = { readonly text: string; readonly from: number; readonly until: number };

/** What answers to a question are sorted into; nothing where the class is to make something happen. */
export function optionsOf({ choices, number }: Question): Option[] {
  if (choices !== undefined) return choices.map(({ text }, i) => ({ text, from: i, until: i }));
  if (number === undefined) return [];
  const { min, max } = number;
  const size = Math.ceil((max - min + 1) / CHOICES_MAX);
  const options: Option[] = [];
  for (let from = min; from <= max; from += size) {
    const until = Math.min(max, from + size - 1);
    options.push({ text: from === until ? String(from) : `${from}–${until}`, from, until });
  }
  return options;
}

/** The place of the option that an answer belongs to, or a number that a run gave; the nearest one for numbers outside. */
export function optionAt(question: Question, answer: number): number {
  // The answer to an exercise has its choice as the lowest digit.
  if (question.choices !== undefined) return answer % question.choices.length;
  const options = optionsOf(question);
  const place = options.findIndex(({ until }) => Math.floor(answer) <= until);
  return place === -1 ? Math.max(0, options.length - 1) : place;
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
