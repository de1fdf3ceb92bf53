import { expect, test } from 'vitest';
import { cellKey } from '#shared/boards/canvas/picture.ts';
import { setupForm, setupOf } from '#shared/boards/setups.ts';
import { nodesFor, OPENING_NODES } from '#shared/round/ready-form.ts';
import { stencilCells, stencilOf } from '#shared/boards/canvas/stencils.ts';
import { VirtualClass } from '../teaching/virtual-class.ts';
import { CUT } from '../support/guided-run.ts';
import { groupOf, PaintingClass } from './painting-class.ts';

const lobby = (students: number) => PaintingClass.open('etcd', students, OPENING_NODES);
const simulationOf = (room: VirtualClass) => room.classroom.act.first.cluster.sequencer.simulation;
const nodesIn = (room: VirtualClass, group: string) => simulationOf(room).world.groups[group];

function placesOf({ classroom: { stored } }: VirtualClass) {
  return stored.roster.present.map((person) => stored.roster.placeOf(person).node);
}

/** Starts an act as the console does: with a node for everybody, and without naming groups. */
async function startAct(room: VirtualClass, system: string, form: object = {}) {
  const forms = [{ system, workload: 'canvas', nodes: nodesFor(placesOf(room).length), ...form }];
  expect(await room.cue({ kind: 'act', forms, overflow: 'share' })).toEqual({ ok: true });
  await room.pass(300);
}

test.each([
  [2, 1],
  [4, 2],
  [12, 5],
])('of %i students, %i are in A', async (students, inA) => {
  const painting = await lobby(students);
  expect([painting.on('A').length, painting.on('B').length]).toEqual([inA, students - inA]);
});

test.each([4, 13, 17, 30, 89])(
  '%i students and their latecomers keep their groups through every round, each on a node of their own',
  async (students) => {
    const { room } = await lobby(students);
    for (const system of ['etcd', 'last-write-wins', 'vector-clock', 'mongodb']) {
      const before = room.students.map(groupOf);
      await startAct(room, system);
      expect(room.students.map(groupOf)).toEqual(before);
      expect(new Set(placesOf(room)).size).toBe(room.students.length);
      const share = nodesIn(room, 'A').length / simulationOf(room).header.nodes.length;
      expect(Math.abs(share - 0.4)).toBeLessThan(0.05);
      for (let late = 0; late < 3; late++) await room.join();
      await room.pass(300);
    }
  },
);

test('A stays a minority when most of B has left, and only those without a node change groups', async () => {
  const painting = await lobby(30);
  const { room } = painting;
  const leavers = painting.on('B').slice(0, 12);
  for (const { person } of leavers) await room.settle(room.classroom.stored.roster.remove(person));
  const stayers = room.students.filter((student) => !leavers.includes(student));
  const before = stayers.map(groupOf);
  await startAct(room, 'etcd');
  expect(stayers.filter((student, i) => groupOf(student) !== before[i]).map(groupOf)).toEqual([...'BBBB']);
  expect(new Set(placesOf(room)).size).toBe(18);
  expect([nodesIn(room, 'A').length, nodesIn(room, 'B').length]).toEqual([8, 10]);
});

test.each(['mongodb', 'quorum', 'redis-cluster'])('on %s, A has a minority of the voters', async (system) => {
  const { room } = await lobby(0);
  for (const nodes of [7, 12, 30]) {
    await startAct(room, system, { nodes });
    const { plan, header } = simulationOf(room);
    const voters = plan.system.voters(header.nodes, plan.knobs);
    const inA = voters.filter((node) => nodesIn(room, 'A').includes(node)).length;
    expect(inA).toBeGreaterThan(0);
    expect(2 * inA).toBeLessThan(voters.length);
  }
});

test('a small class that comes from one group is split, so that it has rivals', async () => {
  const room = await VirtualClass.open({ form: { system: 'etcd', nodes: 5, groups: 1 } }, 4);
  await startAct(room, 'etcd');
  expect(room.students.map(groupOf).sort()).toEqual(['A', 'A', 'B', 'B']);
});

test.each([
  ['is spread over the groups', 3, 'ABC'],
  ['keeps its nodes if every group has a student', 1, 'AAA'],
])('in free play after Three regions, a small class %s', async (_, groups, expected) => {
  const room = await VirtualClass.open({ form: setupForm(setupOf('regions'), 3) }, 3);
  const before = placesOf(room);
  const forms = [{ system: 'cassandra', workload: 'key-value', nodes: 12, groups }];
  expect(await room.cue({ kind: 'act', forms, overflow: 'share' })).toEqual({ ok: true });
  await room.pass(500);
  expect(room.students.map(groupOf).sort().join('')).toBe(expected);
  if (expected === 'AAA') expect(placesOf(room)).toEqual(before);
});

test('groups that a request names are kept, and students keep their nodes', async () => {
  const { room } = await lobby(4);
  const before = placesOf(room);
  const groups = { A: ['n6', 'n7', 'n8', 'n9', 'n10', 'n11', 'n12'], B: ['n1', 'n2', 'n3', 'n4', 'n5'] };
  await startAct(room, 'etcd', { groups });
  expect(simulationOf(room).world.groups).toEqual(groups);
  expect(placesOf(room)).toEqual(before);
});

test.each([12, 30])('%i bots finish both stencils during a partition', async (nodes) => {
  const painting = await PaintingClass.open('last-write-wins', 0, nodes);
  await painting.command(CUT);
  await painting.room.pass(15_000);
  const { size } = painting.round.picture;
  for (const group of ['A', 'B']) {
    const painted = new Set(
      painting.strokes.filter(({ value }) => value.startsWith(group)).map(({ key }) => key),
    );
    const missing = stencilCells(stencilOf(group), size).filter(
      (cell) => !painted.has(cellKey(painting.round.picture, cell)),
    );
    expect(missing).toEqual([]);
  }
});
