import { expect, test } from 'vitest';
import { parseLesson } from '#shared/teaching/checks/check-lesson.ts';
import { planOf } from '#shared/teaching/planning/plan.ts';
import { BUILT_IN } from '../lessons/support.ts';
import { STAGED } from './example.ts';

const BY_HAND = BUILT_IN.find(({ id }) => id === '32-commit-by-hand');

const isPictured = (lesson) => planOf(parseLesson(lesson)).slides.at(-1).isPictured;

test('a summary has the result’s picture, unless that would show bots in place of the class', () => {
  const slides = BY_HAND.slides.map((slide) => (slide.kind === 'result' ? { kind: 'result' } : slide));
  expect([STAGED, BY_HAND, { ...BY_HAND, slides }].map(isPictured)).toEqual([true, true, false]);
});
