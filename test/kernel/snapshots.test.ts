import { expect, test } from 'vitest';
import { fatesOf } from '#shared/analysis/fates/fates.ts';
import { createSimulation } from '#shared/engine/engines.ts';
import { expectedReplicas } from '#shared/engine/replicas.ts';
import { SnapshotNeed } from '#shared/engine/snapshot-need.ts';
import { compileScript } from '#shared/simulate/compile.ts';
import { SYSTEMS } from '#shared/systems/index.ts';
import { request } from '../support/guided-run.ts';

function start(system: string, workload = 'key-value') {
  const simulation = createSimulation(
    compileScript({ system, workload, seed: 1, nodes: 5, until: 1, steps: [] }).header,
  );
  const give = (command) => {
    simulation.apply({ seq: simulation.seq + 1, at: simulation.now, command, ref: null });
    simulation.advance(simulation.now + 1000);
  };
  simulation.advance(12_000);
  return {
    simulation,
    give,
    write: (node: string, value: string) => give(request(node, 'write', 'x', value)),
    fates: () => [...fatesOf(simulation).values()].map(({ fate }) => fate),
  };
}

test.each(['etcd', 'dynamo', 'single-copy', 'last-write-wins'])(
  'on %s, writes that replace each other in turn need no snapshot',
  (system) => {
    const { simulation, write, fates } = start(system);
    for (const [i, value] of ['red', 'green', 'blue', 'red'].entries()) write(`n${i + 1}`, value);
    expect(simulation.writeSnapshots).toEqual([]);
    expect(fates()).toEqual(['replaced', 'replaced', 'replaced', 'kept']);
  },
);

test('siblings that were all confirmed need no snapshot', () => {
  const { simulation, write, fates } = start('couchdb');
  simulation.apply({ seq: 1, at: simulation.now, command: request('n1', 'write', 'x', 'red'), ref: null });
  write('n2', 'green');
  write('n3', 'blue');
  const taken = simulation.writeSnapshots.length;
  for (const value of ['black', 'white']) write('n3', value);
  expect(simulation.world.view('n3').data['x'].values).toHaveLength(2);
  expect(simulation.writeSnapshots).toHaveLength(taken);
  expect(fates().toSorted()).toEqual(['conflicting', 'conflicting', 'replaced', 'replaced', 'replaced']);
});

test('a write from a partition is replaced by the first write after the heal, not by a later one', () => {
  const { simulation, give, write } = start('last-write-wins');
  give({ kind: 'isolate', node: 'n5' });
  write('n1', 'red');
  give({ kind: 'heal', between: null });
  for (const value of ['green', 'blue', 'black']) write('n2', value);
  const [red, green] = simulation.world.operations;
  expect(fatesOf(simulation).get(red.id)).toEqual({ fate: 'replaced', cause: green.id });
});

test.each(SYSTEMS.map(({ id }) => id))('on %s, the view of one key agrees with the whole view', (system) => {
  const { simulation, give, write } = start(system);
  write('n1', 'red');
  give(request('n2', 'write', 'y', 'green'));
  const { world } = simulation;
  const copiesIn = (onlyKey?: string) => world.nodes.map((node) => world.view(node, onlyKey).data['x']);
  expect(copiesIn('x')).toEqual(copiesIn());
  expect(copiesIn('x').some((copy) => copy?.values[0] === 'red')).toBe(true);
  expect(world.nodes.filter((node) => 'y' in world.view(node, 'x').data)).toEqual([]);
});

test('a write that was lost without a partition stays lost after the next one', () => {
  const { give, write, fates } = start('single-copy');
  write('n2', 'red');
  give({ kind: 'crash', node: 'n1', disk: 'lost' });
  give({ kind: 'restart', node: 'n1' });
  write('n2', 'green');
  expect(fates()).toEqual(['lost', 'kept']);
});

test('the side of a write follows the faults, also through a one-way cut', () => {
  const { simulation, give } = start('last-write-wins', 'canvas');
  const sidesOf = (...nodes: string[]) =>
    nodes.map((node) => {
      give(request(node, 'reserve', `c${simulation.seq}`, node));
      return simulation.writeSnapshots.at(-1).side.first;
    });
  give({ kind: 'cut', from: { nodes: ['n3', 'n4', 'n5'] }, to: { nodes: ['n1', 'n2'] }, oneWay: true });
  expect(sidesOf('n2', 'n4', 'n5', 'n1')).toEqual(['n1', 'n3', 'n3', 'n1']);
  give({ kind: 'isolate', node: 'n3' });
  expect(sidesOf('n5', 'n3')).toEqual(['n4', 'n3']);
});

/** How often the records of a growing history are read, if `inspect` runs after each of `length` failed reservations. */
function countReads(length: number, inspect: (world) => unknown): number {
  let reads = 0;
  const world = { operations: [] };
  for (let i = 0; i < length; i++) {
    const record = { kind: 'reserve', key: 'seat', class: i === 0 ? 'ok' : 'fail' };
    world.operations.push(new Proxy(record, { get: (target, name) => (reads++, target[name]) }));
    inspect(world);
  }
  return reads;
}

test('ten times as many writes read the history at most twelve times as often', () => {
  const { header, plan } = start('etcd').simulation;
  const readsOf = (length: number) => {
    const need = new SnapshotNeed();
    return countReads(length, (world) => {
      need.needsCopies(world, { kind: 'reserve', key: 'seat' });
      expectedReplicas({ header, plan, world });
    });
  };
  expect(readsOf(500)).toBeLessThan(12 * readsOf(50));
});

test('no replicas are expected once the members have changed, also if they were asked for before', () => {
  const { simulation, give, write } = start('etcd');
  write('n1', 'red');
  expect(expectedReplicas(simulation)('x')).toHaveLength(5);
  give({ kind: 'operate', node: 'n1', operation: { kind: 'leave', key: 'n5' } });
  write('n1', 'green');
  expect(expectedReplicas(simulation)('x')).toEqual([]);
});
