import { expect, test } from 'vitest';
import { lobbyPlanOf } from '#client/src/features/wall/joining/lobby-plan.ts';
import { headerOf } from '#server/classrooms/setup/class-setup.ts';
import { disjointGroups } from '#shared/analysis/sides.ts';
import type { SetupId } from '#shared/boards/boards.ts';
import { setupForm, setupOf } from '#shared/boards/setups.ts';
import { createSimulation } from '#shared/engine/engines.ts';

function clusterFor(setup: SetupId, students: number) {
  const header = headerOf(setupForm(setupOf(setup), students), Infinity, 0, { id: 'lobby', seed: 1 });
  return { header, groups: disjointGroups(header.groups, header.nodes) };
}

const sizesOf = ({ groups }) => groups.map(({ nodes }) => nodes.length);

test.each<[SetupId, number]>([
  ['quorum-loss', 24],
  ['reads', 13],
  ['regions', 31],
  ['shop', 130],
])(
  'the lobby of %s has a node for each of %i students, in the groups that the round will have',
  (setup, students) => {
    const { header, groups } = clusterFor(setup, 0);
    const plan = lobbyPlanOf(createSimulation(header), groups, setupOf(setup), students);
    expect(new Set(plan.taken).size).toBe(students);
    expect(sizesOf(plan)).toEqual(sizesOf(clusterFor(setup, students)));
  },
);

test('a cluster that will not grow is drawn as it is', () => {
  const { header, groups } = clusterFor('reads', 0);
  const simulation = createSimulation(header);
  simulation.apply({ seq: 1, at: 0, ref: null, command: { kind: 'seat', node: 'n7', by: 'student' } });
  expect(lobbyPlanOf(simulation, groups, null, 30)).toEqual({ groups, hubs: null, taken: ['n7'] });
});
