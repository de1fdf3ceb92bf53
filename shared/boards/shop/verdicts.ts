/**
 * What was true of an errand. `refused`: correctly, as sold out or for too few coins. `anomaly`: a stale price, a review
 * that appeared late, or a purchase from an oversold shelf or an overdrawn card. The last three were not served:
 * `error` had no effect, `took-effect` had one after all, and for `unclear` the copies do not tell.
 */
export const VERDICTS = ['correct', 'refused', 'anomaly', 'error', 'took-effect', 'unclear'] as const;
export type Verdict = (typeof VERDICTS)[number];

export function isUnserved(verdict: Verdict): boolean {
  return verdict === 'error' || verdict === 'took-effect' || verdict === 'unclear';
}

export function isHarmed({ verdict }: { readonly verdict: Verdict }): boolean {
  return verdict === 'anomaly' || isUnserved(verdict);
}
