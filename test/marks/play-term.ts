import { expect } from 'vitest';
import { marksOf } from '#server/classrooms/views/marks/table-view.ts';
import { ORIGINAL, REPEATS, RETITLED, REWRITTEN } from './lessons.ts';
import { LESSON_EXITS, OWN_KINDS, POLL_EXITS, Term } from './term.ts';
import { expectTable } from './views.ts';

/** Four hours behind UTC during the term. */
export const TIME_ZONE = 'America/New_York';

/** Every term has each way of leaving a question, with a kind of question and at a time that depend on the seed. */
export async function playTerm(seed: number): Promise<Term> {
  const term = await Term.open(seed, TIME_ZONE);
  const { draws, diary, room } = term;
  const pollExits = draws.shuffled([...POLL_EXITS, 'shown']);
  const kinds = draws.shuffled([...OWN_KINDS, 'own', 'case']);
  const lessonExits = draws.shuffled(LESSON_EXITS);

  async function askOwnQuestion(): Promise<void> {
    await term.ask(kinds.pop());
    await term.leavePoll(pollExits.pop());
  }
  const abandonLesson = () => term.abandonLesson(draws.pick([ORIGINAL, REWRITTEN]), lessonExits.pop());
  async function correct(): Promise<void> {
    for (let i = 0; i < 8; i++) {
      await term.correct();
      expectTable(marksOf(room.classroom.stored), diary, null);
    }
  }

  await term.meet('2026-09-07T10:00-04:00');
  await term.beginLesson(ORIGINAL);
  await term.latecomer();
  await term.vote();
  await term.finishLesson(ORIGINAL);
  await askOwnQuestion();
  await term.ask('number');
  await term.leavePoll('shown');
  await term.solveExercise();
  await term.rename();
  await abandonLesson();
  await correct();
  await term.setGoal();
  await term.tryGoal({ leavesFirst: true });

  // The goal is continued a week later, and so is a vote.
  await term.meet('2026-09-14T10:00-04:00');
  await term.tryGoal();
  await term.gradeGoal(() => term.latecomer().then(() => term.replacePhone()));
  await term.abandonRound();
  await askOwnQuestion();
  await askOwnQuestion();
  await term.beginLesson(REWRITTEN);
  await correct();

  // This meeting goes on past midnight.
  await term.meet('2026-09-21T23:55-04:00');
  await term.vote();
  await term.restart('kill');
  term.wait(12);
  await term.latecomer();
  await term.finishLesson(REWRITTEN);
  await correct();
  await askOwnQuestion();
  await abandonLesson();
  await term.teach(draws.pick(REPEATS));
  await term.rename();
  await askOwnQuestion();

  // A long one, and another on the same day.
  await term.meet('2026-09-28T08:00-04:00');
  await term.teach(draws.pick([...REPEATS, REWRITTEN]));
  await correct();
  term.wait(170);
  await term.setGoal();
  await term.replacePhone();
  await term.restart('kill');
  await term.tryGoal();
  term.wait(30);
  await term.gradeGoal(() => term.latecomer());
  await term.meet('2026-09-28T16:00-04:00');
  await term.playRound();
  await term.teach(RETITLED);
  await term.ask('number');
  await term.leavePoll(draws.pick(['shown', 'dismissed']));
  await askOwnQuestion();
  await abandonLesson();
  await term.latecomer();
  await term.rename();
  await askOwnQuestion();
  await abandonLesson();
  await correct();
  await term.ask('own');
  await (draws.oneIn(2) ? term.end() : room.later(24));
  await room.pass(2000);
  expect(room.errors).toEqual([]);
  return term;
}
