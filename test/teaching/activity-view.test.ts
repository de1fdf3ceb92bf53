import { describe, expect, test } from 'vitest';
import { nodeMinutes } from '#scripts/support/storyboard/check-phones.ts';
import { parseLesson } from '#shared/teaching/checks/check-lesson.ts';
import { planOf } from '#shared/teaching/planning/plan.ts';
import { slideId } from '#shared/teaching/slide-spec.ts';
import { isOwnScene } from '#shared/teaching/slides/builder.ts';
import { releasedLesson } from '../lessons/support.ts';
import { STAGED } from './example.ts';
import { VirtualClass } from './virtual-class.ts';

test('a phone is told while a poll is on top of the lesson', async () => {
  const room = await VirtualClass.open('05-both-said-yes', 1);
  const [student] = room.students;
  await room.playTo('predict');
  const question = { text: 'Ready?', choices: [{ text: 'Yes' }, { text: 'No' }] };
  const seen = [];
  for (const cue of [null, { kind: 'ask', question }, { kind: 'dismiss' }]) {
    if (cue !== null) await room.cue(cue);
    await room.pass(300);
    seen.push(student.activity.hasPoll);
  }
  expect(seen).toEqual([false, true, false]);
});

test('a phone gets the wall’s table while it shows runs that the student’s node has no part in', async () => {
  const file = releasedLesson('05-both-said-yes');
  const slides = file.slides.filter(({ kind }) => kind !== 'result' && kind !== 'term');
  const ending = [{ kind: 'result' }, ...file.slides.filter(({ kind }) => kind === 'term')];
  const room = await VirtualClass.open({ ...file, slides: [...slides, ...ending] }, 1);
  await room.playTo('run', 'scene');
  expect(room.students[0].activity.task).toBe('watch');
  await room.playTo('run', 'compare');
  await room.pass(300);
  expect(room.students[0].activity).toMatchObject({ task: 'wait', caption: room.wall.slide.content.caption });
  expect(room.students[0].activity.step).toMatchObject({
    nodeSince: null,
    figure: { kind: 'table', checks: room.wall.slide.content.checks },
  });
});

test('a phone follows the wall back, but not away from an open vote', async () => {
  const room = await VirtualClass.open(STAGED, 1);
  const [student] = room.students;
  await room.playTo('predict');
  const question = room.wall.slide.index;
  await room.press('back');
  expect(student.activity.step).toMatchObject({
    slide: question,
    isReview: false,
    nodeSince: null,
    figure: { run: null, hasOwnNode: true },
  });
  await room.playTo('result');
  expect(student.activity.step.result.question).toBe(STAGED.words.question);
  await room.press('back');
  const { index, content } = room.wall.slide;
  expect(student.activity.step).toMatchObject({
    slide: index,
    isReview: true,
    heading: content.caption,
    nodeSince: null,
    result: null,
    figure: { scene: content.scene },
  });
});

test('nodes run in the class’s own scenes, and not during a vote', () => {
  const plan = planOf(parseLesson(STAGED));
  const { all, running } = nodeMinutes(plan);
  const scenes = STAGED.slides.filter(({ kind, run }) => kind === 'scene' && run === undefined).length;
  expect(running).toBe(scenes / 2);
  expect(all).toBeGreaterThan(running + 5);
});

describe('a slide’s explanation', () => {
  const explained = (id: string) => ({
    explanation: `About ${id}.`,
    say: 'A private note.',
    faq: [
      { question: 'A private question?', answer: 'A private answer.' },
      { question: 'Why?', answer: 'Because.', forStudents: true },
    ],
  });
  const slides = Object.fromEntries(
    planOf(parseLesson(STAGED)).slides.map(({ spec, words }) => [
      slideId(spec),
      { ...words, ...explained(slideId(spec)) },
    ]),
  );
  const lesson = { ...STAGED, words: { ...STAGED.words, slides } };

  test('reaches a phone once its scene has run, and at once on other slides, without the teacher’s notes', async () => {
    const room = await VirtualClass.open(lesson, 1);
    const [student] = room.students;
    const plan = planOf(parseLesson(lesson));
    const sent = [student.activity];
    student.onEvent = (event, { activity }) => event === 'activity' && sent.push(activity);
    await room.playTo('summary');
    await room.pass(300);
    for (const [index, { spec }] of plan.slides.entries()) {
      const views = sent.filter(({ step }) => step.slide === index);
      const expected = {
        paragraphs: [`About ${slideId(spec)}.`],
        questions: [{ question: 'Why?', answer: 'Because.' }],
      };
      const early = views.filter(
        ({ card, isPaused, allowsFreePlay }) => card !== null || !(isPaused || allowsFreePlay),
      );
      if (isOwnScene(spec))
        expect(early.map(({ step }) => step.explanation)).toEqual(early.map(() => undefined));
      else expect(views[0].step.explanation).toEqual(expected);
      expect(views.at(-1).step.explanation, `slide ${index}`).toEqual(expected);
    }
    expect(sent.some(({ card }) => card !== null)).toBe(true);
    expect(JSON.stringify(sent)).not.toContain('private');
  });

  test('is not sent beside a mark that shows it already, and a wrong vote gets the right answer', async () => {
    const room = await VirtualClass.open(STAGED, 2);
    await room.playTo('predict');
    await room.vote(room.students[0], STAGED.expected);
    await room.vote(room.students[1], STAGED.expected === 0 ? 1 : 0);
    await room.playTo('result');
    await room.pass(300);
    const [right, wrong] = room.students.map(({ activity }) => activity.step);
    expect([right.result.explanation, right.explanation]).toEqual([STAGED.words.explains, undefined]);
    expect([right.result.answer, wrong.result.answer]).toEqual([undefined, right.result.mine]);
  });
});
