import { UNITS } from '../../../../shared/lessons/courses.ts';

/**
 * Where a class continues the core course: after the last core lesson that it had, because it may have had the earlier
 * ones under another room code. `given`: lesson IDs, oldest first. Null at the end of the course.
 */
export function nextCoreLesson(given: readonly string[]): string | null {
  const core: readonly string[] = UNITS.core;
  const last = given.filter((id) => core.includes(id)).at(-1);
  const remaining = last === undefined ? core : core.slice(core.indexOf(last) + 1);
  return remaining.find((id) => !given.includes(id)) ?? null;
}
