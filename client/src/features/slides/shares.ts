import { t } from './messages.ts';

type Score = { readonly right: number; readonly voters: number };
export type Share = Score & { readonly label: string };

/** A bar for each round of the prediction, and one for the closing question. Rounds without voters have none. */
export function sharesOf(prediction: readonly Score[], apply: readonly Score[] = []): Share[] {
  const rounds = prediction.filter(({ voters }) => voters > 0);
  const labels = rounds.length > 1 ? [t('rightFirst'), t('rightSecond')] : [t('rightOnce')];
  const applied = apply.filter(({ voters }) => voters > 0).slice(-1);
  return [
    ...rounds.map(({ right, voters }, i) => ({ label: labels[i] ?? '', right, voters })),
    ...applied.map(({ right, voters }) => ({ label: t('rightApplied'), right, voters })),
  ];
}
