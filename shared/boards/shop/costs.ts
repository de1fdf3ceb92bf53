import * as v from 'valibot';
import { byFeature, FEATURES, type ByFeature, type Choice, type Design, type Feature } from './design.ts';

const Whole = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

/**
 * `errors` are errands that the shop did not serve. `anomalies` are, by feature: stale prices, reviews that appeared
 * late, oversold items and overdrawn coins.
 */
export const HARM_KINDS = ['errors', 'anomalies'] as const;
export type HarmKind = (typeof HARM_KINDS)[number];

export const ShopHarm = v.strictObject({ errors: Whole, anomalies: Whole });
export type ShopHarm = v.InferOutput<typeof ShopHarm>;

export const COST_MAX = 999;
export const Cost = v.pipe(Whole, v.maxValue(COST_MAX));

/** What one case of each harm costs the shop, in whole euros. */
export const Costs = v.strictObject(byFeature(() => v.strictObject({ errors: Cost, anomalies: Cost })));
export type Costs = v.InferOutput<typeof Costs>;

/** Invented figures, which the teacher can change. */
export const DEFAULT_COSTS: Costs = {
  price: { errors: 4, anomalies: 1 },
  review: { errors: 1, anomalies: 0 },
  stock: { errors: 10, anomalies: 40 },
  card: { errors: 4, anomalies: 10 },
};

/** What an oversold item costs if it is only delivered late. */
const LATE_DELIVERY_COST = 5;

/** `withoutCut`: the harm that the same errands suffer without any fault. */
const ChoiceHarm = v.strictObject({ ...ShopHarm.entries, withoutCut: ShopHarm });
export type ChoiceHarm = v.InferOutput<typeof ChoiceHarm>;

/** The class's errands on both choices. The figures for the class's own design are those that really happened. */
export const ShopComparison = v.strictObject(
  byFeature(() => v.strictObject({ cp: ChoiceHarm, ap: ChoiceHarm })),
);
export type ShopComparison = v.InferOutput<typeof ShopComparison>;

/** A comparison that may lack the choices that the class did not make, which is all that the reveal needs. */
export const DesignHarms = v.strictObject(
  byFeature(() => v.strictObject({ cp: v.optional(ChoiceHarm), ap: v.optional(ChoiceHarm) })),
);
export type DesignHarms = v.InferOutput<typeof DesignHarms>;

export function harmFromCut({ errors, anomalies, withoutCut }: ChoiceHarm): ShopHarm {
  return {
    errors: Math.max(0, errors - withoutCut.errors),
    anomalies: Math.max(0, anomalies - withoutCut.anomalies),
  };
}

/** What each choice costs for one feature. `cheaper` is null if they cost the same. */
export type FeatureScore = Readonly<Record<Choice, number>> & { readonly cheaper: Choice | null };
export type Scores = ByFeature<FeatureScore>;

export function scoresOf(comparison: ShopComparison, costs: Costs): Scores {
  return byFeature((feature) => scoreOf(comparison[feature], costs[feature]));
}

function scoreOf(harms: ShopComparison[Feature], costs: Costs[Feature]): FeatureScore {
  const costOf = ({ errors, anomalies }: ShopHarm): number =>
    errors * costs.errors + anomalies * costs.anomalies;
  const [cp, ap] = [costOf(harms.cp), costOf(harms.ap)];
  if (cp === ap) return { cp, ap, cheaper: null };
  return { cp, ap, cheaper: cp < ap ? 'cp' : 'ap' };
}

export function costOfDesign(scores: Scores, design: Design): number {
  return FEATURES.reduce((sum, feature) => sum + scores[feature][design[feature]], 0);
}

export type BestDesign = {
  /** `any`: all 16 designs cost the same. */
  readonly kind: 'mixed' | 'all-cp' | 'all-ap' | 'any';
  readonly design: Design;
  readonly cost: number;
};

/** A design is called mixed only if neither all CP nor all AP is as cheap. */
export function bestDesignOf(scores: Scores): BestDesign {
  const [needsCp, needsAp] = (['cp', 'ap'] as const).map((choice) =>
    FEATURES.some((feature) => scores[feature].cheaper === choice),
  );
  const design = byFeature((feature) => scores[feature].cheaper ?? (needsAp === true ? 'ap' : 'cp'));
  const best = { design, cost: costOfDesign(scores, design) };
  if (needsCp === true) return { ...best, kind: needsAp === true ? 'mixed' : 'all-cp' };
  return { ...best, kind: needsAp === true ? 'all-ap' : 'any' };
}

/** A new value for one cost, and the choice that is then the cheaper one. */
export type CostChange = {
  readonly feature: Feature;
  readonly kind: HarmKind;
  readonly cost: number;
  readonly cheaper: Choice;
};

/** The nearest value of one cost that makes another choice the cheaper one; null if none does. */
export function flipOf(
  comparison: ShopComparison,
  costs: Costs,
  feature: Feature,
  kind: HarmKind,
): CostChange | null {
  const cheaperAt = (cost: number): Choice | null =>
    scoreOf(comparison[feature], { ...costs[feature], [kind]: cost }).cheaper;
  const current = costs[feature][kind];
  const before = cheaperAt(current);
  for (let distance = 1; distance <= COST_MAX; distance++) {
    for (const cost of [current - distance, current + distance]) {
      const cheaper = cost < 0 || cost > COST_MAX ? null : cheaperAt(cost);
      if (cheaper !== null && cheaper !== before) return { feature, kind, cost, cheaper };
    }
  }
  return null;
}

/** A change of one cost that changes the best design, if possible a late delivery of oversold items; null if none does. */
export function suggestedChangeOf(comparison: ShopComparison, costs: Costs): CostChange | null {
  const [first = null] = (['stock', 'card', 'price', 'review'] as const).flatMap(
    (feature) => flipOf(comparison, costs, feature, 'anomalies') ?? [],
  );
  if (first?.feature !== 'stock' || first.cheaper !== 'ap') return first;
  return { ...first, cost: Math.min(first.cost, LATE_DELIVERY_COST) };
}
