import type { ChartedQuestion } from './answers.ts';
import type { AskedQuestion } from './asked-question.ts';

/** The votes that the teacher has made right. `within`: a number's allowed error; without it, only these are right. */
export type CorrectedKey = { readonly right: readonly number[]; readonly within?: number | undefined };

/** A question as its result is shown: with the teacher's key, and a number's bars. It is derived, and never stored. */
export type JudgedQuestion = Omit<AskedQuestion, 'question'> & {
  readonly question: ChartedQuestion;
  readonly correctedKey?: CorrectedKey;
};

export function isRightBy({ right, within = 0 }: CorrectedKey, vote: number): boolean {
  return right.some((key) => Math.abs(vote - key) <= within);
}
