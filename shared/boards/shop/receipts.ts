import * as v from 'valibot';
import type { OperationRecord } from '#shared/sim/operation.ts';
import { groupBy } from '#shared/base/group-by.ts';
import type { Simulation } from '#shared/engine/api.ts';
import { DownNodes, downNodesWithLatestOf } from '../down-nodes.ts';
import { copyAt, witnessAmong, type Copy } from './copies.ts';
import { ShopHarm } from './costs.ts';
import { byFeature, type Feature } from './design.ts';
import { answerTo, errorKindOfAnswer, ownErrandOf, type Errand } from './errands.ts';
import { priceDroppedAt } from './price-drop.ts';
import {
  CARD_COINS,
  countLeft,
  keyOf,
  Order,
  PRODUCTS,
  PURCHASE_COINS,
  SALE_PRICE,
  type Trip,
} from './trip.ts';
import { isUnserved, VERDICTS, type Verdict } from './verdicts.ts';

const Whole = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

export const ReceiptLine = v.strictObject({
  order: Order,
  verdict: v.picklist(VERDICTS),
  /** The price that the shopper saw, or the items or coins that they were told were left. */
  told: v.optional(v.number()),
  /** The price at that time, or how many items of that shelf or coins of that card were confirmed to all shoppers. */
  truth: v.optional(v.number()),
  /** The nodes of the others who paid with the card. */
  partners: v.optional(v.array(v.string())),
  /** Only if the answer took more than a second. */
  waitedSeconds: v.optional(Whole),
  /** Only if it was not served. Receipts of 3.0 and before lack it. */
  errorKind: v.optional(v.picklist(['refused', 'unanswered'])),
  /** Only if there were any. */
  retries: v.optional(Whole),
});
export type ReceiptLine = v.InferOutput<typeof ReceiptLine>;

const Totals = v.strictObject({
  ...ShopHarm.entries,
  errands: Whole,
  /** Confirmed errands, including those with an anomaly. */
  confirmed: Whole,
  refused: Whole,
  /** Those of the `errors` that went unanswered. The rest were refused. Results of 3.0 and before lack it. */
  unanswered: v.optional(Whole),
  /** Those of the `errors` that took effect all the same. */
  tookEffect: Whole,
  /** The errands that were not served at first, and got an answer at a retry. Only if there are any. */
  retried: v.optional(Whole),
});

/** What became of a class's errands. */
export const ShopResult = v.strictObject({
  totals: v.strictObject(byFeature(() => Totals)),
  /** Over all shelves. A product can be oversold on one shelf and left over on another. */
  products: v.array(
    v.strictObject({ product: v.picklist(PRODUCTS), stock: Whole, sold: Whole, oversold: Whole }),
  ),
  overdrawnCards: Whole,
  /** A CP price cannot drop while no side has a majority. */
  hasPriceDropped: v.boolean(),
  /** Missing if every node was running, or if that was not recorded. */
  down: v.optional(DownNodes),
});
export type ShopResult = v.InferOutput<typeof ShopResult>;

export type JudgedErrand = {
  readonly shopper: string;
  readonly feature: Feature;
  readonly operation: OperationRecord;
  readonly line: ReceiptLine;
};

/** Virtual milliseconds. */
const DELAY_MS = 1000;

/** What is known about a trip beyond a single key. */
type Facts = {
  readonly trip: Trip;
  readonly copy: Copy;
  readonly droppedAt: number | null;
  readonly wasUnheard: (operation: OperationRecord) => boolean;
};

/** The errands on one key. `excess`: the items or coins that were confirmed beyond what there was. */
type KeyResult = { readonly judged: readonly JudgedErrand[]; readonly excess: number };

/**
 * Compares what each shopper was told with what was true. Call it once the copies have caught up.
 * `wasUnheard`: whether a cut kept a request's node from some of the others. By default, any cut did.
 */
export function judgeErrands(
  simulation: Simulation,
  trip: Trip,
  errands: readonly Errand[],
  wasUnheard: Facts['wasUnheard'] = ({ invoked }) => invoked < (simulation.world.wholeSince ?? Infinity),
): { readonly result: ShopResult; readonly judged: readonly JudgedErrand[] } {
  const { world } = simulation;
  const facts: Facts = {
    trip,
    copy: copyAt(simulation, world.leader ?? witnessAmong(simulation, world.nodes)),
    droppedAt: priceDroppedAt(world.operations, trip),
    wasUnheard,
  };
  const keys = [...groupBy(errands, ({ operation }) => operation.key)].map(([key, own]) =>
    judgeKey(key, own, facts),
  );
  const judged = keys.flatMap((key) => key.judged);
  const keysWith = (isMatch: (order: Order) => boolean): KeyResult[] =>
    keys.filter(({ judged: [first] }) => first !== undefined && isMatch(first.line.order));
  const excessOf = (some: readonly KeyResult[]): number => some.reduce((sum, { excess }) => sum + excess, 0);
  const count = (some: readonly KeyResult[], ...verdicts: Verdict[]): number =>
    some.flatMap((key) => key.judged).filter(({ line }) => verdicts.includes(line.verdict)).length;
  const totals = byFeature((feature) => {
    const own = keysWith((order) => order.feature === feature);
    const retried = own
      .flatMap((key) => key.judged)
      .filter(({ line }) => line.retries !== undefined && !isUnserved(line.verdict)).length;
    return {
      ...(retried > 0 && { retried }),
      errands: count(own, ...VERDICTS),
      confirmed: count(own, 'correct', 'anomaly'),
      refused: count(own, 'refused'),
      errors: count(own, ...VERDICTS.filter(isUnserved)),
      unanswered: own.flatMap((key) => key.judged).filter(({ line }) => line.errorKind === 'unanswered')
        .length,
      tookEffect: count(own, 'took-effect'),
      anomalies: feature === 'stock' || feature === 'card' ? excessOf(own) : count(own, 'anomaly'),
    };
  });
  const products = PRODUCTS.map((product) => {
    const own = keysWith((order) => order.feature === 'stock' && order.product === product);
    const sold = count(own, 'correct', 'anomaly');
    return { product, stock: trip.stock * trip.shelves, sold, oversold: excessOf(own) };
  });
  const overdrawnCards = keysWith(({ feature }) => feature === 'card').filter(
    ({ excess }) => excess > 0,
  ).length;
  const hasPriceDropped = facts.droppedAt !== null;
  const usedKeys = new Set([keyOf(trip, 'price'), ...errands.map(({ operation }) => operation.key)]);
  const down = downNodesWithLatestOf(world, [...usedKeys]);
  return { result: { totals, products, overdrawnCards, hasPriceDropped, ...(down && { down }) }, judged };
}

function judgeKey(key: string, errands: readonly Errand[], facts: Facts): KeyResult {
  const { trip, copy, droppedAt, wasUnheard } = facts;
  const feature = errands[0]?.feature ?? 'price';
  const confirmed = errands.filter(({ operation }) => answerTo(operation) === 'ok');
  const [supply, each] = feature === 'card' ? [CARD_COINS, PURCHASE_COINS] : [trip.stock, 1];
  // Last write wins keeps one side's counter, which hides the excess, so the confirmations are counted.
  const promised = confirmed.length * each;
  const isCheckout = feature === 'stock' || feature === 'card';
  const excess = isCheckout ? Math.max(0, promised - supply) : 0;

  const unknownVerdict = (): Verdict => {
    if (!isCheckout) return feature === 'review' && copy(key) !== null ? 'took-effect' : 'error';
    if (trip.design[feature] === 'ap') return 'unclear';
    // The CP counter is exact, so whatever else has left it went to the checkouts that timed out.
    const unexplained = supply - countLeft(trip, feature, copy(key)) - promised;
    const open = errands.filter(({ operation }) => ['unknown', 'waiting'].includes(answerTo(operation)));
    if (unexplained <= 0) return 'error';
    return unexplained === open.length * each ? 'took-effect' : 'unclear';
  };

  const judged = errands.map(({ shopper, operation, attempts }): JudgedErrand => {
    const errand = ownErrandOf(trip, feature, operation, attempts.length);
    const { order, answer, value, waitedMs } = errand;
    const isStale = droppedAt !== null && operation.invoked > droppedAt && value !== SALE_PRICE;
    const isLate = trip.design.review === 'ap' && wasUnheard(operation);
    const isAnomaly = { price: isStale, review: isLate, stock: excess > 0, card: excess > 0 }[feature];
    let verdict: Verdict;
    if (answer === 'ok') verdict = isAnomaly ? 'anomaly' : 'correct';
    else if (answer === 'refused') verdict = answer;
    // An earlier attempt of a review may have timed out and then taken effect.
    else verdict = answer === 'failed' && isCheckout ? 'error' : unknownVerdict();
    const partners = feature === 'card' ? confirmed.filter((other) => other.shopper !== shopper) : [];
    const line: ReceiptLine = {
      order,
      verdict,
      ...(value !== null && { told: value }),
      ...(value !== null && feature === 'price' && { truth: isStale ? SALE_PRICE : value }),
      ...(isCheckout && { truth: promised }),
      ...(partners.length > 0 && { partners: partners.map((other) => other.operation.node) }),
      ...(waitedMs > DELAY_MS && { waitedSeconds: Math.round(waitedMs / 1000) }),
      ...(isUnserved(verdict) && { errorKind: errorKindOfAnswer(errand) }),
      ...(attempts.length > 1 && { retries: attempts.length - 1 }),
    };
    return { shopper, feature, operation, line };
  });
  return { judged, excess };
}
