import { t } from './messages.ts';

type Score = { readonly right: number; readonly voters: number };

/** The props of a `VoteChart` that shows how many students were right. */
export type Shares = { readonly choices: string[]; readonly counts: number[][]; readonly totals: number[] };

/** A bar for each round of the prediction, and one for the closing question. Rounds without voters have none. */
export function sharesOf(prediction: readonly Score[], apply: readonly Score[] = []): Shares {
  const rounds = prediction.filter(({ voters }) => voters > 0);
  const labels = rounds.length > 1 ? [t('rightFirst'), t('rightSecond')] : [t('rightOnce')];
  const applied = apply.filter(({ voters }) => voters > 0).slice(-1);
  const scores = [...rounds, ...applied];
  return {
    choices: [...rounds.map((_, i) => labels[i] ?? ''), ...applied.map(() => t('rightApplied'))],
    counts: [scores.map(({ right }) => right)],
    totals: scores.map(({ voters }) => voters),
  };
}
