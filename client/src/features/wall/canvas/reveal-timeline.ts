/** How far the reveal has come. */
export type RevealMoment = {
  /** How many cases of harm have been shown; null once the whole result is. */
  readonly counted: number | null;
  /** The last step: the right answer to the prediction. */
  readonly isAnswerShown: boolean;
};

export const REVEAL_END: RevealMoment = { counted: null, isAnswerShown: true };

/** Real milliseconds: for the picture to dim, the last stroke to fall, and the class to read the verdict. */
const PAUSES = { dim: 1500, settle: 1100, verdict: 1400 };
const COUNT = { perCaseMs: 400, maxMs: 5500 };
/** The count starts slowly, so that the first strokes are seen one by one in any class. */
const ACCELERATION = 1.8;

export function revealMomentAt(elapsedMs: number, cases: number): RevealMoment {
  const countMs = Math.min(COUNT.maxMs, cases * COUNT.perCaseMs);
  const countingMs = elapsedMs - PAUSES.dim;
  if (countingMs <= 0) return { counted: 0, isAnswerShown: false };
  if (cases > 0 && countingMs < countMs + PAUSES.settle)
    return {
      counted: Math.ceil(cases * Math.min(1, countingMs / countMs) ** ACCELERATION),
      isAnswerShown: false,
    };
  return { counted: null, isAnswerShown: countingMs >= countMs + PAUSES.settle + PAUSES.verdict };
}
