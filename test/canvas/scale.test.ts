import { expect, test } from 'vitest';
import { PeakLoadGate } from '#server/clusters/recording/peak-load.ts';
import { fatesOf } from '#shared/analysis/fates/fates.ts';
import { judge } from '#shared/analysis/judge.ts';
import { assess } from '#shared/analysis/situation.ts';
import { summarize } from '#shared/analysis/summary.ts';
import { createSimulation } from '#shared/engine/engines.ts';
import { compileScript } from '#shared/simulate/compile.ts';
import { CUT, HEAL, request } from '../support/guided-run.ts';

/** A canvas cluster after its first election. A has 40% of the nodes. */
function start(system: string, count: number, changes = {}) {
  const nodes = Array.from({ length: count }, (_, i) => `n${i + 1}`);
  const groups = { A: nodes.slice(0, 0.4 * count), B: nodes.slice(0.4 * count) };
  const { header } = compileScript({
    system,
    workload: 'canvas',
    seed: 1,
    nodes,
    groups,
    until: 1,
    steps: [],
  });
  const simulation = createSimulation({ ...header, ...changes });
  const pass = (ms: number) => simulation.advance(simulation.now + ms);
  function give(command, ms = 0) {
    simulation.apply({ seq: simulation.seq + 1, at: simulation.now, command, ref: null });
    pass(ms);
  }
  const paint = (node: string, cell: number, painter = node, ms = 20) =>
    give(request(node, 'reserve', `c${cell}`, painter), ms);
  const fates = () => [...fatesOf(simulation).values()].map(({ fate }) => fate);
  pass(3000);
  return { simulation, world: simulation.world, groups, pass, give, paint, fates };
}

test.each([
  ['last-write-wins', 'lost', 'kept'],
  ['vector-clock', 'conflicting', 'conflicting'],
])(
  '%s with 90 nodes only probes during a partition, catches up, and knows every fate',
  (system, ofA, ofB) => {
    const { simulation, world, groups, pass, give, paint, fates } = start(system, 90);
    give(CUT);
    for (const side of [groups.A, groups.B]) side.forEach((node, cell) => paint(node, cell));
    pass(2000);
    const { sent } = world.counts;
    pass(3000);
    expect(world.counts.sent - sent).toBeLessThanOrEqual(4 * 90);
    expect(assess(simulation).diverged).toBe(54);

    give(HEAL, 6000);
    expect(assess(simulation).diverged).toBe(0);
    expect(simulation.writeSnapshots.flatMap(({ copies }) => copies)).toEqual([]);
    expect(fates()).toEqual([...Array(36).fill(ofA), ...Array(36).fill(ofB), ...Array(18).fill('kept')]);

    // Although the snapshots' budget is used up.
    give(CUT);
    for (let i = 0; i < 400; i++) give(request('n1', 'write', 'c100', `v${i}`));
    expect(simulation.writeSnapshots.filter(({ key }) => key === 'c100').length).toBeLessThan(200);
    give({ kind: 'isolate', node: 'n2' });
    paint('n1', 105);
    expect(simulation.writeSnapshots.at(-1).key).toBe('c105');
  },
);

test.each([
  ['on the canvas', {}, 0],
  ['in a ready set-up', { workload: 'key-value', setup: 'reads' }, 0],
  ['but not in other clusters', { workload: 'key-value' }, 1],
])(
  'etcd catches up within seconds of a heal that just misses a retransmission %s',
  (_, changes, diverged) => {
    const { simulation, pass, give } = start('etcd', 5, changes);
    give(CUT, 5000);
    give(request('n5', 'write', 'c0', 'first'), 10);
    pass(55_000);
    expect(assess(simulation).diverged).toBe(1);
    give(HEAL, 6000);
    expect(assess(simulation).diverged).toBe(diverged);
  },
);

test.each(['etcd', 'vector-clock'])(
  '%s replicas share a view of equal data, which later writes leave alone',
  (system) => {
    const { simulation, world, give, paint } = start(system, 5);
    for (let cell = 0; cell < 20; cell++) paint('n1', cell, 'first', 200);
    const { data } = world.view('n1');
    expect(world.view('n5').data).toBe(data);

    give(CUT, 5000);
    give(request('n5', 'write', 'c0', 'second'), 200);
    give({ kind: 'operate', node: 'n5', operation: { kind: 'delete', key: 'c1' } }, 200);
    expect(world.view('n5').data['c0'].values).toEqual(['second']);
    expect(data['c0'].values).toEqual(['first']);
    expect(assess(simulation).divergedKeys).toEqual(['c0', 'c1']);
    const restored = createSimulation(simulation.header, JSON.parse(JSON.stringify(simulation.state)));
    expect(restored.digest()).toBe(simulation.digest());
  },
);

test('checkpoints of a large canvas wait out a partition, but for two minutes at most', () => {
  const { simulation, pass, give } = start('last-write-wins', 105);
  const gate = new PeakLoadGate();
  function admitsAfter(ms: number): boolean {
    pass(ms);
    return gate.admits(simulation);
  }
  give(CUT);
  expect([10_000, 119_000, 1000, 1000].map(admitsAfter)).toEqual([false, false, true, false]);
  give(HEAL);
  expect([1000, 8000].map(admitsAfter)).toEqual([false, true]);
});

test('a stroke that one merge drops and the next restores is kept, as it would be without snapshots', () => {
  const { give, paint, fates } = start('vector-clock', 5);
  give(CUT);
  paint('n1', 0);
  paint('n5', 0);
  give(HEAL, 3000);
  for (const node of ['n1', 'n5']) give(request(node, 'merge', 'c0', node), 1000);
  expect(fates()).toEqual(['lost', 'kept', 'replaced', 'kept']);
});

test('reserving a conflicting cell again does not overwrite the rival', () => {
  const { give, paint, fates } = start('vector-clock', 5);
  give(CUT);
  paint('n1', 0);
  paint('n5', 0);
  give(HEAL, 3000);
  paint('n1', 0);
  paint('n5', 0);
  expect(fates()).toEqual(['conflicting', 'conflicting', 'not-applied', 'not-applied']);
});

test.each(['etcd', 'last-write-wins', 'vector-clock'])(
  'on %s, the second painter at a node is told “taken”, which counts as served',
  (system) => {
    const { simulation, world, paint, fates } = start(system, 5);
    paint('n1', 0, 'first', 0);
    paint('n1', 0, 'second', 1000);
    expect(fates()).toEqual(['kept', 'not-applied']);
    expect(summarize(simulation).writes).toEqual({ ok: 1, fail: 0, info: 0, abandoned: 0, lost: 0 });
    const { header } = simulation;
    const run = {
      header,
      operations: world.operations,
      intervals: [],
      groups: [],
      held: null,
      fates: fatesOf(simulation),
    };
    expect(judge(run, { availability: 1, window: null }).scorecard.everybody).toMatchObject({
      ok: 2,
      fail: 0,
      availability: 1,
    });
  },
);
