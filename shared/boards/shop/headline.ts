import { recoveryOf, type Recovery } from '#shared/analysis/network/recovery.ts';
import { harmFromCut, type DesignHarms, type ShopHarm } from './costs.ts';
import { FEATURES, type Design, type Feature } from './design.ts';
import type { ShopResult } from './receipts.ts';
import type { ErrandCounts, ShopSide } from './sides.ts';

/** The most important fact while the class shops. It gives away no anomaly, which only the reveal does. */
export type ShoppingHeadline =
  /** Nobody has shopped yet, or nobody on a side that would be turned away. */
  | { readonly kind: 'open'; readonly sides: number }
  /** Every side is served. `errors`: the errands that failed earlier, when their own node was down. */
  | { readonly kind: 'serving'; readonly sides: number; readonly errands: number; readonly errors: number }
  /** `blocked` names the unserved sides on which these CP features fail or wait. */
  | {
      readonly kind: 'blocked';
      readonly sides: number;
      readonly blocked: readonly string[];
      readonly features: readonly Feature[];
      /** None of them has a majority. Otherwise, one has no route to the leader. */
      readonly lacksMajority: boolean;
    }
  /** These sides have no running node. */
  | { readonly kind: 'down'; readonly down: readonly string[] }
  /** Errands fail for another reason, such as an election. */
  | { readonly kind: 'failing'; readonly sides: number; readonly errors: number }
  | ({ readonly kind: 'recovered' } & Recovery);

export function shoppingHeadline(sides: readonly ShopSide[], design: Design): ShoppingHeadline {
  const cpFeatures = FEATURES.filter((feature) => design[feature] === 'cp');
  const unserved = sides.filter(({ isServed, isDown }) => !isServed && !isDown);
  // While another side is served, saying it before they have tried would keep them from trying.
  const isNobodyServed = sides.every(({ isServed }) => !isServed);
  const isBlocked = ({ errands }: ShopSide, feature: Feature): boolean =>
    isNobodyServed || errands[feature].errors + errands[feature].waiting + errands[feature].retried > 0;
  const features = cpFeatures.filter((feature) => unserved.some((side) => isBlocked(side, feature)));
  if (features.length > 0) {
    const blocked = unserved.filter((side) => features.some((feature) => isBlocked(side, feature)));
    return {
      kind: 'blocked',
      sides: sides.length,
      blocked: blocked.map(({ name }) => name),
      features,
      lacksMajority: blocked.every(({ hasMajority }) => !hasMajority),
    };
  }
  const down = sides.filter(({ isDown }) => isDown).map(({ name }) => name);
  if (down.length > 0) return { kind: 'down', down };
  const failing = sides.filter(({ service }) => !service.isServed);
  const currentErrors = countErrands(failing, cpFeatures, ['errors']);
  if (currentErrors > 0) return { kind: 'failing', sides: sides.length, errors: currentErrors };
  const recovery = recoveryOf(sides.map(({ service }) => service));
  if (recovery !== null) return { kind: 'recovered', ...recovery };
  const errands = countErrands(sides, FEATURES, ['waiting', 'confirmed', 'refused', 'errors']);
  const hasClosedFeature = cpFeatures.length > 0 && unserved.length > 0;
  return errands === 0 || hasClosedFeature
    ? { kind: 'open', sides: sides.length }
    : {
        kind: 'serving',
        sides: sides.length,
        errands,
        errors: countErrands(sides, FEATURES, ['errors', 'retried']),
      };
}

function countErrands(
  sides: readonly ShopSide[],
  features: readonly Feature[],
  answers: readonly (keyof ErrandCounts)[],
): number {
  return sides
    .flatMap(({ errands }) =>
      features.flatMap((feature) => answers.map((answer) => errands[feature][answer])),
    )
    .reduce((sum, count) => sum + count, 0);
}

/** What the class's shop gave up because of the cut, and in which features. */
export type RevealHeadline = {
  /** `counting`: the replays without the cut have failed, so nothing can be blamed on it. */
  readonly kind: 'no-errands' | 'counting' | 'unharmed' | 'availability' | 'consistency' | 'both';
  /** The features with errors, and those with anomalies, that the cut caused. */
  readonly unavailable: readonly Feature[];
  readonly inconsistent: readonly Feature[];
};

export function revealHeadline(
  { totals }: ShopResult,
  design: Design,
  harms: DesignHarms | null,
): RevealHeadline {
  const harmedIn = (kind: keyof ShopHarm): Feature[] =>
    FEATURES.filter((feature) => {
      const harm = harms?.[feature][design[feature]];
      return harm !== undefined && harmFromCut(harm)[kind] > 0;
    });
  const features = { unavailable: harmedIn('errors'), inconsistent: harmedIn('anomalies') };
  const isInconsistent = features.inconsistent.length > 0;
  if (FEATURES.every((feature) => totals[feature].errands === 0)) return { kind: 'no-errands', ...features };
  if (harms === null) return { kind: 'counting', ...features };
  if (features.unavailable.length > 0) return { kind: isInconsistent ? 'both' : 'availability', ...features };
  return { kind: isInconsistent ? 'consistency' : 'unharmed', ...features };
}
