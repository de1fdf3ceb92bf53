import { expect, test, vi } from 'vitest';
import { networkViewOf } from '#client/src/diagrams/status/network-view.ts';
import { RequestTracer } from '#shared/analysis/journey/request-tracer.ts';
import { accountOf } from '#shared/analysis/network/account.ts';
import { assess } from '#shared/analysis/situation.ts';
import { shopSidesOf } from '#shared/boards/shop/sides.ts';
import { CUT } from '../support/guided-run.ts';
import { ScriptedTrip } from './scripted-trip.ts';

/** Both stores have a write that the other side lacks. */
function dividedShop(hubs: number): ScriptedTrip {
  const shop = new ScriptedTrip({ price: 'ap', review: 'ap', stock: 'cp', card: 'cp' }, 10, hubs);
  shop.apply(CUT);
  shop.pass(8000);
  shop.send(shop.header.groups.A.at(-1), { feature: 'review', stars: 5 });
  shop.send(shop.header.groups.B.at(-1), { feature: 'card' });
  shop.pass(3000);
  return shop;
}

test.each([0, 5])('with %i hubs, the keys that differ are found in both stores', (hubs) => {
  const { simulation } = dividedShop(hubs);
  const written = simulation.world.operations.map(({ key }) => key).sort();
  expect(written.map((key) => key.slice(0, 2))).toEqual(['ap', 'cp']);
  expect(assess(simulation).divergedKeys).toEqual(written);
});

test('a node’s view has the data of both stores, also in a copy', () => {
  const shop = dividedShop(0);
  shop.apply({ kind: 'heal', between: null });
  shop.pass(20_000);
  const { world } = shop.simulation;
  const view = world.view('n1');
  expect(Object.keys(view.data).sort()).toEqual(world.operations.map(({ key }) => key).sort());
  expect({ ...view }.data).toBe(view.data);
});

test('a picture of a hall never merges a node’s stores', () => {
  const { simulation, trip } = dividedShop(5);
  const viewOf = simulation.world.view.bind(simulation.world);
  const fields = new Set();
  vi.spyOn(simulation.world, 'view').mockImplementation(
    (node) => new Proxy(viewOf(node), { get: (view, field) => (fields.add(field), view[field]) }),
  );
  const status = assess(simulation);
  accountOf(simulation, status);
  networkViewOf(simulation);
  shopSidesOf(simulation, trip, [], status);
  expect(fields).toContain('parts');
  expect(fields).not.toContain('data');
});

test('tracing a hall’s requests builds no node’s data', () => {
  const shop = dividedShop(5);
  const { world } = shop.simulation;
  const tracer = new RequestTracer(shop.simulation);
  const views = vi.spyOn(world, 'view');
  const traced = [];
  // The engine builds views too, outside the observer.
  world.observe = (event) => {
    views.mockClear();
    tracer.observe(event);
    traced.push(...views.mock.results.map(({ value }) => value));
  };
  for (const nodes of Object.values(shop.header.groups))
    for (const errand of [{ feature: 'review', stars: 4 }, { feature: 'card' }])
      shop.send(nodes.at(-2), errand);
  shop.pass(15_000);
  expect(traced.length).toBeGreaterThan(4);
  expect(traced.flatMap(({ data }) => Object.keys(data))).toEqual([]);
});

test('tracing a request that a relayed node answers itself reads no node', () => {
  const shop = dividedShop(5);
  const tracer = new RequestTracer(shop.simulation);
  const events = [];
  shop.simulation.world.observe = (event) => events.push(event);
  shop.send('n7', { feature: 'review', stars: 4 });
  const views = vi.spyOn(shop.simulation.world, 'view');
  events.forEach(tracer.observe);
  expect(tracer.trace.routes['n7-1'].service).toEqual({
    kind: 'alone',
    rule: { kind: 'role', node: 'n7', role: 'first-copy' },
  });
  expect(views).not.toHaveBeenCalled();
});

test('the sides count each request once however often they are drawn, and start afresh with a trip', () => {
  const shop = dividedShop(5);
  const confirmedIn = (trip) =>
    shopSidesOf(shop.simulation, trip, []).map(({ errands }) => errands.review.confirmed);
  expect(confirmedIn(shop.trip)).toEqual([1, 0]);
  shop.send('n15', { feature: 'review', stars: 4 });
  expect(confirmedIn({ ...shop.trip })).toEqual([1, 1]);
  expect(confirmedIn({ ...shop.trip, number: 2 })).toEqual([0, 0]);
});
