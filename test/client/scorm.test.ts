import { Scorm12API } from 'scorm-again/scorm12';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { ScormProgress } from '#client/src/pages/solo/homework/scorm/scorm-progress.svelte.ts';
import { ScormSession } from '#client/src/pages/solo/homework/scorm/session.ts';
import { homeworkClass } from '#client/src/pages/solo/class-specs.ts';
import { COURSES } from '#shared/lessons/courses.ts';

const result = (marks: (boolean | null)[], isFinished = true, version = '0123abcd') => ({
  id: 'a',
  title: 'A',
  version,
  isFinished,
  questions: marks.map((isRight, i) => ({
    text: `Question ${i}; “long”, `.repeat(20),
    answer: 'yes',
    isRight,
  })),
});

function visit(keys: string[], earlier?: Scorm12API, student = 'ada') {
  // Each visit is on another device.
  localStorage.clear();
  const api = new Scorm12API({ logLevel: 5 });
  const core = { student_id: student, lesson_status: earlier?.cmi.core.lesson_status ?? 'not attempted' };
  api.loadFromJSON({ core, suspend_data: earlier?.cmi.suspend_data ?? '' }, 'cmi');
  const progress = new ScormProgress(ScormSession.open(api), keys, () => Promise.resolve(true));
  const grade = () => [api.cmi.core.lesson_status, api.cmi.core.score.raw];
  return { api, progress, grade, classKey: progress.ownClass(homeworkClass('a')).key };
}

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());
const settle = () => vi.advanceTimersByTimeAsync(0);

test('a course earns its score lesson by lesson, and first answers stand on another device', async () => {
  const first = visit(['a', 'b']);
  first.progress.record('a', result([true, false]));
  first.progress.record('b', result([false], false));
  await settle();
  expect(first.grade()).toEqual(['incomplete', '25']);

  const second = visit(['a', 'b'], first.api);
  second.progress.record('a', result([true, true]));
  second.progress.record('b', result([true, true, null]));
  await settle();
  expect(second.grade()).toEqual(['completed', '50']);
  second.progress.leave();
  expect(second.api.isTerminated()).toBe(true);
  second.progress.record('a', result([], false));
  await settle();
  expect(second.progress.warning).toBeNull();
});

test('somebody who stops halfway through a lesson has no score, and its skill earns only its own share', async () => {
  const { progress, grade } = visit(['a', 'skill:cart']);
  progress.record('a', result([true], false));
  await settle();
  expect(grade()).toEqual(['incomplete', '']);
  progress.record('skill:cart', result([]));
  await settle();
  expect(grade()).toEqual(['incomplete', '50']);
});

test('a corrected lesson in a new package replaces the marks of the old one', async () => {
  const first = visit(['a']);
  first.progress.record('a', result([true, false]));
  await settle();
  const second = visit(['a'], first.api);
  second.progress.record('a', result([true, true], true, 'ffff0000'));
  await settle();
  expect(second.grade()).toEqual(['completed', '100']);
});

test('the longest course with the most questions fits into 4,096 characters', async () => {
  const keys = [...COURSES.semester];
  const { api, progress } = visit(keys);
  for (const key of keys) progress.record(key, result(Array.from({ length: 10 }, (_, i) => i < 7)));
  await settle();
  expect(api.cmi.suspend_data.length).toBeLessThanOrEqual(4096);
  expect(visit(keys, api).grade()).toEqual(['completed', '70']);
});

test('a class in the browser belongs to one attempt of one student', () => {
  const { api, classKey } = visit(['a']);
  expect(visit(['a'], api).classKey).toBe(classKey);
  expect(visit(['a'], api, 'ben').classKey).not.toBe(classKey);
  expect(visit(['a']).classKey).not.toBe(classKey);
});
