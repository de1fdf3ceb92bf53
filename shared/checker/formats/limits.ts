import { HistoryError } from '../history.ts';

/** The maximum nesting depth of a value. */
export const DEPTH_MAX = 100;

/** The maximum number of operations or events in a history. Checking that many takes about 2 GB of memory. */
const ITEMS_MAX = 1_000_000;

/** Throws HistoryError if `count` exceeds the limit. */
export function checkItemCount(count: number): void {
  if (count > ITEMS_MAX)
    throw new HistoryError(null, `has more than ${ITEMS_MAX} operations: split it and check each part`);
}
