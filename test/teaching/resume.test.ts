import { beforeAll, expect, test, vi } from 'vitest';
import { parseClassroomFile } from '#server/classrooms/state/file-format.ts';
import { EXAMPLE, STAGED, write } from './example.ts';
import { INTERRUPTIONS, playInterrupted } from './interruptions.ts';
import { newRef, VirtualClass } from './virtual-class.ts';

let quiet;
beforeAll(async () => {
  quiet = await playInterrupted(STAGED, 4, async () => undefined);
});

test.each(Object.entries(INTERRUPTIONS))(
  '%s after every step: the run and the grades are those of a quiet class',
  async (_, interrupt) => {
    expect(quiet.grades.map(({ isRight }) => isRight)).toEqual([false, true, false, true]);
    expect(await playInterrupted(STAGED, 4, interrupt)).toEqual(quiet);
  },
);

test('a card is still the student’s after a restart', async () => {
  const room = await VirtualClass.open(STAGED, 1);
  const [student] = room.students;
  student.obeys = false;
  await room.press('next');
  await room.until(() => student.activity.card !== null);
  const { card } = student.activity;
  await room.restart('stop');
  await room.pass(1000);
  expect([student.activity.card, room.commands()]).toEqual([card, [[]]]);
});

test('the results of an act are recomputed if a crash comes just after the next one has begun', async () => {
  const room = await VirtualClass.open({ form: { system: 'last-write-wins', nodes: 3 } }, 1);
  await room.students[0].send('operate', { ref: newRef(), request: write('red') });
  await room.pass(500);
  const writes = vi.spyOn(room.medium.sides, 'set');
  await room.give(EXAMPLE);
  // The crash comes right after the write that began the act.
  const [id, begun] = writes.mock.calls.find(([, text]) => parseClassroomFile(text, '').acts.length === 2);
  expect(JSON.parse(begun).acts[0].results).toBeUndefined();
  room.medium.sides.set(id, begun);
  await room.restart('kill');
  await room.pass(300);
  expect(room.wall.latest['classroom'].past).toMatchObject([
    [{ system: 'last-write-wins', writes: { ok: 1 } }],
  ]);
});

test('so are those of the last act, if it comes just after the class has ended', async () => {
  const room = await VirtualClass.open({ form: { system: 'last-write-wins', nodes: 3 } });
  const { id } = room.classroom;
  await room.teacher.send('everywhere', { ref: newRef(), command: { kind: 'end' } });
  expect(parseClassroomFile(room.medium.sides.get(id), id).acts[0].results).toBeNull();
  await room.restart('kill');
  expect(JSON.parse(room.medium.sides.get(id)).acts[0].results).toHaveLength(1);
});
