/** A guess at how many pairs will agree: from the first number to the second. */
export type Guess = readonly [from: number, to: number];

const GUESSES_MAX = 4;

/** Divides the possible answers, from none of the pairs to all, into ranges of about the same size. */
export function guessesFor(pairs: number): Guess[] {
  const count = Math.min(GUESSES_MAX, pairs + 1);
  const startOf = (i: number): number => Math.floor((i * (pairs + 1)) / count);
  return Array.from({ length: count }, (_, i) => [startOf(i), startOf(i + 1) - 1]);
}

export function guessLabel([from, to]: Guess): string {
  return from === to ? String(from) : `${from}–${to}`;
}
