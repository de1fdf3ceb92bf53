import { expect, test } from 'vitest';
import { CATALOGUE } from '../../client/src/features/lesson-picker/catalogue.ts';
import { sectionsOf } from '../../client/src/features/lesson-picker/sections.ts';
import { COURSES, UNITS } from '../../shared/lessons/courses.ts';
import { LESSONS } from '../../shared/lessons/index.ts';

const all = LESSONS.map(({ id }) => id).toSorted();

test.each(['topic', 'time', 'semester'] as const)('the list by %s offers each lesson once', (order) => {
  const offered = sectionsOf(CATALOGUE, order).flatMap(({ lessons }) => lessons.map(({ id }) => id));
  expect(offered.toSorted()).toEqual(all);
});

test('the semester follows the order of the units, which begins with the core course', () => {
  expect(COURSES.semester).toEqual(Object.values(UNITS).flat());
  expect(sectionsOf(CATALOGUE, 'topic')[0]?.lessons.map(({ id }) => id)).toEqual(UNITS.core);
});

test('no lesson comes before one that it builds on', () => {
  const early = CATALOGUE.flatMap(({ id, guide }, index) =>
    (guide?.after ?? [])
      .filter((earlier) => !COURSES.semester.slice(0, index).includes(earlier))
      .map((earlier) => `${id} needs ${earlier}`),
  );
  expect(early).toEqual([]);
});

test('the core course as homework has Box office in place of the live class', () => {
  expect(COURSES.core.toSorted()).toEqual([...UNITS.core, '31-box-office'].toSorted());
});

test('the courses that earlier releases handed out keep their lessons', () => {
  const numbers = (ids: readonly string[]) => ids.map((id) => Number.parseInt(id, 10));
  expect(numbers(COURSES.core)).toEqual([31, 1, 36, 37, 34, 5, 35, 23]);
  expect(numbers(COURSES.evening)).toEqual([31, 1, 3, 4, 5, 6, 10, 13, 15, 23, 30]);
  expect(numbers(COURSES.seminar)).toEqual([31, 1, 5, 6, 10, 15, 23]);
  expect(all).toEqual(expect.arrayContaining([...COURSES.evening, ...COURSES.seminar]));
});
