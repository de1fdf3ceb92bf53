import { expect, onTestFinished, test } from 'vitest';
import { startApp } from '../support/app.ts';
import {
  answerTasks,
  chooseInPair,
  cueMove,
  healAndReveal,
  paintOnBothSides,
  waitForPainting,
  waitForRound,
} from './canvas-client.ts';
import { settledFates } from './classes-0.5.0.ts';
import { CUT, Instructor, openRoom, Student, studentIn } from './client.ts';
import { fastClock } from './fast-clock.ts';

/* Programs that merge a picture, as the reference of each release describes it. None knows `pairsOnly`. */

/** Four students, of whom `a` and then `b` have painted cells 10 to 12. */
async function revealConflicts() {
  const { url } = await startApp({ clock: fastClock() });
  const room = await openRoom(url, { system: 'vector-clock', workload: 'canvas', nodes: 4, seed: 1 });
  const instructor = new Instructor(url, room);
  const students = ['Ada', 'Ben', 'Cy', 'Di'].map(() => new Student(url, room.code));
  onTestFinished(() => [instructor, ...students].forEach((client) => client.close()));
  for (const [i, student] of students.entries()) await student.join(`Student ${i}`);
  await cueMove(instructor, 'remove-bots');
  await cueMove(instructor, 'predict');
  await instructor.commandAll(CUT);
  await paintOnBothSides(instructor, students, [10, 11, 12], [10, 11, 12]);
  await healAndReveal(instructor);
  return { instructor, students, a: studentIn(students, 'A'), b: studentIn(students, 'B') };
}

test.each(['everybody', 'one painter'])(
  'a 0.5.0 program in which %s answers merges every cell',
  async (who) => {
    const { instructor, students, a, b } = await revealConflicts();
    for (const student of who === 'everybody' ? students : [a]) answerTasks(student, 'B');
    await cueMove(instructor, 'merge');
    expect(await settledFates(b)).toEqual({ 10: 'kept', 11: 'kept', 12: 'kept' });
  },
);

test('a 0.6.0 program’s pair conflicts again, and the rule that the class votes for decides every cell', async () => {
  const { instructor, a, b } = await revealConflicts();
  await cueMove(instructor, 'merge');
  await Promise.all([chooseInPair(a, 'A'), chooseInPair(b, 'B')]);
  const { cellMerge, merge } = await waitForPainting(
    a,
    ({ cellMerge }) => cellMerge.pair.stage === 'conflict',
  );
  expect([cellMerge.pair.agreement, merge]).toEqual(['all-mine', null]);
  await cueMove(instructor, 'vote-rule');
  await a.waitFor('question', ({ question }) => question?.choices.length === 3);
  await a.vote(1);
  await cueMove(instructor, 'auto-merge');
  expect(await settledFates(b)).toEqual({ 10: 'kept', 11: 'kept', 12: 'kept' });
  const round = await waitForRound(instructor, ({ cellMerge }) => cellMerge.boards[0].cellsLeft === 0);
  expect(round.cellMerge.boards[0].costs).toMatchObject([{ lost: 3 }, { kept: 3 }]);
});
