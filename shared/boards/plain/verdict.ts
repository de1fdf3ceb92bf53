import type { GuaranteeResult } from '../../analysis/trade-off.ts';
import type { Verdict } from './model.ts';

/** What a system gave up. `untested`: the requests did not make it choose. */
export function sacrificeOf(verdict: Verdict): 'consistency' | 'availability' | 'both' | 'untested' {
  if (verdict.consistency !== 'given-up')
    return verdict.availability === 'given-up' ? 'availability' : 'untested';
  return verdict.availability === 'given-up' ? 'both' : 'consistency';
}

/** Sums the verdicts of clusters that ran the same system. */
export function bySystem(verdicts: readonly Verdict[]): Verdict[] {
  return verdicts
    .filter(({ system }, i) => verdicts.findIndex((one) => one.system === system) === i)
    .map(({ system, title }) => {
      const own = verdicts.filter((one) => one.system === system);
      const sum = (field: 'requests' | 'unserved' | 'stale' | 'lost' | 'conflicts' | 'unrelated'): number =>
        own.reduce((total, one) => total + one[field], 0);
      const worst = (field: 'availability' | 'consistency'): GuaranteeResult =>
        (['given-up', 'kept'] as const).find((result) => own.some((one) => one[field] === result)) ??
        'untested';
      return {
        system,
        title,
        availability: worst('availability'),
        requests: sum('requests'),
        unserved: sum('unserved'),
        consistency: worst('consistency'),
        stale: sum('stale'),
        lost: sum('lost'),
        conflicts: sum('conflicts'),
        unrelated: sum('unrelated'),
      };
    });
}
