import { equal } from '#shared/base/json.ts';

/**
 * Wraps `compute` to return the previous object while the result is deeply equal. The simulation is mutated ten times a
 * second, and this lets derived values notify their readers only on a real change.
 */
export function stableResult<T>(compute: () => T): () => T {
  let last: T | undefined;
  return () => {
    const next = compute();
    if (last === undefined || !equal(last, next)) last = next;
    return last;
  };
}
