import { expect, test, vi } from 'vitest';
import { isFinishedHere, markFinished } from '#client/src/features/browser-data/finished-parts.ts';
import { BrowserProgress } from '#client/src/pages/solo/homework/browser-progress.svelte.ts';
import { coursePlaceOf } from '#client/src/pages/solo/player/course-place.ts';
import { COURSES } from '#shared/lessons/courses.ts';

const nextLink = (id: string) => coursePlaceOf(id, null).next?.href;

function nextAssigned(id: string, parts: readonly string[], finished: string[] = []): string | undefined {
  const onopen = vi.fn();
  coursePlaceOf(id, { parts, onopen, isFinished: (part) => finished.includes(part) }).next?.open();
  return onopen.mock.lastCall?.[0];
}

test('outside homework, a lesson leads through the core course’s rounds to the other lessons', () => {
  expect(nextLink('37-nobody-has-both')).toBe('/solo.html#play&lesson=live-reads');
  expect(nextLink('23-one-shop-two-stores')).toBe('/solo.html#play&lesson=38-design-problems');
  expect(nextLink(COURSES['ten-weeks'].at(-1))).toBeUndefined();
  expect(nextLink('06-two-shoppers')).toBeUndefined();
});

test('homework leads only to assigned parts that are not finished', () => {
  const parts = COURSES['class-2'];
  const [round, first, second, last] = parts;
  expect(nextAssigned(first, parts)).toBe(second);
  expect(nextAssigned(first, parts, [second])).toBe(last);
  expect(nextAssigned(last, parts, [first, second])).toBe(round);
  expect(nextAssigned(last, parts, [round, first, second])).toBeUndefined();
  expect(coursePlaceOf(first, { parts: [] }).next).toBeNull();
});

test('a lesson names its class or unit', () => {
  const ids = ['34-quorums-by-hand', '31-box-office', '06-two-shoppers'];
  expect(ids.map((id) => coursePlaceOf(id, null).section)).toEqual(['Class 2', 'Practice', null]);
});

test('a part is finished in this browser after homework, or after playing it alone', () => {
  const progress = new BrowserProgress();
  progress.record('done', { id: 'done', title: 'Done', isFinished: true, questions: [] });
  progress.record('begun', { id: 'begun', title: 'Begun', isFinished: false, questions: [] });
  markFinished('played');
  expect(['done', 'begun', 'played', 'other'].filter(isFinishedHere)).toEqual(['done', 'played']);
});

test('links to other parts keep the language that the teacher has fixed', async () => {
  vi.resetModules();
  vi.doMock('#client/src/pages/solo/fixed-language.ts', () => ({ FIXED_LANGUAGE: 'de' }));
  const inGerman = await import('#client/src/pages/solo/player/course-place.ts');
  expect(inGerman.coursePlaceOf('37-nobody-has-both', null).next.href).toBe(
    '/solo.html#lang=de&play&lesson=live-reads',
  );
});
