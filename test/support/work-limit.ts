import { onTestFinished } from 'vitest';
import { LESSON_LIMITS } from '../../shared/teaching/limits.ts';

/** Sets a lesson's work limit in this thread until the test ends, so that using it up takes less time. */
export function setWorkLimit(name: 'work' | 'planningWork', units: number): void {
  const original = LESSON_LIMITS[name];
  Object.assign(LESSON_LIMITS, { [name]: units });
  onTestFinished(() => void Object.assign(LESSON_LIMITS, { [name]: original }));
}
