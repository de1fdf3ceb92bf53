import { equal } from '../../../../../shared/base/json.ts';

/**
 * Makes a computation that returns the same object as long as the result is the same data. A fold advances
 * in place ten times a second; what is derived from it this way wakes its readers only when it changed.
 */
export function steady<T>(compute: () => T): () => T {
  let last: T | undefined;
  return () => {
    const next = compute();
    if (last === undefined || !equal(last, next)) last = next;
    return last;
  };
}
