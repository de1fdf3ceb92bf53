import { expect, test } from 'vitest';
import { setupFrom } from '#server/classrooms/setup/class-setup.ts';
import { assess } from '#shared/analysis/situation.ts';
import type { Simulation } from '#shared/engine/api.ts';
import { currentEngine } from '#shared/engine/engines.ts';
import { playWhatIf } from '#shared/teaching/rehearsal/what-if.ts';

const CUT = { kind: 'cut', from: { group: 'A' }, to: { group: 'B' }, oneWay: false } as const;
const HEAL = { kind: 'heal', between: null } as const;

function cluster(system: string, workload = 'key-value'): Simulation {
  const simulation = currentEngine.fold(
    setupFrom({ system, workload, nodes: 5, seed: 7 }, { cluster: 5, classroom: 5 }, 0).header,
  );
  simulation.advance(5000);
  return simulation;
}

test('after a cut both sides try to write, and the original is untouched', () => {
  const base = cluster('etcd');
  const digest = base.digest();
  const { operations } = playWhatIf(base, [CUT]).simulation.world;
  const outcomes = operations.map(({ node, class: outcome }) => [
    base.world.groups['B']?.includes(node),
    outcome === 'ok',
  ]);
  expect(outcomes.toSorted()).toEqual([
    [false, false],
    [true, true],
  ]);
  expect(base.digest()).toBe(digest);
});

test.each([
  ['etcd', 'key-value', 'quorum'],
  ['last-write-wins', 'key-value', 'serving'],
  ['vector-clock', 'cart', 'conflicts'],
])('after a heal, %s with %s has time to reach "%s"', (system, workload, headline) => {
  const { simulation } = playWhatIf(cluster(system, workload), [CUT, HEAL]);
  expect(assess(simulation)).toMatchObject({ headline, diverged: 0 });
});

test.each(currentEngine.workloads.filter(({ offers }) => offers.length > 0).map(({ id }) => id))(
  'the workload %s has a write to try',
  (workload) => {
    const { operations } = playWhatIf(cluster('etcd', workload), [CUT]).simulation.world;
    expect(operations).toHaveLength(2);
    expect(operations.some((operation) => operation.class === 'ok')).toBe(true);
  },
);

test('a step that the cluster refuses is skipped', () => {
  const base = cluster('etcd');
  const { simulation } = playWhatIf(base, [{ kind: 'crash', node: 'n99', disk: 'kept' }]);
  expect(simulation.digest()).toBe(base.digest());
});
