import path from 'node:path';
import { expect, test } from 'vitest';
import type { Instructor } from './client.ts';
import { fixturesOf, readJson } from './fixtures.ts';
import { resumeClass, type Serve } from './resume-class.ts';

const FIXTURES = fixturesOf('0.3.2');
/** Within an hour after the fixtures were written. */
const SAME_DAY = Date.parse('2026-12-26T12:00Z');
/** Every student has become absent, and the class has not expired. */
export const NEXT_WEEK = Date.parse('2027-01-02T12:00Z');

const wordsOf = (lesson: string) => readJson(FIXTURES, 'lessons', `${lesson}.json`).words;

/** Plays to the last slide, and checks that the lesson ends as the release wrote it, whatever the built-in one says now. */
async function finishLesson(instructor: Instructor, lesson: string, rightChoice: number, counts: number[]) {
  const { headline, explains, apply } = wordsOf(lesson);
  const result = await instructor.advanceTo('result');
  expect(result).toMatchObject({ headline, explanation: explains, rightChoice, votes: [{ counts }] });
  expect((await instructor.advanceTo('question')).question.text).toBe(apply.question);
  await instructor.advanceTo('summary');
  await instructor.waitFor('slide', ({ notes }) => notes.next.does === 'end');
}

/** Resumes the class that has one graded lesson and is voting in its second, and finishes that. */
export async function finishSecondLesson(fixture: string, serve: Serve, date: number): Promise<void> {
  const { instructor, students, gradebook } = await resumeClass(fixture, serve, date);
  for (const student of students.slice(4)) await student.vote(3);
  await instructor.commandAll({ kind: 'pace', perMille: 10_000 });
  await finishLesson(instructor, '05-both-said-yes', 3, [1, 1, 0, 5]);

  const marks = (await gradebook()).students.map(({ name, marks: [first, second] }) => [
    name,
    first?.final ?? null,
    second.final,
  ]);
  expect(marks).toEqual([
    ['Ada', true, true],
    ['Grace', false, false],
    ['Zoë', true, false],
    ['Radia', false, true],
    ['Frances', true, true],
    ['Hedy', true, true],
    ['Lynn', null, true],
  ]);
}

/** Tests that the classes which version 0.3.2 left in a store open whole and can be finished. */
export function testClassesOf032(store: 'folder' | 'redis', serve: Serve): void {
  const boxOffice = path.join(FIXTURES, store, 'box-office');

  test('a Box office round killed at an open decision keeps its moves, and the lesson is finished', async () => {
    const { saved, instructor, students } = await resumeClass(boxOffice, serve, SAME_DAY);
    const { turn } = await students[0].waitFor('turn', ({ turn }) => turn.open);
    expect(turn.open).toMatchObject(saved.students[0].decision);
    expect(await instructor.waitFor('deciding')).toMatchObject({
      seconds: null,
      waitingFor: [{ name: 'Ada', node: 'n1' }],
    });

    // Everybody sold before the upgrade and refuses after it, so a move shows when it was made.
    await instructor.commandAll({ kind: 'pace', perMille: 10_000 });
    for (const student of students) {
      student.chooseOption = ({ kind }) => (kind === 'merge' ? 'mine' : 'refuse');
    }
    await students[0].decide();
    const debrief = await instructor.advanceTo('debrief');
    expect(debrief.caption).toBe(wordsOf('31-box-office').slides['debrief-2'].caption);
    const secondRounds = students.map(async (student) => {
      const { rounds } = await student.waitFor('moves', ({ rounds }) => rounds.length === 2);
      return rounds[1].moves.map(({ option, by }) => (by === 'student' ? option : by)).join(' ');
    });
    expect(await Promise.all(secondRounds)).toEqual([
      'sell sell refuse refuse',
      ...Array(4).fill('sell sell sell refuse'),
      ...Array(2).fill('sell sell sell sell'),
    ]);

    await finishLesson(instructor, '31-box-office', 3, [2, 1, 1, 3]);
  });

  // The open decision is not compared: a bot plays an absent student's node until they return.
  test('a week later, the Box office class gets its seats and moves back, and finishes the lesson', async () => {
    const { instructor, students } = await resumeClass(boxOffice, serve, NEXT_WEEK);
    await instructor.commandAll({ kind: 'pace', perMille: 10_000 });
    for (const student of students) {
      student.chooseOption = ({ kind }) => (kind === 'merge' ? 'mine' : 'refuse');
      await student.decide();
    }
    const debrief = await instructor.advanceTo('debrief');
    expect(debrief.caption).toBe(wordsOf('31-box-office').slides['debrief-2'].caption);
    await finishLesson(instructor, '31-box-office', 3, [2, 1, 1, 3]);
  });

  test.each([
    ['the same day', SAME_DAY],
    ['a week later', NEXT_WEEK],
  ])('a class stopped in mid-vote of its second lesson keeps its marks, and finishes %s', (_, date) =>
    finishSecondLesson(path.join(FIXTURES, store, 'second-lesson'), serve, date),
  );
}
