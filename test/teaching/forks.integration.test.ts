import { describe, expect, test } from 'vitest';
import { gradebookOf } from '#server/classrooms/views/marks/gradebook.ts';
import { check } from '../lessons/support.ts';
import { CUT, POLL } from './example.ts';
import { forkedLesson } from './forked-example.ts';
import { VirtualClass } from './virtual-class.ts';

const captionIn = ({ wall }: VirtualClass) => wall.slide.content.caption ?? wall.slide.content.question?.text;
const branchCue = ({ teacher }: VirtualClass, branch?: number) => {
  return { kind: 'slide', move: 'next', act: teacher.notes.act, from: teacher.slide.index, branch };
};

/** Everybody has predicted right, and then voted at the fork. */
async function atFork(...votes: number[]): Promise<VirtualClass> {
  const room = await VirtualClass.open(forkedLesson(), 3);
  await room.playTo('predict');
  for (const student of room.students) await room.vote(student, 1);
  await room.playTo('fix');
  for (const [i, vote] of votes.entries()) await room.vote(room.students[i], vote);
  await room.pass(300);
  return room;
}

async function captionsAfter(room: VirtualClass, ...moves: string[]): Promise<string[]> {
  const captions: string[] = [];
  for (const move of moves) {
    await room.press(move);
    captions.push(captionIn(room));
  }
  return captions;
}

describe('a class at a fork', () => {
  test('votes as in a poll, sees only the winning branch, and keeps its grades', async () => {
    const room = await atFork(1, 0, 1);
    const [student] = room.students;
    expect(student.question).toMatchObject({ choices: ['Three', 'One'], is: 'open', gradable: false });
    expect(student.activity).toMatchObject({ task: 'vote', hasPoll: false });
    expect(room.wall.slide.fork).toMatchObject({
      option: 1,
      isDecided: false,
      options: [{ votes: 1 }, { votes: 2 }],
    });
    const { step } = room.wall.slide.progress;
    expect(await captionsAfter(room, 'next', 'next', 'next')).toEqual([
      'One copy.',
      'Everybody reads it.',
      'With one copy.',
    ]);
    expect(room.wall.slide.progress).toEqual({ step: step + 3, steps: step + 6 });
    expect(student.activity).toMatchObject({ result: { isRight: true }, score: { right: 1, of: 1 } });
    expect(gradebookOf(room.classroom.stored).questions).toHaveLength(1);
    expect(room.pastQuestions(student)[1]).toMatchObject({
      mine: [1],
      isRight: null,
      why: 'The lesson continued with “One”.',
    });
  });

  test.each([
    ['a tie', [1, 0]],
    ['no votes', []],
  ])('gets the first option after %s', async (_, votes) => {
    const room = await atFork(...votes);
    expect(await captionsAfter(room, 'next', 'next', 'back', 'back')).toEqual([
      'Three copies.',
      'With one copy.',
      'Three copies.',
      'How many copies?',
    ]);
  });

  test('keeps its choice through a double press, a late vote, a latecomer, Back and a crash', async () => {
    const room = await atFork(1);
    const [press, { number }] = [branchCue(room), room.students[0].question];
    await room.cue(press);
    await room.cue(press);
    expect(captionIn(room)).toBe('One copy.');
    const latecomer = await room.join();
    expect(await room.settle(latecomer.send('answer', { question: number, choice: 0 }))).toMatchObject({
      ok: false,
    });
    await room.press('back');
    await room.restart('kill');
    expect(await captionsAfter(room, 'next', 'next', 'next')).toEqual([
      'One copy.',
      'Everybody reads it.',
      'With one copy.',
    ]);
    expect(room.errors).toEqual([]);
  });

  test('can be overruled, and shown another branch before or after they rejoin', async () => {
    const room = await atFork(0, 0);
    expect(await room.cue(branchCue(room, 2))).toMatchObject({ ok: false });
    await room.cue(branchCue(room, 1));
    expect(captionIn(room)).toBe('One copy.');
    await room.cue(branchCue(room, 0));
    expect(room.wall.slide).toMatchObject({
      isReview: false,
      content: { outcome: 'n1 reads red.' },
      fork: { at: 'end' },
    });
    await room.playTo('apply');
    await captionsAfter(room, 'back', 'back', 'back');
    await room.cue(branchCue(room, 1));
    expect(await captionsAfter(room, 'next', 'next', 'next')).toEqual([
      'Everybody reads it.',
      'With one copy.',
      'And a cache?',
    ]);
    expect(room.students[0].question).toMatchObject({ text: 'And a cache?', is: 'open' });
    expect(room.pastQuestions(room.students[0])[1].why).toBe(
      'The lesson continued with “One”. “Three” was shown too.',
    );
    expect(await room.cue(branchCue(room, 0))).toMatchObject({ ok: false });
  });

  test('keeps voting after a poll or a fault, and cannot be graded', async () => {
    const room = await atFork(1);
    await room.cue({ kind: 'ask', question: POLL });
    await room.cue({ kind: 'dismiss' });
    await room.settle(room.teacher.send('everywhere', { ref: 'a-fault-at-the-fork', command: CUT }));
    await room.pass(300);
    expect(room.students[0].question).toMatchObject({ text: 'How many copies?', is: 'open', mine: 1 });
    expect(await room.cue({ kind: 'grade' })).toMatchObject({ ok: false });
    expect(await captionsAfter(room, 'next')).toEqual(['One copy.']);
  });

  test.each([
    ['before', 1],
    ['after', 2],
  ])('is graded as usual if the fork comes just %s the prediction', async (_, index) => {
    const room = await VirtualClass.open(forkedLesson(index), 1);
    await room.playTo('predict');
    await room.vote(room.students[0], 1);
    await room.playTo('result');
    expect(room.students[0].activity).toMatchObject({
      result: { isRight: true },
      score: { right: 1, of: 1 },
    });
  });
});

describe('a lesson file with a fork', () => {
  test.each([
    ['slides[9].when: is not true', (lesson) => (lesson.slides[9].when = { held: 'colour', distinct: 2 })],
    ['slides[7].branch: there is no branch other', (lesson) => (lesson.slides[7].branch = 'other')],
    ['slides[0].branch: the slides of a branch must', (lesson) => (lesson.slides[0].branch = 'single')],
    ['slides[8].run: a branch cannot play', (lesson) => delete lesson.slides[8].run],
    ['slides[6].branches[0]: the branch copies has no slides', (lesson) => lesson.slides.splice(7, 1)],
    ['slides[6].branches[2]: single is listed twice', (lesson) => lesson.slides[6].branches.push('single')],
    ['slides[6].about.run: must be one of', (lesson) => (lesson.slides[6].about.run = 'gone')],
    ['design.options.single: is missing', (lesson) => delete lesson.words.slides.design.options.single],
    [
      'design.options.two: there is no such branch',
      (lesson) => (lesson.words.slides.design.options.two = 'Two'),
    ],
    ['runs.again.until: 4000000 milliseconds', (lesson) => (lesson.runs.again.until = 4_000_000)],
  ])('is refused: %s', (message, spoil) => {
    const lesson = forkedLesson();
    spoil(lesson);
    expect(() => check(lesson)).toThrow(message);
  });

  test('is refused if the vote would interrupt a goal', () => {
    const { choices, expected: _expected, ...lesson } = forkedLesson(2);
    expect(() => check({ ...lesson, goal: choices[1], words: { ...lesson.words, choices: [] } })).toThrow(
      'slides[2]: must come before the goal',
    );
  });
});
