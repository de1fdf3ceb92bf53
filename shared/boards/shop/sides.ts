import { accountOf } from '#shared/analysis/network/account.ts';
import { groupServiceOf, type GroupService } from '#shared/analysis/network/recovery.ts';
import { senderGroupFinder, type Regrouping } from '#shared/analysis/regroupings.ts';
import { assess, type ClusterStatus } from '#shared/analysis/situation.ts';
import type { Simulation } from '#shared/engine/api.ts';
import type { NodeId, OperationRecord } from '#shared/sim/operation.ts';
import { copyAt, hasMajority, witnessAmong, type Copy } from './copies.ts';
import { byFeature, FEATURES, type ByFeature } from './design.ts';
import { answerTo, isError, wentUnanswered } from './errands.ts';
import { countLeft, keyOf, priceOf, PURCHASE_COINS, STARS_MAX, type Product, type Trip } from './trip.ts';
import { tripIndexOf, type TripIndex } from './trip-index.ts';

/**
 * `refused`: correctly, as sold out. `unanswered`: those of the `errors` that said neither yes nor no. `retried`: those
 * of the waiting, confirmed and refused errands that were not served at first.
 */
export type ErrandCounts = Readonly<
  Record<'waiting' | 'confirmed' | 'refused' | 'errors' | 'unanswered' | 'retried', number>
>;

/** One group: its copy of the shop, and what its own shoppers were told. */
export type ShopSide = {
  readonly name: string;
  readonly nodes: readonly NodeId[];
  readonly hasMajority: boolean;
  /** Otherwise its CP features give no answers, whatever its copy holds: none of its nodes reaches a leader with a majority. */
  readonly isServed: boolean;
  /** None of its nodes is running, so its AP features give no answers either. */
  readonly isDown: boolean;
  /** About its CP features, as its requests show it. */
  readonly service: GroupService;
  readonly price: number;
  /** How many of its shoppers were shown the price that its copy holds now. */
  readonly sawPrice: number;
  /** How many reviews in its copy have one star, two stars, and so on. */
  readonly reviews: readonly number[];
  /** Summed over all shelves. `left` is in its copy, and `sold` was confirmed to its shoppers. */
  readonly products: readonly {
    readonly product: Product;
    readonly stock: number;
    readonly left: number;
    readonly sold: number;
  }[];
  /** The coins on each card: `left` in its copy, and `spent` by its shoppers. */
  readonly cards: readonly { readonly left: number; readonly spent: number }[];
  readonly errands: ByFeature<ErrandCounts>;
};

/** One for each group. `retried` and `latestRetries` are as in an `ErrandLog`, so that an errand counts once. */
export function shopSidesOf(
  simulation: Simulation,
  trip: Trip,
  retried: readonly string[],
  status: ClusterStatus = assess(simulation),
  regroupings?: readonly Regrouping[],
  latestRetries: readonly string[] = [],
): ShopSide[] {
  const [replaced, retries] = [new Set(retried), new Set(latestRetries)];
  const index = tripIndexOf(simulation, trip);
  const { groups } = accountOf(simulation, status);
  const senderGroupOf = senderGroupFinder(groups, regroupings);
  return groups.map((group) => {
    const { name, nodes, shares } = group;
    const members = new Set(nodes);
    const sent = byFeature((feature) =>
      index.requests[feature].filter((request) => senderGroupOf(request) === name),
    );
    const own = byFeature((feature) => sent[feature].filter(({ id }) => !replaced.has(id)));
    const failed = FEATURES.filter((feature) => trip.design[feature] === 'cp').flatMap((feature) =>
      sent[feature].filter((request) => isError(answerTo(request))),
    );
    const served = shares.find(
      ({ expected, obstacle }) =>
        expected !== 'cannot' && obstacle !== 'no-majority' && obstacle !== 'no-route-to-leader',
    );
    const copy = copyAt(simulation, witnessAmong(simulation, served?.nodes ?? nodes));
    const stars = [...index.reviewKeys].map(copy);
    const price = priceOf(copy(keyOf(trip, 'price')));
    const reached = status.sides.filter((side) => side.nodes.some((node) => members.has(node)));
    return {
      name,
      nodes,
      hasMajority: reached.some((side) => hasMajority(simulation, side.nodes)),
      isServed: served !== undefined,
      isDown: shares.length === 0,
      service: groupServiceOf(simulation.world, group, failed),
      price,
      sawPrice: own.price.filter((one) => answerTo(one) === 'ok' && priceOf(one.result?.value) === price)
        .length,
      reviews: Array.from({ length: STARS_MAX }, (_, i) => stars.filter((value) => value === i + 1).length),
      ...countersIn(copy, index, [...own.stock, ...own.card]),
      errands: byFeature((feature) => countAnswers(own[feature], retries)),
    };
  });
}

function countersIn(
  copy: Copy,
  { trip, shelves, cardKeys }: TripIndex,
  checkouts: readonly OperationRecord[],
): Pick<ShopSide, 'products' | 'cards'> {
  const sales = new Map<string, number>();
  for (const operation of checkouts)
    if (answerTo(operation) === 'ok') sales.set(operation.key, (sales.get(operation.key) ?? 0) + 1);
  return {
    products: shelves.map(({ product, keys }) => ({
      product,
      stock: trip.stock * trip.shelves,
      left: keys.reduce((sum, key) => sum + countLeft(trip, 'stock', copy(key)), 0),
      sold: keys.reduce((sum, key) => sum + (sales.get(key) ?? 0), 0),
    })),
    cards: cardKeys.map((key) => ({
      left: countLeft(trip, 'card', copy(key)),
      spent: (sales.get(key) ?? 0) * PURCHASE_COINS,
    })),
  };
}

function countAnswers(operations: readonly OperationRecord[], retries: ReadonlySet<string>): ErrandCounts {
  const answers = operations.map(answerTo);
  return {
    waiting: answers.filter((answer) => answer === 'waiting').length,
    confirmed: answers.filter((answer) => answer === 'ok').length,
    refused: answers.filter((answer) => answer === 'refused').length,
    errors: answers.filter(isError).length,
    unanswered: operations.filter(wentUnanswered).length,
    retried: operations.filter((one) => retries.has(one.id) && !isError(answerTo(one))).length,
  };
}
