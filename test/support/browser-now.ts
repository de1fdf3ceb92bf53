import { expect } from 'vitest';

/**
 * Asserts on a single reading of the page, for something that must never be there, such as a secret: a poll would pass
 * if it appeared and then went away. First wait for something that proves the page has caught up.
 */
export function expectNow<T>(reading: Promise<T>) {
  return expect(reading).resolves;
}
