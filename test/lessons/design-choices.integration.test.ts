import { describe, expect, test } from 'vitest';
import { currentEngine } from '#shared/engine/engines.ts';
import { parseLesson } from '#shared/teaching/checks/check-lesson.ts';
import { find } from '#shared/teaching/grading/facts.ts';
import { planOf } from '#shared/teaching/planning/plan.ts';
import { playRun } from '#shared/teaching/rehearsal/rehearsal.ts';
import { scriptOf } from '#shared/teaching/planning/scripts.ts';
import { BUILT_IN } from './support.ts';

const lessonOf = (id) => parseLesson(BUILT_IN.find((file) => file.id === id));
const exercisesOf = (lesson) => lesson.slides.filter(({ kind }) => kind === 'exercise');

function play(lesson, script) {
  return playRun(
    planOf({ ...lesson, runs: { played: script }, slides: undefined }),
    'played',
    currentEngine.number,
  );
}

/** By option, the cases that it does not pass. */
function costsOf(lesson, { task }) {
  return Object.fromEntries(
    task.options.map(({ id, runs }) => {
      const main = play(lesson, scriptOf(lesson, runs[0]));
      return [id, task.cases.filter(({ when }) => find(when, { main }).is !== true).map((one) => one.id)];
    }),
  );
}

describe('"Designing a shop"', () => {
  const lesson = lessonOf('23-one-shop-two-stores');
  const features = ['catalogue', 'stock', 'cart', 'payment', 'reviews', 'recommendations'];

  test('asks for a choice on each of six features, and each choice has its own cost', () => {
    expect(exercisesOf(lesson).map((slide) => [slide.id, costsOf(lesson, slide)])).toEqual(
      features.map((id) => [id, { cp: ['served'], ap: ['correct'] }]),
    );
  });

  test.each(features)('%s: both choices meet the same requests and faults', (id) => {
    expect(scriptOf(lesson, `${id}-cp`).steps).toEqual(scriptOf(lesson, `${id}-ap`).steps);
  });

  test.each(features)('%s: without the partition, the AP choice is correct too', (id) => {
    const script = scriptOf(lesson, `${id}-ap`);
    const main = play(lesson, { ...script, steps: script.steps.filter((step) => 'key' in step) });
    const { when } = exercisesOf(lesson).find((slide) => slide.id === id).task.cases[1];
    expect(find(when, { main }).is).toBe(true);
  });
});

test('in "Five design problems", each wrong design fails for the reason that the notes give', () => {
  const lesson = lessonOf('38-design-problems');
  expect(Object.fromEntries(exercisesOf(lesson).map((slide) => [slide.id, costsOf(lesson, slide)]))).toEqual({
    cache: { redis: ['served'], majority: ['served'], local: [] },
    shop: { majority: ['served'], shares: [], local: ['stock'] },
    chat: { queue: [], majority: ['served'], latest: ['kept'] },
    bank: { majority: ['served'], local: ['money'], mixed: [] },
  });
});
