import { describe, expect, test } from 'vitest';
import { setupFrom } from '#server/classrooms/setup/class-setup.ts';
import { accountOf } from '#shared/analysis/network/account.ts';
import { createSimulation } from '#shared/engine/engines.ts';

const FAILOVER = { mode: 'asynchronous', failover: 'automatic', majority: false, failoverAfter: 3000 };

/** Nodes n1 to n3 are in A, n4 to n6 in B, and n7 to n9 in C. The first leader is n1. */
function regions(system: string, knobs = {}) {
  const nodes = (...numbers: number[]) => numbers.map((number) => `n${number}`);
  const form = { system, workload: 'key-value', nodes: 9, knobs, seed: 1 };
  const { header } = setupFrom(form, { cluster: 9, classroom: 9 }, 0);
  const simulation = createSimulation({
    ...header,
    groups: { A: nodes(1, 2, 3), B: nodes(4, 5, 6), C: nodes(7, 8, 9) },
  });
  const give = (command) =>
    simulation.apply({ seq: simulation.seq + 1, at: simulation.now, command, ref: null });
  if (system === 'etcd') give({ kind: 'timeout', node: 'n1' });
  simulation.advance(4000);
  return {
    give,
    cut([from, to], more = {}) {
      give({ kind: 'cut', from: { group: from }, to: { group: to }, oneWay: false, ...more });
    },
    after(ms: number) {
      simulation.advance(simulation.now + ms);
      return accountOf(simulation);
    },
  };
}

const obstaclesOf = ({ groups }) => groups.map(({ obstacle }) => obstacle);
const statesOf = ({ links }) =>
  links.map(({ from, to, forward, backward }) => `${from}${to} ${forward.state} ${backward.state}`);

describe('who can be served in three regions', () => {
  test.each([
    [[], null, [null, null, null]],
    [['BC'], 'partial', [null, null, null]],
    [['AB'], 'partial', [null, 'no-route-to-leader', null]],
    [['AB', 'BC'], 'complete', [null, 'no-majority', null]],
    [['AB', 'AC'], 'complete', ['no-majority', null, null]],
    [['AB', 'AC', 'BC'], 'complete', ['no-majority', 'no-majority', 'no-majority']],
  ])('etcd with %j cut', (links, partition, obstacles) => {
    const cluster = regions('etcd');
    for (const link of links) cluster.cut(link);
    const account = cluster.after(10_000);
    expect(account.fault).toEqual({ partition, isFlapping: false, hasCrashes: false });
    expect(obstaclesOf(account)).toEqual(obstacles);
  });

  test('failover without a majority has a leader on each side', () => {
    const cluster = regions('primary-replica', FAILOVER);
    for (const link of ['AB', 'AC']) cluster.cut(link);
    expect(obstaclesOf(cluster.after(0))).toEqual([null, 'no-route-to-leader', 'no-route-to-leader']);
    const account = cluster.after(15_000);
    expect(obstaclesOf(account)).toEqual([null, null, null]);
    expect(account.leaders).toHaveLength(2);
    expect(account.groups[0].leaders).toEqual(['n1']);
  });

  test('a group that reaches the only copy through another group is not served', () => {
    const cluster = regions('single-copy');
    cluster.cut('AB');
    expect(obstaclesOf(cluster.after(0))).toEqual([null, 'no-route-to-owner', null]);
  });

  test('nobody is served by a leader that itself reaches no majority', () => {
    const cluster = regions('etcd');
    cluster.give({
      kind: 'cut',
      from: { nodes: ['n1'] },
      to: { nodes: ['n2', 'n3', 'n4', 'n5', 'n6'] },
      oneWay: false,
    });
    expect(cluster.after(0).groups.map(({ ability }) => ability)).toEqual(Array(3).fill('not yet'));
  });

  test('crashes alone can cost the majority', () => {
    const cluster = regions('etcd');
    for (const node of ['n1', 'n2', 'n3', 'n4', 'n5']) cluster.give({ kind: 'crash', node, disk: 'kept' });
    const account = cluster.after(0);
    expect(account.fault).toEqual({ partition: null, isFlapping: false, hasCrashes: true });
    expect(obstaclesOf(account)).toEqual(['down', 'no-majority', 'no-majority']);
    expect(account.groups[1].down).toEqual(['n4', 'n5']);
  });
});

describe('links', () => {
  test('each direction has its own state, and a flapping link keeps it while it is up', () => {
    const cluster = regions('last-write-wins');
    cluster.cut('BA', { oneWay: true });
    cluster.cut('AC', { flap: { down: 1000, up: 1000 } });
    cluster.give({ kind: 'cut', from: { nodes: ['n4'] }, to: { group: 'C' }, oneWay: false });
    const account = cluster.after(1500);
    expect(statesOf(account)).toEqual(['AB up cut', 'AC flapping flapping', 'BC partly-cut partly-cut']);
    expect(account.fault).toMatchObject({ partition: 'one-way', isFlapping: true });
    cluster.give({ kind: 'heal', between: { from: { group: 'B' }, to: { group: 'C' }, oneWay: false } });
    expect(statesOf(cluster.after(0))[2]).toBe('BC up up');
  });

  test('slow and lossy links are no partition', () => {
    const cluster = regions('last-write-wins');
    cluster.give({ kind: 'link', from: { group: 'A' }, to: { group: 'B' }, oneWay: true, delay: 800 });
    cluster.give({ kind: 'link', from: { nodes: ['n5'] }, to: { group: 'C' }, oneWay: false, loss: 250_000 });
    const account = cluster.after(0);
    expect(statesOf(account)).toEqual(['AB slow up', 'AC up up', 'BC lossy lossy']);
    expect([account.links[0].forward.delayMs, account.links[2].forward.loss]).toEqual([800, 0.25]);
    expect(account.fault.partition).toBeNull();
  });
});

describe('a cut that blocks no link', () => {
  const emptyC = (cluster) => {
    for (const node of ['n7', 'n8', 'n9']) cluster.give({ kind: 'move', node, group: 'B' });
  };

  test('is no partition, until a node is moved across it', () => {
    const cluster = regions('etcd');
    cluster.cut('AC');
    emptyC(cluster);
    expect(cluster.after(0).fault.partition).toBeNull();
    cluster.give({ kind: 'move', node: 'n9', group: 'C' });
    expect(cluster.after(0).fault.partition).toBe('partial');
  });

  test('does not make another cut flap', () => {
    const cluster = regions('etcd');
    cluster.cut('AC', { flap: { down: 1000, up: 1000 } });
    emptyC(cluster);
    cluster.cut('AB');
    expect(cluster.after(0).fault).toMatchObject({ partition: 'complete', isFlapping: false });
  });
});

test('nodes without a majority each count the nodes that they themselves reach', () => {
  const cluster = regions('etcd');
  cluster.give({ kind: 'cut', from: { nodes: ['n1'] }, to: { nodes: ['n2'] }, oneWay: false });
  for (const node of ['n5', 'n6', 'n7', 'n8', 'n9']) cluster.give({ kind: 'crash', node, disk: 'kept' });
  const { sides } = cluster.after(10_000);
  const reachedBy = (node) => sides.find(({ nodes }) => nodes.includes(node)).votes.here;
  expect(['n1', 'n2', 'n3'].map(reachedBy)).toEqual([3, 3, 4]);
});
