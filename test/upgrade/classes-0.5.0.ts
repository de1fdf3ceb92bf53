import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import {
  compare,
  cueMove,
  FAST,
  healAndReveal,
  mergeCell,
  paint,
  paintOnBothSides,
  startRound,
  waitForPainting,
  waitForRound,
} from './canvas-client.ts';
import { CUT, get, Student, studentIn, type Instructor } from './client.ts';
import { fixturesOf, readJson } from './fixtures.ts';
import { marksIn, resumeClass, type Serve } from './resume-class.ts';

const FIXTURES = fixturesOf('0.5.0');
/** Within an hour after the fixtures were written. */
const SAME_DAY = Date.parse('2026-12-29T05:00Z');
/** Every student has become absent, and the class has not expired. */
export const NEXT_WEEK = Date.parse('2027-01-05T05:00Z');

const POLL = { timeout: 120_000 };

export const MARKS_AFTER_THREE_ROUNDS = ['RWW', 'WRW', 'WWR', 'WWW', 'WRW', 'WWR', '---'];

/** Also checks that the round, and what became of each student's strokes, are as everybody saw them last. */
export async function resumeCanvas(fixture: string, serve: Serve, date: number) {
  const resumed = await resumeClass(fixture, serve, date);
  const { saved, instructor, students } = resumed;
  const { canvas } = saved.instructor;
  // Results are replayed first, and the views count the students who are back a moment later.
  await expect.poll(() => waitForRound(instructor), POLL).toMatchObject(canvas);
  for (const [i, student] of students.entries()) {
    // Cells to merge are handed out again after a restart.
    const { merge: _merge, ...painting } = saved.students[i].painting;
    await expect.poll(() => waitForPainting(student), POLL).toMatchObject(painting);
  }
  return resumed;
}

export async function waitForGrade(instructor: Instructor) {
  return (await instructor.waitFor('question', ({ question }) => question?.is === 'graded')).question;
}

/** The fate of each of a student's strokes by cell, once none of them is in conflict. */
export async function settledFates(student: Student) {
  const { results } = await waitForPainting(student, ({ results }) =>
    results?.every(({ fate, versions }) => fate !== 'conflicting' && versions.length === 1),
  );
  return Object.fromEntries(results.map(({ cell, fate }) => [cell, fate]));
}

export async function endClass(instructor: Instructor) {
  await instructor.commandAll({ kind: 'end' });
  return instructor.waitFor('ending');
}

/** Resumes the class that has merged one of four cells, merges the others, and compares the systems. */
export async function finishCellMerges(fixture: string, serve: Serve, date: number): Promise<void> {
  const { saved, instructor, students, gradebook } = await resumeCanvas(fixture, serve, date);
  const [painterOfA, painterOfB] = [studentIn(students, 'A'), studentIn(students, 'B')];
  await instructor.commandAll(FAST);
  const cell = await mergeCell(painterOfA, 'B');

  // The rival never answers, so that choice stands. The rule gives the last two cells to whoever painted first.
  await cueMove(instructor, 'auto-merge');
  const lostByA = { [saved.mergedCell]: 'lost', [cell]: 'lost' };
  const keptByB = { [saved.mergedCell]: 'kept', [cell]: 'kept' };
  expect(cell).not.toBe(saved.mergedCell);
  expect(await settledFates(painterOfA)).toEqual({
    1: 'kept',
    2: 'kept',
    3: 'kept',
    4: 'kept',
    10: 'kept',
    ...lostByA,
  });
  expect(await settledFates(painterOfB)).toEqual({
    1: 'lost',
    2: 'lost',
    3: 'lost',
    4: 'lost',
    20: 'kept',
    ...keptByB,
  });

  const comparison = await compare(instructor);
  expect(comparison).toMatchObject({
    strokes: 10,
    runs: [
      { system: 'etcd', costs: { promisedTwice: 0, lost: 0, conflicts: 0 } },
      { system: 'last-write-wins', costs: { errors: 0, promisedTwice: 4, lost: 4, conflicts: 0 } },
      { system: 'vector-clock', costs: { errors: 0, promisedTwice: 4, lost: 0, conflicts: 4 } },
    ],
  });
  expect(comparison.runs[0].costs.errors).toBeGreaterThan(0);
  expect((await endClass(instructor)).comparison).toMatchObject({ strokes: 10 });
  expect(marksIn(await gradebook())).toEqual(MARKS_AFTER_THREE_ROUNDS);
}

/** Tests that the classes which version 0.5.0 left in a store open whole and can be finished. */
export function testClassesOf050(store: 'folder' | 'redis', serve: Serve): void {
  const fixture = (name: string) => path.join(FIXTURES, store, name);
  const resume = (name: string) => resumeCanvas(fixture(name), serve, SAME_DAY);

  test('a class stopped at an open prediction keeps its votes, and is graded by the round', async () => {
    const { instructor, students, questions, gradebook } = await resume('canvas-prediction');
    await students[6].vote(1);
    await instructor.commandAll(FAST);
    await instructor.commandAll(CUT);
    await paintOnBothSides(instructor, students, [1, 2], [1, 2]);
    await healAndReveal(instructor);
    expect(await waitForGrade(instructor)).toMatchObject({ counts: [[0, 3, 1, 1]], right: [0, 1, 0, 0] });
    expect(await questions()).toHaveLength(1);
    expect(marksIn(await gradebook())).toEqual(['R', 'W', 'W', 'R', '-', '-', 'R']);
  });

  test('a class killed during a partition keeps its strokes and budgets, and goes on to the next round', async () => {
    const { saved, instructor, students, gradebook } = await resume('canvas-partition');
    const [painterOfA, painterOfB] = [studentIn(students, 'A'), studentIn(students, 'B')];
    const overBudget = { picture: saved.instructor.canvas.picture.number, cell: 11 };
    expect(await painterOfA.socket.emitWithAck('paint', overBudget)).toMatchObject({
      ok: false,
      code: 'refused',
    });
    // The first stroke is a retry of one from before the upgrade.
    await paint(painterOfB, [2, 3, 20, 21]);
    await instructor.commandAll(FAST);
    await instructor.letTimePass(2000);
    await healAndReveal(instructor);

    expect(await waitForGrade(instructor)).toMatchObject({ counts: [[1, 1, 2, 2]], right: [0, 0, 1, 0] });
    expect(await settledFates(painterOfA)).toEqual({
      1: 'lost',
      2: 'lost',
      3: 'lost',
      4: 'kept',
      10: 'kept',
    });
    expect(await settledFates(painterOfB)).toEqual({
      1: 'kept',
      2: 'kept',
      3: 'kept',
      20: 'kept',
      21: 'kept',
    });
    expect(marksIn(await gradebook())).toEqual(['RW', 'WR', 'WW', 'WW', 'WR', 'WW', '--']);

    await startRound(instructor, 'vector-clock');
    expect((await waitForRound(instructor)).picture.number).toBe(overBudget.picture + 1);
  });

  test('a class killed in mid-merge keeps its merged cell, merges the others and compares the systems', () =>
    finishCellMerges(fixture('canvas-merge'), serve, SAME_DAY));

  test('a class killed at the comparison keeps it, and ends with it', async () => {
    const { saved, instructor, gradebook } = await resume('canvas-compared');
    expect(saved.instructor.canvas.comparison.runs).toHaveLength(3);
    expect((await endClass(instructor)).comparison).toMatchObject(saved.instructor.canvas.comparison);
    expect(marksIn(await gradebook())).toEqual(MARKS_AFTER_THREE_ROUNDS);
  });

  test('a class that has ended keeps its comparison, questions and marks', async () => {
    const saved = readJson(fixture('canvas-ended'), 'class.json');
    const url = await serve(fixture('canvas-ended'), NEXT_WEEK);
    const read = async (route: string) =>
      (await get(`${url}/api/classrooms/${saved.code}/${route}`, saved.secret)).json();
    expect(saved.ending.comparison.runs).toHaveLength(3);
    expect(await read('ending')).toMatchObject(saved.ending);
    expect((await read('questions')).questions).toMatchObject(saved.questions);
    const gradebook = await read('gradebook');
    expect(gradebook).toMatchObject(saved.gradebook);
    expect(marksIn(gradebook)).toEqual(MARKS_AFTER_THREE_ROUNDS);
  });

  test('a student who left keeps her mark, and gets it back under her student ID', async () => {
    const { url, saved, instructor, gradebook } = await resume('kept-marks');
    const records = await get(`${url}/api/classrooms/${saved.code}/students`, saved.secret);
    expect(await records.json()).toMatchObject(saved.records);
    expect(saved.records.students.at(-1)).toMatchObject({ name: 'Barbara', answers: 1, hasLeft: true });

    const returned = new Student(url, saved.code);
    onTestFinished(() => returned.close());
    await returned.join('Barbara', { studentId: 'B-42' });
    await startRound(instructor, 'last-write-wins');
    await endClass(instructor);
    const rows = (await gradebook()).students.filter(({ studentId }) => studentId === 'B-42');
    expect(marksIn({ students: rows })).toEqual(['R']);
  });
}
