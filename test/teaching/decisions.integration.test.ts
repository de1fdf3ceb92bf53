import { describe, expect, test } from 'vitest';
import { newRef, VirtualClass, type Screen } from './virtual-class.ts';

const FORM = { system: 'box-office', workload: 'seats', nodes: 3, knobs: { byHand: true } };

async function freePlay(students = 2) {
  const room = await VirtualClass.open({ form: FORM }, students);
  for (const student of room.students) student.obeys = false;
  let seats = 0;
  /** A customer comes to a student's node, and the card appears. */
  const customer = async (student: Screen) => {
    const request = { kind: 'reserve', key: `seat${++seats}`, value: 'Ada' } as const;
    const { node } = room.classroom.stored.roster.placeOf(student.person);
    await room.settle(room.classroom.act.first.cluster.operate(node, newRef(), request));
    await room.pass(1000);
  };
  const moves = () =>
    room.classroom.act.first.cluster.sequencer.simulation.world.moves.map(
      ({ option, by }) => `${option} by ${by}`,
    );
  return { room, student: room.students[0], customer, moves };
}

describe('time waits for a decision', () => {
  test('until the student has made it, and the card has only what the node knows', async () => {
    const { room, student, customer, moves } = await freePlay();
    await customer(student);
    const { now } = room.classroom.act.first.cluster.sequencer.simulation;
    await room.pass(10_000);
    expect(room.classroom.act.first.cluster.sequencer.simulation.now).toBe(now);
    expect(Object.keys(student.turn.open).toSorted()).toEqual(['facts', 'id', 'kind', 'leftMs', 'options']);
    expect(room.students[1].turn).toMatchObject({ open: null, isWaiting: true });
    expect(room.teacher.latest['deciding'].waitingFor).toMatchObject([{ name: 'Student 1' }]);

    expect(await room.settle(student.decide('refuse'))).toEqual({ ok: true });
    expect(student.turn.open).toBeNull();
    await room.pass(200);
    expect(moves()).toEqual(['refuse by hand']);
  });

  test('for 15 s, not counting a pause; then the rule decides', async () => {
    const { room, student, customer, moves } = await freePlay();
    const hold = (held) =>
      room.settle(room.teacher.send('command', { ref: newRef(), command: { kind: 'hold', held } }));
    await customer(student);
    await hold(true);
    await room.pass(20_000);
    await hold(false);
    await room.pass(14_000);
    expect(moves()).toEqual([]);
    await room.pass(1200);
    expect(moves()).toEqual(['sell by rule']);
  });

  test('not for a student who has gone', async () => {
    const { room, student, customer, moves } = await freePlay();
    await customer(student);
    student.disconnect();
    await room.pass(5500);
    expect(moves()).toEqual(['sell by rule']);
  });

  test('not after two misses in a row, until the student taps', async () => {
    const { room, student, customer, moves } = await freePlay();
    const miss = async () => {
      await customer(student);
      await room.pass(15_500);
    };
    await miss();
    await customer(student);
    await room.settle(student.decide('refuse'));
    await miss();
    expect(student.turn.isSittingOut).toBe(false);
    await miss();
    expect(student.turn.isSittingOut).toBe(true);
    expect(room.teacher.latest['deciding'].sittingOut).toMatchObject([{ name: 'Student 1' }]);
    await customer(student);
    expect(moves()).toHaveLength(5);

    await student.send('rejoin', {});
    await customer(student);
    expect(student.turn).toMatchObject({ isSittingOut: false, open: { kind: 'serve' } });
  });

  test('again for a student who sends a request while sitting out', async () => {
    const { room, student, customer } = await freePlay();
    for (let i = 0; i < 2; i++) {
      await customer(student);
      await room.pass(15_500);
    }
    expect(student.turn.isSittingOut).toBe(true);
    await room.settle(student.send('operate', { ref: newRef(), request: { kind: 'read', key: '1A' } }));
    expect(student.turn.isSittingOut).toBe(false);
  });

  test('four times as long for one student, even after a restart', async () => {
    const { room, student, customer, moves } = await freePlay();
    const give = (isGiven) => room.cue({ kind: 'extra-time', person: student.person, isGiven });
    await give(true);
    await room.restart('kill');
    await customer(student);
    expect(room.students.map(({ turn }) => turn.limitMs)).toEqual([60_000, 15_000]);
    await room.pass(55_000);
    expect(moves()).toEqual([]);
    await give(false);
    await room.pass(300);
    expect(moves()).toEqual(['sell by rule']);
  });

  test.each(['kill', 'stop'] as const)(
    'across a %s of the server, and without a limit if the teacher says so',
    async (how) => {
      const { room, student, customer, moves } = await freePlay();
      await room.cue({ kind: 'decision-limit', seconds: null });
      await customer(student);
      const { id } = student.turn.open;
      await room.restart(how);
      await room.pass(20_000);
      expect(student.turn.open).toMatchObject({ id, leftMs: null });
      expect(moves()).toEqual([]);
      await room.cue({ kind: 'skip-decisions' });
      await room.pass(200);
      expect(moves()).toEqual(['sell by rule']);
    },
  );
});

test('late, repeated and unknown choices are refused, and a retry counts once', async () => {
  const { room, student, customer, moves } = await freePlay();
  await customer(student);
  const { id } = student.turn.open;
  const refused = { ok: false, code: 'refused' };
  expect(await room.settle(student.decide('haggle'))).toMatchObject(refused);
  expect(await room.settle(room.students[1].decide('sell', id))).toMatchObject(refused);
  const choice = { ref: newRef(), decision: id, option: 'refuse' };
  const answers = Promise.all([
    student.send('decide', choice),
    student.send('decide', choice),
    student.decide('sell', id),
  ]);
  expect(await room.settle(answers)).toMatchObject([{ ok: true }, { ok: true }, refused]);
  await room.pass(200);
  expect(await room.settle(student.decide('sell', id))).toMatchObject(refused);
  expect(moves()).toEqual(['refuse by hand']);
});

test('a class without decisions by hand hears nothing of them', async () => {
  const room = await VirtualClass.open({ form: { ...FORM, knobs: {} } }, 1);
  expect([room.students[0].latest['turn'], room.teacher.latest['deciding']]).toEqual([undefined, undefined]);
});
