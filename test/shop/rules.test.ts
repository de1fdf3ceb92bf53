import { describe, expect, test } from 'vitest';
import {
  bestDesignOf,
  costOfDesign,
  DEFAULT_COSTS,
  flipOf,
  scoresOf,
  suggestedChangeOf,
  type ShopComparison,
} from '#shared/boards/shop/costs.ts';
import { byFeature, DESIGNS, indexOfDesign, tallyDesigns } from '#shared/boards/shop/design.ts';
import { ownErrandOf, withLocalAnswer } from '#shared/boards/shop/errands.ts';
import { revealHeadline } from '#shared/boards/shop/headline.ts';
import { replayErrands, shopStepsOf } from '#shared/boards/shop/replay.ts';
import { cardsOf, tripFor } from '#shared/boards/shop/trip.ts';
import { CUT, HEAL } from '../support/guided-run.ts';
import { all, ScriptedTrip } from './scripted-trip.ts';

const NONE = { errors: 0, anomalies: 0 };

/** Each feature has these many errors on CP, and anomalies on AP. */
function comparisonWith(errors: number, anomalies: number, withoutCut = NONE): ShopComparison {
  return byFeature(() => ({
    cp: { errors, anomalies: 0, withoutCut: NONE },
    ap: { errors: 0, anomalies, withoutCut },
  }));
}

describe('designs', () => {
  test('a majority decides each feature, the teacher overrules it, and a tie is called a tie', () => {
    const designs = [
      all('cp'),
      all('cp'),
      { ...all('ap'), review: 'cp' },
      { ...all('ap'), card: 'cp' },
    ] as const;
    expect(tallyDesigns(designs, { ...byFeature(() => null), card: 'ap' })).toEqual({
      price: { cp: 2, ap: 2, choice: 'ap', decidedBy: 'tie' },
      review: { cp: 3, ap: 1, choice: 'cp', decidedBy: 'majority' },
      stock: { cp: 2, ap: 2, choice: 'cp', decidedBy: 'tie' },
      card: { cp: 3, ap: 1, choice: 'ap', decidedBy: 'teacher' },
    });
    expect(
      tallyDesigns(
        [],
        byFeature(() => null),
      ).stock.decidedBy,
    ).toBe('no-designs');
  });

  test('stored indexes keep their meaning', () => {
    expect(DESIGNS.map(indexOfDesign)).toEqual([...Array(16).keys()]);
    expect(DESIGNS[3]).toEqual({ price: 'ap', review: 'ap', stock: 'cp', card: 'cp' });
  });
});

describe('costs', () => {
  const typical = comparisonWith(12, 12);

  test.each([
    ['mixed', typical],
    ['all-cp', comparisonWith(0, 12)],
    ['all-ap', comparisonWith(12, 0)],
    ['any', comparisonWith(0, 0)],
  ])('the best design is %s, and none of the 16 is cheaper', (kind, comparison) => {
    const scores = scoresOf(comparison, DEFAULT_COSTS);
    const cost = Math.min(...DESIGNS.map((design) => costOfDesign(scores, design)));
    expect(bestDesignOf(scores)).toMatchObject({ kind, cost });
  });

  test('a choice flips one euro past the cost at which both are equal', () => {
    expect(flipOf(typical, DEFAULT_COSTS, 'stock', 'anomalies')).toMatchObject({ cost: 9, cheaper: 'ap' });
    expect(flipOf(typical, DEFAULT_COSTS, 'price', 'anomalies')).toMatchObject({ cost: 5, cheaper: 'cp' });
    expect(flipOf(comparisonWith(12, 0), DEFAULT_COSTS, 'stock', 'anomalies')).toBeNull();
  });

  test('a late delivery is suggested at a cost that really changes the best design', () => {
    expect(suggestedChangeOf(typical, DEFAULT_COSTS)).toMatchObject({ feature: 'stock', cost: 5 });
    expect(suggestedChangeOf(comparisonWith(3, 12), DEFAULT_COSTS)).toMatchObject({
      feature: 'stock',
      cost: 2,
    });
    expect(suggestedChangeOf(comparisonWith(0, 0), DEFAULT_COSTS)).toBeNull();
  });
});

test.each([
  [4, 1, 1],
  [12, 1, 2],
  [30, 1, 5],
  [130, 4, 5],
  [1000, 33, 5],
])('%i shoppers get %i shelves with %i of each product', (shoppers, shelves, stock) => {
  expect(tripFor(1, all('cp'), shoppers)).toMatchObject({ shelves, stock });
});

test('every gift card has a holder on each side of the usual cut, and no hub has one', () => {
  const { header } = new ScriptedTrip(all('ap'), 20, 5);
  const { holders, byNode } = cardsOf(header);
  expect([holders.length, byNode.size, byNode.has('n5')]).toEqual([8, 20, false]);
  for (const nodes of holders)
    for (const group of ['A', 'B'])
      expect(nodes.some((node) => header.groups[group].includes(node))).toBe(true);
});

describe('receipts', () => {
  const lamp = { feature: 'stock', product: 'lamp' } as const;
  const verdictsOf = (shop: ScriptedTrip) => shop.judge().judged.map(({ line }) => line.verdict);

  test('oversold is confirmed sales minus stock, and “sold out” is no harm', () => {
    const shop = new ScriptedTrip(all('ap'), 5);
    shop.apply(CUT);
    for (const node of ['n1', 'n2', 'n3', 'n4']) {
      shop.send(node, lamp);
      shop.pass(300);
    }
    shop.apply(HEAL);
    shop.pass(5000);
    expect(verdictsOf(shop)).toEqual(['anomaly', 'refused', 'anomaly', 'refused']);
    expect(shop.judge().result.products[0]).toEqual({ product: 'lamp', stock: 1, sold: 2, oversold: 1 });
    expect(shop.judge().result.totals.stock).toMatchObject({ errors: 0, anomalies: 1, refused: 2 });
  });

  test('taps that cross oversell on a healthy network too, and the cut is not blamed for that', () => {
    const shop = new ScriptedTrip(all('ap'), 5);
    for (const node of ['n3', 'n4']) shop.send(node, lamp);
    shop.pass(1000);
    const { result } = shop.judge();
    expect(result.totals.stock.anomalies).toBe(1);
    const kindWith = (anomalies: number) =>
      revealHeadline(result, all('ap'), comparisonWith(0, 1, { errors: 0, anomalies })).kind;
    expect([kindWith(1), kindWith(0)]).toEqual(['unharmed', 'consistency']);
  });

  test('a checkout that timed out cannot be retried, and its receipt says whether it took effect', () => {
    const seen = new Set<string>();
    // The cut falls at each step of the checkout in turn.
    for (let delay = 0; delay <= 100; delay += 10) {
      const shop = new ScriptedTrip(all('cp'), 5);
      const node = shop.simulation.world.leader === 'n1' ? 'n2' : 'n1';
      shop.send(node, lamp);
      shop.pass(delay);
      shop.apply({ kind: 'isolate', node });
      shop.pass(11_000);
      shop.apply(HEAL);
      shop.pass(8000);
      const { operation } = shop.log.find(node, 'stock');
      const isSold = shop.simulation.world.view('n5').data[operation.key] !== undefined;
      const [verdict] = verdictsOf(shop);
      if (operation.class === 'info') expect(verdict).toBe(isSold ? 'took-effect' : 'error');
      expect(shop.log.acceptsNext(node, 'stock')).toBe(operation.class === 'fail');
      seen.add(verdict);
    }
    expect([...seen].sort()).toEqual(['correct', 'error', 'took-effect']);
  });

  test('a price is stale only if it was read after the drop was confirmed', () => {
    const shop = new ScriptedTrip(all('ap'), 5);
    shop.apply(CUT);
    shop.send('n1', { feature: 'price' });
    shop.pass(100);
    shop.dropPrice();
    shop.pass(500);
    for (const node of ['n2', 'n5']) shop.send(node, { feature: 'price' });
    shop.pass(100);
    expect(shop.judge().judged.map(({ line }) => [line.verdict, line.told, line.truth])).toEqual([
      ['correct', 20, 20],
      ['anomaly', 20, 15],
      ['correct', 15, 15],
    ]);
  });
});

test('a phone shows the answer that its own replica has, before the server’s view arrives', () => {
  const shop = new ScriptedTrip(all('cp'), 5);
  shop.send('n1', { feature: 'card' });
  const waiting = ownErrandOf(shop.trip, 'card', shop.log.find('n1', 'card').operation, 1);
  shop.pass(500);
  expect(waiting).toMatchObject({ answer: 'waiting', value: null });
  const answered = withLocalAnswer(shop.trip, waiting, shop.simulation.world.operations);
  expect(answered).toMatchObject({ answer: 'ok', value: 1 });
});

test('a retried errand counts once in each replay, and minutes of talk are not replayed', () => {
  const shop = new ScriptedTrip(all('cp'), 5);
  shop.apply(CUT);
  shop.pass(60_000);
  shop.send('n5', { feature: 'card' });
  for (let attempt = 1; attempt <= 3; attempt++) {
    shop.send('n1', { feature: 'card' });
    shop.pass(40_000);
  }
  const steps = shopStepsOf(shop.entries, shop.trip);
  expect(steps.map(({ at }) => at / 1000)).toEqual([5, 10, 10, 22, 34]);
  const cardsOn = (choice) =>
    replayErrands({ header: shop.header, trip: shop.trip, choice, steps, control: null }).totals.card;
  expect(cardsOn('cp')).toEqual(shop.judge().result.totals.card);
  expect(cardsOn('cp')).toMatchObject({ errands: 2, errors: 1, anomalies: 0 });
  expect(cardsOn('ap')).toMatchObject({ errands: 2, confirmed: 2, refused: 0, anomalies: 1 });
});

test('in a hall, nodes share their hub’s batches and merged tables, so the cost per node stays small', () => {
  const shop = new ScriptedTrip({ ...all('ap'), card: 'cp' }, 60, 5);
  const { world } = shop.simulation;
  const batches = new Set<object>();
  let received = 0;
  world.onInput = (_, { input }) => {
    if (input.kind !== 'arrival' || !JSON.stringify(input).includes('"batch"')) return;
    batches.add(input.body['message']);
    received++;
  };
  for (const feature of ['price', 'card'] as const) shop.send('n6', { feature });
  shop.send('n7', { feature: 'review', stars: 5 });
  shop.pass(2000);
  expect(received).toBeGreaterThan(200);
  expect(batches.size).toBeLessThan(received / 4);
  expect(new Set(world.nodes.slice(5).map((node) => world.view(node).data)).size).toBeLessThanOrEqual(5);
});
