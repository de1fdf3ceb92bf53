import { harmFromCut, type DesignHarms, type ShopHarm } from './costs.ts';
import { FEATURES, type Design, type Feature } from './design.ts';
import type { ShopResult } from './receipts.ts';
import type { ShopSide } from './sides.ts';

/** The most important fact while the class shops. It gives away no anomaly, which only the reveal does. */
export type ShoppingHeadline =
  /** Nobody has shopped yet. */
  | { readonly kind: 'open'; readonly sides: number }
  /** No errand has failed. */
  | { readonly kind: 'serving'; readonly sides: number; readonly errands: number }
  /** `blocked` names the unserved sides on which these CP features fail or wait. */
  | {
      readonly kind: 'blocked';
      readonly sides: number;
      readonly blocked: readonly string[];
      readonly features: readonly Feature[];
      /** None of them has a majority. Otherwise, one has no route to the leader. */
      readonly lacksMajority: boolean;
    }
  /** Errands fail for another reason, such as an election or nodes that are down. */
  | { readonly kind: 'failing'; readonly sides: number; readonly errors: number };

export function shoppingHeadline(sides: readonly ShopSide[], design: Design): ShoppingHeadline {
  const isBlocked = ({ isServed, errands }: ShopSide, feature: Feature): boolean =>
    !isServed && design[feature] === 'cp' && errands[feature].errors + errands[feature].waiting > 0;
  const features = FEATURES.filter((feature) => sides.some((side) => isBlocked(side, feature)));
  if (features.length > 0) {
    const blocked = sides.filter((side) => features.some((feature) => isBlocked(side, feature)));
    return {
      kind: 'blocked',
      sides: sides.length,
      blocked: blocked.map(({ name }) => name),
      features,
      lacksMajority: blocked.every(({ hasMajority }) => !hasMajority),
    };
  }
  const counts = sides.flatMap(({ errands }) => FEATURES.map((feature) => errands[feature]));
  const errors = counts.reduce((sum, count) => sum + count.errors, 0);
  if (errors > 0) return { kind: 'failing', sides: sides.length, errors };
  const errands = counts.reduce(
    (sum, { waiting, confirmed, refused }) => sum + waiting + confirmed + refused,
    0,
  );
  return errands === 0
    ? { kind: 'open', sides: sides.length }
    : { kind: 'serving', sides: sides.length, errands };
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
