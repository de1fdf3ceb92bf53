import { describe, expect, test } from 'vitest';
import { CORE_CLASSES, UNITS } from '../../shared/lessons/courses.ts';
import { minutesOf } from '../../shared/teaching/minutes.ts';
import { planOf } from '../../shared/teaching/plan.ts';
import { isOwnScene } from '../../shared/teaching/slides/builder.ts';
import { slideKind } from '../../shared/teaching/slides/kinds.ts';
import { BUILT_IN, releasedLesson } from './support.ts';

test.each([
  ['01-who-may-write', 16 * 0.5 + 2 * 1.5 + 2],
  ['34-quorums-by-hand', 23 * 0.5 + 5 * 1.5 + 2],
  ['31-box-office', 23 * 0.5 + 3 * 1.5 + 5 * 2 + 2],
])('the minutes of %s count its slides, votes, rounds and one discussion', (id, minutes) => {
  const lesson = releasedLesson(id);
  expect(minutesOf(lesson, lesson.slides)).toBe(minutes);
});

test.each([0, 1])(
  'class %i of the core course fits 50 minutes, and applies an idea to a new case',
  (index) => {
    const lessons = BUILT_IN.filter(({ id }) => CORE_CLASSES[index].includes(id));
    expect(lessons.reduce((sum, { minutes }) => sum + minutes, 0)).toBeLessThanOrEqual(50);
    expect(lessons.some(({ apply }) => apply !== undefined)).toBe(true);
  },
);

test('every lesson outside the core course ends with a new case', () => {
  expect(BUILT_IN.filter(({ id, apply }) => !UNITS.core.includes(id) && apply === undefined)).toEqual([]);
});

describe.each(BUILT_IN.map((file) => [file.id, file] as const))('%s', (id, file) => {
  test('shows its votes and its term on a picture, and the closing run before its answer', () => {
    const bare = planOf(file).slides.filter(
      ({ spec, isExcerpt }) => ['result', 'term', 'apply-result'].includes(spec.kind) && !isExcerpt,
    );
    expect(bare.map(({ spec }) => spec.kind)).toEqual([]);
  });

  test('has at most five slides in a row without a vote, a card or a round', () => {
    const { slides, cards, isByHand } = planOf(file);
    const dealing = [...cards.keys()].map((step) => slides.find(({ stepsEnd }) => step < stepsEnd));
    for (const branch of new Set(slides.map(({ spec }) => spec.branch))) {
      const shown = slides.slice(1).filter(({ spec }) => [undefined, branch].includes(spec.branch));
      const pattern = shown.map((slide) =>
        slideKind(slide.spec).takesVotes || dealing.includes(slide) || (isByHand && isOwnScene(slide.spec))
          ? '!'
          : '.',
      );
      expect(pattern.join('')).not.toContain('......');
    }
  });

  test('keeps the title under which release 0.4.0 recorded its marks', () => {
    expect(file.words.title).toBe(releasedLesson(id).words.title);
  });
});
