import { HistoryError } from '../history.ts';

/** How deep things may lie in each other. */
export const DEPTH_MAX = 100;

/** How many operations, or calls and returns, a history may have: judging them takes some 2 GB of memory. */
const ITEMS_MAX = 1_000_000;

/** Throws HistoryError for more items than are judged. */
export function demandItems(count: number): void {
  if (count > ITEMS_MAX)
    throw new HistoryError(null, `has more than ${ITEMS_MAX} operations: split it and check each part`);
}
