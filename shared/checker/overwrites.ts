import { hasReturned, type Operation } from './history.ts';

/**
 * Finds the last-called write among those completed by a given time. Any write that returned before that call has
 * definitely been overwritten. For example, after writes during 0–1 s and 2–3 s, `latestBefore` gives the second for a
 * read that begins at 4 s, so that read must not see the first.
 */
export class Overwrites {
  readonly #returns: Float64Array;
  /** Entry i is the last-called write among the first i + 1 to return. */
  readonly #latest: Operation[] = [];

  constructor(writes: readonly Operation[]) {
    const sorted = writes.filter(hasReturned).sort((a, b) => a.ret - b.ret);
    this.#returns = Float64Array.from(sorted, ({ ret }) => ret);
    let latest = sorted[0];
    for (const write of sorted) {
      if (latest === undefined || write.call > latest.call) latest = write;
      this.#latest.push(latest);
    }
  }

  /** The last-called write among those that returned before `time`, if any. */
  latestBefore(time: number): Operation | undefined {
    let low = 0;
    let high = this.#returns.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.#returns[middle] as number) < time) low = middle + 1;
      else high = middle;
    }
    return this.#latest[low - 1];
  }
}
