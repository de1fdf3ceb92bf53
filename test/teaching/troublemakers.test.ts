import { expect, test } from 'vitest';
import { gradebookOf } from '#server/classrooms/views/marks/gradebook.ts';
import { STAGED } from './example.ts';
import { newRef, Screen, VirtualClass } from './virtual-class.ts';

const manage = (room: VirtualClass, action: object) => room.settle(room.teacher.send('people', action));
const namesIn = ({ classroom: { stored } }: VirtualClass) =>
  stored.roster.present.map((person) => stored.roster.nameOf(person));

test('a name that the teacher set outlasts a restart and a new phone, until the teacher hands it back', async () => {
  const room = await VirtualClass.open({ form: { system: 'single-copy', nodes: 1 } });
  const rename = (student: Screen) => room.settle(student.send('rename', { name: 'Rude again' }));
  const phone = await room.join('Rude', '7');
  await manage(room, { kind: 'rename', node: 'n1', name: 'Sam' });
  await room.restart('kill');
  expect(await rename(phone)).toMatchObject({ ok: false, reason: 'fixed-name' });
  phone.disconnect();
  const laptop = await room.join('Rude', '7', true);
  expect([await rename(laptop), namesIn(room)]).toMatchObject([{ reason: 'fixed-name' }, ['Sam']]);
  await manage(room, { kind: 'rename', node: 'n1', name: 'Sam', isFixed: false });
  expect(await rename(laptop)).toEqual({ ok: true, name: 'Rude again' });
});

test('one request removes the offline students of every cluster, who keep their marks and can come back', async () => {
  const room = await VirtualClass.open(STAGED, 2);
  const [awake, asleep] = room.students;
  await room.playTo('predict');
  for (const student of [awake, asleep]) await room.vote(student, 1);
  asleep.disconnect();
  for (let i = 0; i < 8; i++) {
    const madeUp = new Screen('student').connect(room.classroom);
    await room.settle(madeUp.send('join', { ref: newRef(), name: `Nobody ${i}` }));
    if (i % 2 === 0) await madeUp.send('confirm', {});
    madeUp.disconnect();
  }
  expect(room.classroom.act.clusters.length).toBeGreaterThan(1);

  const presses = [0, 1].map(() => room.teacher.send('people', { kind: 'remove-offline' }));
  expect(await room.settle(Promise.all(presses))).toEqual([{ ok: true }, { ok: true }]);
  await room.pass(300);
  // The answer of the student who was removed still counts.
  expect([namesIn(room), room.wall.question.answered]).toEqual([['Student 1'], { count: 2, of: 2 }]);

  await room.playTo('result');
  const marks = gradebookOf(room.classroom.stored).students.map(({ marks: [mark] }) => mark?.final);
  expect(marks.slice(0, 2)).toEqual([true, true]);
  await room.settle(
    room.teacher.send('everywhere', { ref: newRef(), command: { kind: 'lock', locked: true } }),
  );
  await room.comeBack(asleep);
  expect([namesIn(room), room.errors]).toEqual([['Student 1', 'Student 2'], []]);
});
