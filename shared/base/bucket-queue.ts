/**
 * A priority queue ordered by time, then by insertion. Virtual time is in whole milliseconds and many events share one,
 * so a heap of distinct times with a bucket for each does far less work than a heap of items.
 */
export class BucketQueue<T> {
  readonly #buckets = new Map<number, (T | undefined)[]>();
  /** A binary min-heap of the times in `#buckets`. */
  readonly #times: number[] = [];
  /** How many items have been taken from the earliest bucket. */
  #taken = 0;

  /** The earliest time that has an item; undefined when there is none. */
  get next(): number | undefined {
    return this.#times[0];
  }

  put(at: number, item: T): void {
    const bucket = this.#buckets.get(at);
    if (bucket !== undefined) {
      bucket.push(item);
      return;
    }
    // `#taken` indexes the earliest bucket, so no earlier one may appear while it is being drained.
    if (this.#taken > 0 && at < (this.#times[0] ?? 0)) throw new RangeError(`${at} is in the past`);
    this.#buckets.set(at, [item]);
    this.#pushTime(at);
  }

  /** Takes the first item of the earliest time. */
  take(): T | undefined {
    const at = this.#times[0];
    if (at === undefined) return undefined;
    const bucket = this.#buckets.get(at) ?? [];
    const item = bucket[this.#taken];
    // A long timer's bucket is in the old generation, and would keep its items alive until a full collection.
    bucket[this.#taken++] = undefined;
    if (this.#taken >= bucket.length) {
      this.#buckets.delete(at);
      this.#taken = 0;
      this.#popTime();
    }
    return item;
  }

  /** All items in time order. Slow: meant for inspection and saving. */
  items(): T[] {
    const times = [...this.#times].sort((a, b) => a - b);
    return times.flatMap((at) => this.#buckets.get(at) ?? []).filter((item) => item !== undefined);
  }

  #pushTime(at: number): void {
    const times = this.#times;
    let index = times.length;
    times.push(at);
    while (index > 0) {
      const parent = (index - 1) >> 1;
      const above = times[parent] ?? 0;
      if (above <= at) break;
      times[index] = above;
      index = parent;
    }
    times[index] = at;
  }

  /** Removes the earliest time from the heap. */
  #popTime(): void {
    const times = this.#times;
    const last = times.pop();
    if (last === undefined || times.length === 0) return;
    let index = 0;
    for (;;) {
      let child = 2 * index + 1;
      const left = times[child];
      if (left === undefined) break;
      const right = times[child + 1];
      if (right !== undefined && right < left) child++;
      const below = Math.min(left, right ?? left);
      if (last <= below) break;
      times[index] = below;
      index = child;
    }
    times[index] = last;
  }
}
