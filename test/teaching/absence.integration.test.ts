import { expect, test } from 'vitest';
import { gradebookOf } from '#server/classrooms/views/marks/gradebook.ts';
import { gradeFor } from '#shared/teaching/questions/question-results.ts';
import { EXAMPLE, write } from './example.ts';
import { newRef, VirtualClass, type Screen } from './virtual-class.ts';

const HOUR = 3600_000;
const LESSON = '01-who-may-write';

const takenNodes = ({ classroom }: VirtualClass): number =>
  classroom.act.clusters
    .flatMap(({ sequencer }) => Object.values(sequencer.simulation.class.seats))
    .filter(({ by }) => by === 'student').length;

const placeOf = (room: VirtualClass, { person }: Screen) => room.classroom.stored.roster.placeOf(person);

test('next week, only those who come take seats and are counted, and everyone keeps their marks', async () => {
  const room = await VirtualClass.open(LESSON, 12);
  const [ana, ben, cleo] = room.students;
  expect(room.classroom.act.clusters.length).toBeGreaterThan(1);
  await room.playTo('predict', 'question');
  await room.vote(cleo, 0);
  await room.playTo('apply');
  const marks = gradebookOf(room.classroom.stored);
  expect(marks.students[2].marks[0]).not.toBeNull();
  const place = placeOf(room, ben);

  await room.later(7 * 24);
  expect(takenNodes(room)).toBe(0);
  await room.comeBack(ben);
  await room.comeBack(ana);
  expect(placeOf(room, ben)).toEqual(place);

  await room.give(LESSON);
  expect([room.classroom.act.clusters.length, takenNodes(room)]).toEqual([1, 2]);
  await room.playTo('predict', 'question');
  await room.vote(ana, 0);
  await room.pass(500);
  expect(room.wall.question.answered).toEqual({ count: 1, of: 2 });

  await room.comeBack(cleo);
  expect(await room.vote(cleo, 0)).toEqual({ ok: true });
  await room.pass(500);
  expect(room.wall.question.answered).toEqual({ count: 2, of: 3 });
  const { questions, students } = gradebookOf(room.classroom.stored);
  expect(questions).toEqual(marks.questions);
  expect(students.map((row) => row.marks)).toEqual(marks.students.map((row) => row.marks));
  expect(room.errors).toEqual([]);
});

test('the students of an ended cluster keep their marks through a restart, and move to another cluster', async () => {
  const room = await VirtualClass.open(LESSON, 12);
  const [ended] = room.classroom.act.clusters;
  const stranded = room.students.filter((student) => placeOf(room, student).cluster === ended.id);
  await room.playTo('predict', 'question');
  for (const student of room.students) await room.vote(student, 0);
  await room.playTo('apply');
  const marks = gradebookOf(room.classroom.stored);
  const end = room.teacher.send('command', { ref: newRef(), command: { kind: 'end' } });
  expect(await room.settle(end)).toMatchObject({ ok: true });

  await room.later(0);
  const { act, stored } = room.classroom;
  expect(act.find(ended.id)).toBeNull();
  expect(stored.roster.size).toBe(12 - stranded.length);
  expect(gradebookOf(stored)).toEqual(marks);
  for (const student of stranded) await room.comeBack(student);
  expect(room.students.filter(({ person }) => act.seatOf(person) !== null)).toHaveLength(12);
  expect(gradebookOf(stored)).toEqual(marks);
  expect(room.errors).toEqual([]);
});

test('a student who has moved keeps the grade of the cluster in which they answered', () => {
  const grades = { ended: { right: 0, by: null }, other: { right: 1, by: null } };
  expect(gradeFor({ grades } as never, ['earlier act', 'ended', 'other'])).toBe(grades.ended);
});

test('a phone that sleeps through a lecture keeps its seat, until the class has gone on for hours without it', async () => {
  const room = await VirtualClass.open({ form: { system: 'single-copy', nodes: 3 } }, 2);
  await room.later(2);
  expect(takenNodes(room)).toBe(2);
  await room.comeBack(room.students[0]);
  room.students[0].disconnect();
  room.teacher.disconnect();
  room.wall.disconnect();
  await room.pass(61_000);
  room.hoursLater += 2;
  await room.pass(HOUR / 10);
  expect(room.students.map((student) => placeOf(room, student) !== null)).toEqual([true, false]);
  expect(takenNodes(room)).toBe(1);
});

test('a returning student gets in although the class is full and locked, once for two connections', async () => {
  const room = await VirtualClass.open({ form: { system: 'single-copy', nodes: 2 } }, 1);
  const [ana] = room.students;
  await room.later(24);
  await room.join();
  await room.join();
  await room.settle(
    room.teacher.send('command', { ref: 'lock-the-class', command: { kind: 'lock', locked: true } }),
  );
  const twice = Promise.all([
    room.classroom.studentSessions.ensureSeat(ana.person),
    room.classroom.studentSessions.ensureSeat(ana.person),
  ]);
  expect(await room.settle(twice)).toEqual([true, true]);
  expect(room.classroom.stored.roster.size).toBe(3);
  expect(room.classroom.stored.roster.placesOf(ana.person)).toHaveLength(1);
  expect(room.classroom.act.seatOf(ana.person)).not.toBeNull();
});

test('a crash while a student is being seated again does not cost them their place in the class', async () => {
  const room = await VirtualClass.open({ form: { system: 'single-copy', nodes: 2 } }, 1);
  const [ana] = room.students;
  const place = placeOf(room, ana);
  await room.later(24);
  // The classroom file has the seat, and the recording does not.
  await room.settle(room.classroom.stored.roster.seatAgain(ana.person, place, room.clock.wall()));
  await room.restart('kill');
  await room.pass(500);
  await room.comeBack(ana);
  expect([placeOf(room, ana), takenNodes(room)]).toEqual([place, 1]);
});

/** Who has a mark for the class's only graded question. */
const markedIn = (room: VirtualClass): string[] =>
  gradebookOf(room.classroom.stored).students.flatMap(({ name, marks }) => (marks[0] === null ? [] : name));

test('a goal in a lesson that is resumed next week marks only those who have come back, however late', async () => {
  const { choices: _, expected: __, ...unasked } = EXAMPLE;
  const lesson = { ...unasked, goal: { mishap: 'stale read' }, words: { ...EXAMPLE.words, choices: [] } };
  const room = await VirtualClass.open(lesson, 3);
  const [ana, ben, cleo] = room.students;
  await room.later(7 * 24);
  await room.comeBack(ana);
  await room.playTo('result');
  expect(markedIn(room)).toEqual(['Student 1']);
  await room.comeBack(ben);
  expect(markedIn(room)).toEqual(['Student 1', 'Student 2']);

  await room.later(7 * 24);
  for (const student of [ben, cleo]) await room.comeBack(student);
  expect(markedIn(room)).toEqual(['Student 1', 'Student 2']);
});

test('the teacher’s own goal does not mark a student who returns a week after it was reached', async () => {
  const room = await VirtualClass.open({ form: { system: 'single-copy', nodes: 3 } }, 2);
  const [ana, ben] = room.students;
  await room.later(7 * 24);
  await room.comeBack(ana);
  const goal = { ops: { kind: 'write' } };
  expect(await room.cue({ kind: 'ask', question: { text: 'Write!', goal } })).toEqual({ ok: true });
  await room.settle(ana.send('operate', { ref: newRef(), request: write('green') }));
  await room.until(() => room.wall.question.is === 'graded');
  await room.later(7 * 24);
  for (const student of [ana, ben]) await room.comeBack(student);
  expect(markedIn(room)).toEqual(['Student 1']);
  expect([ana, ben].map((student) => room.pastQuestions(student)[0].right)).toEqual([[1], [0]]);
});
