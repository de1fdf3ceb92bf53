import { expect, test, vi } from 'vitest';
import { sweepSize } from '../support/sweep.ts';
import { EXAMPLE } from './example.ts';
import { newRef, Screen, VirtualClass } from './virtual-class.ts';

const STUDENTS = sweepSize(1000, 300);

test(`${STUDENTS} students who join at once each get a node, vote, and are graded after a crash`, async () => {
  const room = await VirtualClass.open(EXAMPLE);
  const writes = vi.spyOn(room.medium.sides, 'set');
  const students = Array.from({ length: STUDENTS }, () => new Screen('student').connect(room.classroom));
  const joins = students.map((student, i) => student.send('join', { ref: newRef(), name: `Student ${i}` }));
  expect((await room.settle(Promise.all(joins))).filter(({ ok }) => !ok)).toEqual([]);
  await room.settle(Promise.all(students.map((student) => student.send('confirm', {}))));
  room.students.push(...students);
  for (const student of students) student.obeys = true;

  const { stored } = room.classroom;
  const { clusters } = room.classroom.act;
  const places = new Set(students.map(({ person }) => JSON.stringify(stored.roster.placeOf(person))));
  expect([clusters.length, places.size]).toEqual([Math.ceil(STUDENTS / clusters[0].size), STUDENTS]);
  // Not one write for each cluster or student.
  expect(writes.mock.calls.length).toBeLessThan(20);

  // Nobody reports this change to the students who came first: it arrives when their cluster has its turn.
  await room.pass(3000);
  expect(new Set(students.map(({ latest }) => latest['part'].clusters))).toEqual(new Set([clusters.length]));

  await room.playTo('predict');
  const votes = students.map((student, i) =>
    student.send('answer', { question: student.question.number, choice: i % 2 }),
  );
  await room.settle(Promise.all(votes));
  await room.restart('kill');
  await room.playTo('result');
  const marks = students.map(({ activity }) => activity.result.isRight);
  expect([true, false].map((mark) => marks.filter((one) => one === mark).length)).toEqual([
    STUDENTS / 2,
    STUDENTS / 2,
  ]);
  expect(room.errors).toEqual([]);
}, 300_000);
