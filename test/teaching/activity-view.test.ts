import { expect, test } from 'vitest';
import { nodeMinutes } from '#scripts/support/storyboard/check-phones.ts';
import { parseLesson } from '#shared/teaching/checks/check-lesson.ts';
import { planOf } from '#shared/teaching/planning/plan.ts';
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
