import { describe, expect, test } from 'vitest';
import { observe } from '#shared/analysis/observation.ts';
import { engine } from '#shared/engine/engine.ts';
import { compileScript } from '#shared/simulate/compile.ts';
import { initialGroups } from '#shared/workloads/initial-groups.ts';
import { findSystem } from '#shared/systems/index.ts';
import { resolveKnobs, type System } from '#shared/systems/system.ts';
import { findWorkload } from '#shared/workloads/index.ts';
import type { Workload } from '#shared/workloads/workload.ts';
import { sweepRow } from '../support/sweep.ts';

/** Rejections by the application, which still count as served. */
const REFUSED = /^(sold out|taken by|held by|insufficient funds)/;

function groupsOf(system: System, workload: Workload, nodes: number, given: object = {}) {
  const members = Array.from({ length: nodes }, (_, i) => `n${i + 1}`);
  return initialGroups(system, workload, members, resolveKnobs(system, given, nodes));
}

/** Partitions a new class of bots between its initial groups. Returns the share of requests served on each side. */
function playCut(system: System, workload: Workload, nodes: number) {
  const groups = groupsOf(system, workload, nodes);
  const [a = [], b = []] = groups;
  const script = compileScript({
    system: system.id,
    workload: workload.id,
    seed: 7,
    nodes,
    groups: { A: [...a], B: [...b] },
    load: { from: 4000, until: 30_000, every: 300 },
    steps: [{ at: 8000, do: 'cut', between: ['A', 'B'] }],
    until: 36_000,
  });
  const { simulation, observation } = observe(script, 36_000);
  const served = groups.map((side) => {
    // By then both sides have noticed the cut.
    const asked = simulation.world.operations.filter(
      ({ node, invoked }) => side.includes(node) && invoked >= 18_000 && invoked < 30_000,
    );
    const answered = asked.filter(({ class: ended, error }) => ended === 'ok' || REFUSED.test(error ?? ''));
    return answered.length / asked.length;
  });
  const differ = observation.intervals.some(({ isSplit, diverged }) => isSplit || diverged > 0);
  return { served, differ };
}

describe('a partition between a class’s initial groups', () => {
  test.each(engine.systems.map((system, row) => ({ id: system.id, system, row })))(
    '$id',
    ({ system, row }) => {
      for (const workload of sweepRow(engine.workloads, row)) {
        const { served, differ } = playCut(system, workload, 12);
        const [a = 0, b = 0] = served;
        const text = `${workload.id}: ${a.toFixed(2)} and ${b.toFixed(2)} of the requests served`;
        expect(Math.max(a, b), `${text}: somebody can go on`).toBeGreaterThan(0.3);
        expect(differ || Math.min(a, b) < 0.7, `${text}: somebody cannot, or the copies differ`).toBe(true);
        if (system.family === 'majority') expect(b, `${text}: the larger side can`).toBeGreaterThan(0.3);
        if (system.family === 'any') expect(differ, `${text}: the copies differ`).toBe(true);
      }
    },
  );
});

test('the initial groups split majorities, voters and Regions where that is instructive', () => {
  const [etcd, redis, dynamodb] = ['etcd', 'redis-cluster', 'dynamodb'].map((id) => findSystem(id));
  const workload = findWorkload('cart');
  if (!etcd || !redis || !dynamodb || !workload) throw new Error('a system is missing');
  for (const nodes of [3, 4, 5, 6, 12, 300]) {
    const [a = [], b = []] = groupsOf(etcd, workload, nodes);
    expect(2 * b.length, `${nodes} nodes`).toBeGreaterThan(nodes);
    expect(a.length + b.length).toBe(nodes);
  }
  expect(groupsOf(etcd, workload, 1)).toEqual([['n1']]);
  const [a = []] = groupsOf(redis, workload, 6);
  expect(a.filter((node) => ['n1', 'n2', 'n3'].includes(node))).toHaveLength(1);
  expect(groupsOf(dynamodb, workload, 6, { mode: 'global-strong', regions: 3 })).toEqual([
    ['n1', 'n2'],
    ['n3', 'n4'],
    ['n5', 'n6'],
  ]);
});
