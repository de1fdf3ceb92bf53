import { onTestFinished } from 'vitest';
import { LESSON_LIMITS } from '#shared/teaching/checks/limits.ts';

/** Sets a lesson's work limit in this thread until the test ends, so that using it up takes less time. */
export function setWorkLimit(units: number): void {
  const { work } = LESSON_LIMITS;
  Object.assign(LESSON_LIMITS, { work: units });
  onTestFinished(() => void Object.assign(LESSON_LIMITS, { work }));
}
