import { expect, test } from 'vitest';
import { setupForm, setupOf } from '#shared/boards/setups.ts';
import { hubGroups } from '#shared/systems/common/hubs/layout.ts';
import { CUT } from '../support/guided-run.ts';
import { newRef, VirtualClass } from '../teaching/virtual-class.ts';

const OK = { ok: true };
const simulationOf = (room: VirtualClass) => room.classroom.act.first.cluster.sequencer.simulation;
const phaseOf = (room: VirtualClass) => room.wall.latest['canvas'].canvas.phase;
const lobby = (setup, students: number) =>
  VirtualClass.open({ form: { ...setupForm(setupOf(setup), 0), seed: 5, overflow: 'share' } }, students);

/** The number of students in each group, as their phones say. */
function groupSizes(room: VirtualClass): number[] {
  return Object.keys(simulationOf(room).world.groups).map(
    (name) => room.students.filter(({ latest }) => latest['class'].group === name).length,
  );
}

function occupiedNodes({ classroom: { stored } }: VirtualClass): number {
  return new Set(stored.roster.present.map((person) => stored.roster.placeOf(person).node)).size;
}

async function cue(room: VirtualClass, sent: object): Promise<void> {
  expect(await room.cue(sent)).toEqual(OK);
  await room.pass(300);
}

test.each([
  [1, 6, [1, 0, 0, 0, 0, 0]],
  [5, 3, [2, 2, 1]],
  [30, 5, [6, 6, 6, 6, 6]],
])('%i students stay in the lobby in %i groups, and then get a node each', async (students, count, sizes) => {
  const room = await lobby('split-brain', students);
  await cue(room, { kind: 'groups', count });
  await room.restart('kill');
  await room.pass(300);
  expect(phaseOf(room)).toBe('lobby');
  expect(groupSizes(room)).toHaveLength(count);

  await cue(room, { kind: 'ready-setup', setup: 'merge', groups: count });
  expect([phaseOf(room), occupiedNodes(room)]).toEqual(['warm-up', students]);
  expect(groupSizes(room)).toEqual(sizes);
  expect(Object.values(simulationOf(room).world.groups).every((nodes) => nodes.length >= 2)).toBe(true);

  await cue(room, { kind: 'ready-setup', setup: 'merge' });
  expect([groupSizes(room).length, occupiedNodes(room)]).toEqual([2, students]);
});

test('in a large class, every group has its own hub and an equal share of the students', async () => {
  const room = await lobby('split-brain', 132);
  await cue(room, { kind: 'ready-setup', setup: 'split-brain', groups: 3 });
  for (const count of [3, 6, 4]) {
    await cue(room, { kind: 'groups', count });
    const { header } = simulationOf(room);
    expect(Object.values(header.groups)).toEqual(hubGroups(header.nodes, header.knobs));
    expect(groupSizes(room)).toEqual(Array(count).fill(132 / count));
    expect([phaseOf(room), occupiedNodes(room)]).toEqual(['warm-up', 132]);
  }
  await cue(room, { kind: 'groups', count: 2 });
  expect([simulationOf(room).header.knobs['hubs'], occupiedNodes(room)]).toEqual([5, 132]);
});

test('free play keeps its settings, and grows so that no group is empty', async () => {
  const form = { system: 'primary-replica', workload: 'bank', nodes: 4, knobs: { mode: 'asynchronous' } };
  const room = await VirtualClass.open({ form }, 4);
  const presses = [1, 2].map(() =>
    room.teacher.send('cue', { ref: newRef(), cue: { kind: 'groups', count: 6 } }),
  );
  expect(await room.settle(Promise.all(presses))).toEqual([OK, OK]);
  await room.pass(300);
  expect(room.classroom.stored.history.number).toBe(2);
  expect(simulationOf(room).header).toMatchObject({ workload: 'bank', knobs: form.knobs });
  expect(Object.values(simulationOf(room).world.groups).map(({ length }) => length)).toEqual(
    Array(6).fill(1),
  );
  expect(groupSizes(room)).toEqual([1, 1, 1, 1, 0, 0]);
});

test('the prediction states the sides of the large button’s cut', async () => {
  const room = await lobby('quorum-loss', 6);
  await cue(room, { kind: 'canvas', move: 'predict', picture: 0 });
  await cue(room, { kind: 'groups', count: 3 });
  expect(phaseOf(room)).toBe('predict');
  expect(room.students[0].question.text).toContain('A has 4 nodes and B + C has 8.');
});

test('groups cannot change during a partition, in a lesson, or on a board that is made for two', async () => {
  const room = await lobby('split-brain', 2);
  await room.settle(room.teacher.send('command', { ref: newRef(), command: CUT }));
  await room.pass(300);
  const three = { kind: 'groups', count: 3 };
  expect(await room.cue(three)).toMatchObject({ reason: 'not-revealed' });
  const fixed = { ok: false, message: expect.stringContaining('only for the canvas and free play') };
  expect(await room.cue({ kind: 'ready-setup', setup: 'shop', groups: 3 })).toMatchObject(fixed);
  await cue(room, { kind: 'ready-setup', setup: 'reads' });
  expect(await room.cue(three)).toMatchObject(fixed);
  await room.give('01-who-may-write');
  expect(await room.cue(three)).toMatchObject(fixed);
});

test.each(['shop', 'reads', 'merge'])(
  'in %s, nobody from the lobby shares a node or changes groups',
  async (setup) => {
    for (const students of [13, 14, 17, 23, 30]) {
      const room = await lobby(setup, students);
      const before = groupSizes(room);
      await cue(room, { kind: 'ready-setup', setup });
      expect([occupiedNodes(room), groupSizes(room)]).toEqual([students, before]);
    }
  },
);
