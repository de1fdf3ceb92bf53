import { positionOf } from '#shared/lessons/courses.ts';
import { english } from '#shared/lessons/english/index.ts';
import { LESSONS } from '#shared/lessons/index.ts';
import { checkLesson, parseLesson } from '#shared/teaching/checks/check-lesson.ts';
import { planOf } from '#shared/teaching/planning/plan.ts';
import { fixturesOf, readJson } from '../upgrade/fixtures.ts';

export const BUILT_IN = LESSONS.map((facts) => ({ ...facts, words: english[facts.id] }));

export const LISTED = BUILT_IN.filter(({ id }) => positionOf(id) !== null);
/** These repeat listed lessons, and are kept for the links that name them. */
export const UNLISTED = BUILT_IN.filter(({ id }) => positionOf(id) === null);

/** A built-in lesson as release 0.4.0 had it. Stored classes and teachers' copies still do. */
export const releasedLesson = (id: string) => readJson(fixturesOf('0.4.0'), 'lessons', `${id}.json`);

/** Checks a lesson file as the server does. */
export function check(file: unknown) {
  const lesson = parseLesson(file);
  return { lesson, plan: planOf(lesson), rehearsal: checkLesson(lesson) };
}
