import * as v from 'valibot';
import { Cost, HARM_KINDS, type Costs, type ShopComparison } from '../shop/costs.ts';
import { Choice, Design, Feature, type ByFeature, type FeatureTally } from '../shop/design.ts';
import { ATTEMPTS_MAX, type OwnErrand } from '../shop/errands.ts';
import type { ReceiptLine, ShopResult } from '../shop/receipts.ts';
import { Order, type Trip } from '../shop/trip.ts';
import { Count, type Contract } from './event.ts';
import { Reply } from './refusals.ts';

/** Changes the class's design before the shop opens, or a cost at any time. Repeating it has no further effect. */
export const ShopCue = v.strictObject({
  kind: v.literal('shop'),
  change: v.variant('kind', [
    /** A null `choice` gives the feature back to the class's majority. */
    v.strictObject({ kind: v.literal('overrule'), feature: Feature, choice: v.nullable(Choice) }),
    v.strictObject({ kind: v.literal('cost'), feature: Feature, harm: v.picklist(HARM_KINDS), cost: Cost }),
    v.strictObject({ kind: v.literal('reset-costs') }),
  ]),
});
export type ShopCue = v.InferOutput<typeof ShopCue>;

/** Walls and consoles compute the sides' shelves themselves, with `shopSidesOf`. */
export type ShopView = {
  /** How many designs the tally counts. Bots design only in a class without students. */
  readonly designs: number;
  readonly tally: ByFeature<FeatureTally>;
  /** Null until the shop opens. */
  readonly trip: Trip | null;
  /** The IDs of the operations that a retry has replaced. */
  readonly retried: readonly string[];
  /** Null until the reveal. */
  readonly result: ShopResult | null;
  /** From the reveal on, once the replays have ended. */
  readonly comparison: ShopComparison | 'failed' | null;
  readonly costs: Costs;
  /** How many students sent each of `DESIGNS`. */
  readonly designCounts: readonly number[];
};

/** `isDueToCut`: the errand was harmed, and is not in a replay without faults. Null until that replay has ended. */
export type OwnReceiptLine = ReceiptLine & { readonly isDueToCut: boolean | null };

/** Before the reveal, it has only what the student's own node knows. */
export type OwnShopView = {
  /** The student's own; null if they have sent none. */
  readonly design: Design | null;
  /** Null until the shop opens. It has the class's design. */
  readonly trip: Trip | null;
  /** The other nodes that hold the student's gift card. */
  readonly cardPartners: readonly string[];
  /** Null for an errand that the student has not begun. */
  readonly errands: ByFeature<OwnErrand | null>;
  /** Null until the reveal. It has a line for each errand that the student began, in the order of `FEATURES`. */
  readonly receipt: readonly OwnReceiptLine[] | null;
  /** In the phase `compare`, once the replays have ended. Score designs with `scoresOf`. */
  readonly comparison: { readonly harms: ShopComparison; readonly costs: Costs } | null;
};

/** A student's part in the shop. */
export const SHOP_EVENTS = {
  client: {
    'design-shop': {
      roles: ['student'],
      schema: v.strictObject({ design: Design }),
      reply: Reply({}),
      limit: { perSecond: 2, burst: 10 },
      text: "Stores the student's design of the shop: CP or AP for each feature. A later one replaces it. Refused once the shop has opened.",
    },
    errand: {
      roles: ['student'],
      schema: v.strictObject({
        trip: Count,
        order: Order,
        attempt: v.pipe(Count, v.minValue(1), v.maxValue(ATTEMPTS_MAX)),
      }),
      reply: Reply({}),
      limit: { perSecond: 10, burst: 30 },
      text: "Sends one of the shop's four errands to the student's node. `attempt` is 1, or the next number for a retry after an error. Repeating an attempt has no effect. Refused outside the warm-up and the partition, and for a checkout whose outcome is unknown.",
    },
  },
  server: {},
} as const satisfies Contract;
