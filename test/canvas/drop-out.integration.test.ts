import { describe, expect, test } from 'vitest';
import { quorumCountOf } from '#shared/boards/canvas/drop-out.ts';
import { SWITCH_EVERY_MS } from '#shared/boards/canvas/round.ts';
import { CUT } from '../support/guided-run.ts';
import { newRef } from '../teaching/virtual-class.ts';
import { PaintingClass, refusal } from './painting-class.ts';

async function inDropOut(students: number): Promise<PaintingClass> {
  const painting = await PaintingClass.open('etcd', students);
  await painting.room.pass(4000);
  await painting.move('drop-out');
  return painting;
}

const switchNode = ({ room }: PaintingClass, student, isOn: boolean) =>
  room.settle(student.send('switch-node', { isOn }));
const nodesDown = ({ simulation: { world } }: PaintingClass) =>
  world.nodes.filter((node) => !world.node(node).up).length;

/** How many strokes that are sent in the next seconds are confirmed, once any election is over. */
async function confirmedSoon(painting: PaintingClass): Promise<number> {
  await painting.room.pass(9000);
  const since = painting.simulation.now;
  await painting.room.pass(3000);
  return painting.simulation.world.operations.filter(
    ({ invoked, returned, error }) => invoked > since && returned !== null && error === null,
  ).length;
}

describe('students who switch their nodes off', () => {
  test('stop the painting exactly when the meter says so, and one of them resumes it', async () => {
    const painting = await inDropOut(15);
    const leader = painting.room.at(painting.simulation.world.leader);
    const students = [leader, ...painting.room.students.filter((student) => student !== leader)];
    for (const student of students.slice(0, 7))
      expect(await switchNode(painting, student, false)).toEqual({ ok: true });
    expect(await confirmedSoon(painting)).toBeGreaterThan(3);
    expect(quorumCountOf(painting.simulation)).toEqual({ state: 'painting', on: 8, needed: 8, total: 15 });

    await switchNode(painting, students[7], false);
    expect(await confirmedSoon(painting)).toBe(0);
    expect(quorumCountOf(painting.simulation)).toMatchObject({ state: 'stopped', on: 7 });

    await switchNode(painting, leader, true);
    expect(await confirmedSoon(painting)).toBeGreaterThan(3);
    expect(quorumCountOf(painting.simulation).state).toBe('painting');
  });

  test('switch once with a double tap, and not again for a few seconds', async () => {
    const painting = await inDropOut(2);
    const [student] = painting.room.students;
    const taps = await Promise.all([false, false, true].map((isOn) => switchNode(painting, student, isOn)));
    expect(taps).toMatchObject([{ ok: true }, { ok: true }, { code: 'too-fast' }]);
    expect(painting.room.commands()[0].filter(({ command }) => command.kind === 'crash')).toHaveLength(1);
    await painting.room.pass(SWITCH_EVERY_MS);
    expect(await switchNode(painting, student, true)).toEqual({ ok: true });
    expect(nodesDown(painting)).toBe(0);
  });

  test.each([
    ['predicts', (painting) => painting.move('predict')],
    ['cuts', (painting) => painting.command(CUT)],
  ])('are all switched on again when the teacher %s, also after a restart', async (_, goOn) => {
    const painting = await inDropOut(4);
    for (const student of painting.room.students) await switchNode(painting, student, false);
    await painting.room.pass(300);
    await painting.room.restart('kill');
    expect([painting.round.phase, nodesDown(painting)]).toEqual(['drop-out', 4]);
    await goOn(painting);
    await painting.room.pass(500);
    expect([nodesDown(painting), painting.round.needsRestart]).toEqual([0, undefined]);
    expect(await switchNode(painting, painting.room.students[0], false)).toEqual(
      refusal('can be switched only'),
    );
    // A node that the teacher crashes afterwards stays down.
    await painting.command({ kind: 'crash', node: 'n1', disk: 'kept' });
    await painting.room.pass(2000);
    expect(nodesDown(painting)).toBe(1);
  });

  test('get a new picture when theirs is full', async () => {
    const painting = await inDropOut(1);
    const { number } = painting.round.picture;
    await painting.room.until(() => painting.round.picture.number > number, 200_000);
    expect(painting.round.phase).toBe('drop-out');
    expect(await confirmedSoon(painting)).toBeGreaterThan(3);
  });
});

describe('the teacher', () => {
  test('switches bots where they are the majority, and a retry switches no second one', async () => {
    const painting = await inDropOut(4);
    const { room } = painting;
    expect(await painting.tryMove('switch-bot-on')).toEqual(refusal('No bot is left'));
    const request = { ref: newRef(), cue: { kind: 'canvas', move: 'switch-bot-off', picture: 1 } };
    for (let tries = 0; tries < 2; tries++) await room.settle(room.teacher.send('cue', request));
    expect(nodesDown(painting)).toBe(1);
    for (let bots = 1; bots < 8; bots++) await painting.move('switch-bot-off');
    expect(await painting.tryMove('switch-bot-off')).toEqual(refusal('No bot is left'));
    const { world, class: state } = painting.simulation;
    expect(world.nodes.filter((node) => world.node(node).up).map((node) => state.seats[node].by)).toEqual(
      Array(4).fill('student'),
    );
  });

  test('is refused the step during a partition, and where no majority decides', async () => {
    const cut = await PaintingClass.inPartition('etcd');
    expect(await cut.tryMove('drop-out')).toEqual(refusal('heal the network first'));
    const available = await PaintingClass.open('last-write-wins', 2);
    expect(await available.tryMove('drop-out')).toEqual(refusal('needs etcd'));
  });
});
