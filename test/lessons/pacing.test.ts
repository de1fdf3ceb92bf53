import { describe, expect, test } from 'vitest';
import { afterLiveRound } from '#shared/lessons/after-live-round.ts';
import { classMinutes, CORE_CLASSES, OPENING_ROUNDS, UNITS } from '#shared/lessons/courses.ts';
import { parseLesson } from '#shared/teaching/checks/check-lesson.ts';
import { minutesOf } from '#shared/teaching/planning/minutes.ts';
import { planOf } from '#shared/teaching/planning/plan.ts';
import { isOwnScene } from '#shared/teaching/slides/builder.ts';
import { isVotingSlide } from '#shared/teaching/slides/outline.ts';
import { BUILT_IN, releasedLesson } from './support.ts';

test.each([
  ['01-who-may-write', 17 * 0.5 + 2 * 1.5 + 3],
  ['34-quorums-by-hand', 24 * 0.5 + 5 * 1.5 + 3],
  ['31-box-office', 24 * 0.5 + 3 * 1.5 + 5 * 2 + 3],
])('the minutes of %s count its slides, votes, rounds, one discussion and its second vote', (id, minutes) => {
  const lesson = releasedLesson(id);
  expect(minutesOf(lesson, lesson.slides)).toBe(Math.ceil(minutes));
});

test('every class of the core course begins with joining and its live round', () => {
  expect(OPENING_ROUNDS.map((round) => classMinutes(round, 30))).toEqual([65, 45, 49]);
});

test.each([0, 1, 2])(
  'the lessons of class %i of the core course fit 40 minutes, and one applies an idea to a new case',
  (index) => {
    const lessons = BUILT_IN.filter(({ id }) => CORE_CLASSES[index].includes(id)).map((file) =>
      afterLiveRound(parseLesson(file)),
    );
    const total = lessons.reduce((sum, { minutes }) => sum + minutes, 0);
    expect(total).toBeLessThanOrEqual(40);
    expect(lessons.some(({ apply }) => apply !== undefined)).toBe(true);
  },
);

test('every lesson outside the core course ends with a new case', () => {
  expect(BUILT_IN.filter(({ id, apply }) => !UNITS.core.includes(id) && apply === undefined)).toEqual([]);
});

describe.each(BUILT_IN.map((file) => [file.id, file] as const))('%s', (_, file) => {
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
        isVotingSlide(slide.spec) || dealing.includes(slide) || (isByHand && isOwnScene(slide.spec))
          ? '!'
          : '.',
      );
      expect(pattern.join('')).not.toContain('......');
    }
  });
});

test('every lesson of release 0.4.0 keeps the title under which its marks were recorded', () => {
  const released = BUILT_IN.filter(({ id }) => Number.parseInt(id, 10) < 38);
  expect(released.map(({ words }) => words.title)).toEqual(
    released.map(({ id }) => releasedLesson(id).words.title),
  );
});
