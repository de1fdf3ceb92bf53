import { describe, expect, test } from 'vitest';
import { randomBelow, randomAt } from '#shared/base/random.ts';
import { nodesFor } from '../support/noisy-class.ts';
import { CUT, HEAL } from '../support/guided-run.ts';
import { sweepSeeds, sweepSize } from '../support/sweep.ts';
import { newRef, VirtualClass, type Screen } from './virtual-class.ts';

const ITEMS = ['bread', 'cheese'];
const PROPOSALS = [[], ['bread'], ['cheese'], ITEMS];

const worldOf = (room: VirtualClass) => room.classroom.act.first.cluster.sequencer.simulation.world;
const board = (room: VirtualClass) => room.wall.latest['merge'].merge;
const merges = (room: VirtualClass) => worldOf(room).operations.filter(({ kind }) => kind === 'merge');
const command = (room: VirtualClass, given: object) =>
  room.settle(room.teacher.send('command', { ref: newRef(), command: given }));
const start = (room: VirtualClass) =>
  room.cue({ kind: 'start-merge', cluster: room.classroom.id, key: 'cart' });
const propose = (student: Screen, keep: string[]) =>
  student.send('propose', { merge: student.latest['merging'].open.number, keep });

/** The different states of the cart among all nodes. */
function carts(room: VirtualClass): string[] {
  const world = worldOf(room);
  return [
    ...new Set(
      world.nodes.map((node) => world.view(node).data['cart'].values.map(String).sort().join(' | ')),
    ),
  ];
}

async function openMerge(students: number): Promise<VirtualClass> {
  const form = { system: 'vector-clock', workload: 'cart', nodes: nodesFor(students), seed: 1 };
  const room = await VirtualClass.open({ form });
  await room.cue({ kind: 'overflow', overflow: 'share' });
  for (let i = 0; i < students; i++) await room.join();
  await command(room, CUT);
  for (const [i, group] of ['A', 'B'].entries()) {
    const writer = worldOf(room)
      .groups[group].map((node) => room.at(node))
      .find(Boolean);
    await room.settle(
      writer.send('operate', { ref: newRef(), request: { kind: 'add', key: 'cart', value: ITEMS[i] } }),
    );
  }
  await command(room, HEAL);
  await room.pass(3000);
  expect(carts(room)).toEqual(['bread | cheese']);
  expect(await start(room)).toEqual({ ok: true });
  return room;
}

test.each(sweepSeeds(6))('an unruly class loses no proposal and merges once (seed %i)', async (seed) => {
  let draws = 0;
  const pick = <T>(list: readonly T[]): T => list[randomBelow(randomAt(seed, draws++), list.length)];
  const room = await openMerge(pick([3, 7, 12]));
  const acknowledged = new Map<Screen, string[]>();
  async function proposeAny(): Promise<void> {
    const [student, keep] = [pick(room.students), pick(PROPOSALS)];
    if (!student.connection.open) room.reload(student);
    await room.pass(300);
    expect(await room.settle(propose(student, keep))).toEqual({ ok: true });
    acknowledged.set(student, keep);
  }
  const disturbances = [
    () => command(room, CUT).then(() => command(room, CUT)),
    () => command(room, HEAL).then(() => command(room, HEAL)),
    () => start(room),
    () => room.join(),
    () => pick(room.students).disconnect(),
    () => room.reload(pick([room.wall, room.teacher])),
    () => room.restart(pick(['kill', 'stop'] as const)),
  ];
  for (const disturb of [...disturbances, ...disturbances.map(() => pick(disturbances))]) {
    await proposeAny();
    await disturb();
  }
  await room.pass(1000);

  const votes = ITEMS.map((item) => ({
    item,
    votes: [...acknowledged.values()].filter((keep) => keep.includes(item)).length,
  }));
  expect(board(room)).toMatchObject({
    number: 1,
    proposed: acknowledged.size,
    students: room.students.length,
    votes,
  });
  for (const [student, keep] of acknowledged) expect(student.latest['merging'].open.mine).toEqual(keep);

  for (const write of ['class', 'class', 'own']) {
    expect(await room.cue({ kind: 'end-merge', merge: 1, write })).toEqual({ ok: true });
    await pick([disturbances[0], disturbances[3], disturbances[6]])();
  }
  await command(room, HEAL);
  await room.pass(3000);
  const majority = votes.filter((one) => one.votes >= acknowledged.size / 2).map(({ item }) => item);
  expect(merges(room)).toHaveLength(1);
  expect(carts(room)).toEqual([String(majority)]);
  expect(await room.settle(room.students.at(-1).send('propose', { merge: 1, keep: [] }))).toMatchObject({
    ok: false,
  });
  expect(room.errors).toEqual([]);
});

test('only a writer’s own phone is told of their stake', async () => {
  const room = await openMerge(4);
  await room.pass(500);
  for (const { id, node } of worldOf(room).operations)
    expect(room.at(node).latest['merging'].open.stakes).toEqual([id]);
  expect(room.students.flatMap(({ latest }) => latest['merging'].open.stakes)).toHaveLength(2);
});

test('a server that dies between the decision and its request writes the merge after the restart', async () => {
  const room = await openMerge(3);
  await room.settle(propose(room.students[0], ['bread']));
  room.classroom.stored.onChange(() => (room.medium.stall = new Promise(() => undefined)));
  void room.teacher.send('cue', { ref: newRef(), cue: { kind: 'end-merge', merge: 1, write: 'class' } });
  await room.pass(500);
  expect(merges(room)).toEqual([]);
  room.medium.stall = null;
  await room.restart('kill');
  await room.pass(3000);
  expect(carts(room)).toEqual(['bread']);
  const loses = [{ label: 'Add cheese', request: { kind: 'add', key: 'cart', value: 'cheese' } }];
  expect(board(room)).toMatchObject({ phase: 'written', confirmed: 1, loses });
});

test.each([3, sweepSize(300, 30)])(
  'all %i students propose, and their own merges conflict again',
  async (students) => {
    const room = await openMerge(students);
    await room.settle(
      Promise.all(room.students.map((student, i) => propose(student, PROPOSALS[1 + (i % 3)]))),
    );
    await room.pass(500);
    expect(board(room)).toMatchObject({ proposed: students, students });
    await room.cue({ kind: 'end-merge', merge: 1, write: 'own' });
    await room.pass(3000);
    expect(carts(room)).toEqual(['bread | bread,cheese | cheese']);
    await start(room);
    expect(board(room)).toMatchObject({ number: 2, phase: 'open', proposed: 0 });
  },
);

describe('one activity after another', () => {
  const ASK = { kind: 'ask', question: { text: 'Which?', choices: [{ text: 'This' }, { text: 'That' }] } };
  const CHALLENGE = { kind: 'challenge', setup: { challenge: 'available', cutOff: [] } };
  const WRITE = { kind: 'end-merge', merge: 1, write: 'class' };

  test.each([
    [[], 'closed'],
    [['close'], 'closed'],
    [['close', 'reveal'], undefined],
  ])('a merge takes the screens from a poll after %j, unless it is refused', async (cues, phase) => {
    const room = await openMerge(3);
    await room.cue({ ...WRITE, write: 'nothing' });
    for (const cue of [ASK, ...cues.map((kind) => ({ kind }))]) await room.cue(cue);
    const before = room.wall.question;
    await room.cue({ kind: 'start-merge', cluster: room.classroom.id, key: 'unused' });
    expect(room.wall.question).toEqual(before);
    await start(room);
    for (const screen of [room.wall, room.teacher, ...room.students]) expect(screen.question?.is).toBe(phase);
    expect(board(room)).toMatchObject({ number: 2, phase: 'open' });
  });

  test('a challenge dismisses a poll, and an open merge outlasts both', async () => {
    const room = await openMerge(3);
    await room.settle(propose(room.students[0], ['bread']));
    await room.cue(ASK);
    await room.cue(CHALLENGE);
    expect(room.wall.question).toBeNull();
    expect(room.classroom.challenge.plot).not.toBeNull();
    await start(room);
    expect(room.classroom.challenge.plot).toBeNull();
    expect(board(room)).toMatchObject({ number: 1, phase: 'open', proposed: 1 });
  });

  test.each([
    ['cut', HEAL, (room: VirtualClass) => command(room, CUT)],
    ['heal', CUT, (room: VirtualClass) => command(room, HEAL)],
    ['poll', HEAL, (room: VirtualClass) => room.cue(ASK)],
  ])(
    'the result of a merge outlasts a restart and a crash, until the next %s',
    async (_name, first, next) => {
      const room = await openMerge(3);
      await command(room, first);
      await room.cue(WRITE);
      await room.restart('stop');
      await command(room, { kind: 'crash', node: 'n2', disk: 'kept' });
      await room.pass(500);
      expect(board(room)).toMatchObject({ phase: 'written' });
      await next(room);
      await room.pass(500);
      expect(board(room)).toBeNull();
    },
  );
});
