import { expect, test, vi } from 'vitest';
import { networkViewOf } from '#client/src/diagrams/status/network-view.ts';
import { NO_NARRATIVE } from '#shared/analysis/narrative/model.ts';
import { narrate } from '#shared/analysis/narrative/narrate.ts';
import { accountOf } from '#shared/analysis/network/account.ts';
import { FaultLogger } from '#shared/analysis/network/fault-log.ts';
import { liveReader } from '#shared/analysis/node-reader.ts';
import { assess } from '#shared/analysis/situation.ts';
import { shopSidesOf } from '#shared/boards/shop/sides.ts';
import { NO_KEY } from '#shared/sim/protocol.ts';
import { ScriptedTrip } from '../shop/scripted-trip.ts';
import { CUT } from '../support/guided-run.ts';

const cut = (from, to) => ({ kind: 'cut', from: { nodes: from }, to: { nodes: to }, oneWay: false });
const crash = (node) => ({ kind: 'crash', node, disk: 'kept' });

/** A shop on five hubs, in which everybody has shopped during the faults. */
function hall(faults, shoppers = 10): ScriptedTrip {
  const shop = new ScriptedTrip({ price: 'ap', review: 'ap', stock: 'cp', card: 'cp' }, shoppers, 5);
  for (const fault of faults) shop.apply(fault);
  shop.pass(8000);
  for (const node of shop.header.nodes.slice(5)) {
    shop.send(node, { feature: 'review', stars: 5 });
    shop.send(node, { feature: 'card' });
  }
  shop.pass(4000);
  return shop;
}

test.each([
  ['a partition', [CUT]],
  ['a one-way cut', [{ ...CUT, oneWay: true }]],
  ['a partition whose first hub is down', [CUT, crash('n1')]],
  ['a side without a running hub', [CUT, crash('n1'), crash('n2')]],
  ['two phones that reach no hub', [cut(['n6', 'n15'], ['n1', 'n2', 'n3', 'n4', 'n5'])]],
  ['a cut between two hubs', [cut(['n1'], ['n4'])]],
])('once the messages have arrived, a few nodes tell as much as all about %s', (_, faults) => {
  const { simulation } = hall(faults);
  expect(assess(simulation, liveReader(simulation))).toEqual(assess(simulation));
  expect(networkViewOf(simulation, null, liveReader(simulation))).toEqual(networkViewOf(simulation));
  const [sampled, exact] = [new FaultLogger(simulation), new FaultLogger(simulation)];
  sampled.sample();
  exact.add(accountOf(simulation));
  expect(sampled.log).toEqual(exact.log);
});

test('after the heal, a screen sees the copies differ until the last phone has caught up', () => {
  const shop = hall([CUT]);
  const { simulation } = shop;
  shop.apply({ kind: 'heal', between: null });
  const counts = [];
  for (let step = 0; step < 300 && counts.at(-1) !== 0; step++) {
    counts.push(assess(simulation, liveReader(simulation)).diverged);
    expect(counts.at(-1)).toBe(assess(simulation).diverged);
    shop.pass(100);
  }
  expect(counts[0]).toBeGreaterThan(0);
  expect(counts.at(-1)).toBe(0);
});

test('a screen reads as many nodes of a large partitioned hall as of a small one', () => {
  const [small, large] = [10, 60].map((shoppers) => {
    const { simulation, trip } = hall([CUT], shoppers);
    const narrative = narrate(NO_NARRATIVE, simulation, assess(simulation));
    const views = vi.spyOn(simulation.world, 'view');
    const reader = liveReader(simulation);
    const status = assess(simulation, reader);
    networkViewOf(simulation, null, reader);
    shopSidesOf(simulation, trip, [], status);
    narrate(narrative, simulation, status);
    return views.mock.calls.length;
  });
  expect(large).toBe(small);
});

test('the server’s sample of a hall reads the hubs and one phone, and no data', () => {
  const { simulation } = hall([CUT]);
  const views = vi.spyOn(simulation.world, 'view');
  new FaultLogger(simulation).sample();
  expect(new Set(views.mock.calls.map(([node]) => node)).size).toBe(6);
  expect(new Set(views.mock.calls.map(([, key]) => key))).toEqual(new Set([NO_KEY]));
});
