// Subset sums, for the weak checks on counters and banks. A replica may have applied any subset of the updates, so
// after +2 and +5 a read can return 0, 2, 5 or 7, but not 3.

/** The largest range of sums that is enumerated. More would take too long. */
const MAX_SUM_RANGE = 1 << 20;

/**
 * A set of sums as a bitset, in which bit i stands for `lowest + i`. Adding an amount to every sum is a shift, so an
 * optional amount costs one shift and one OR (Bellman's dynamic programme).
 */
export class Sums {
  readonly #bits: Uint32Array;
  readonly #lowest: number;
  readonly #highest: number;

  /** Starts with only the empty sum, 0. `has` is false for sums outside `lowest` to `highest`. */
  constructor(lowest: number, highest: number, bits: Uint32Array | null = null) {
    this.#lowest = lowest;
    this.#highest = highest;
    this.#bits = bits ?? new Uint32Array(((highest - lowest) >>> 5) + 1);
    if (bits === null) this.#bits[-lowest >>> 5] = 1 << (-lowest & 31);
  }

  /** True if the bounds are integers and the range is small enough to enumerate. */
  static fit(lowest: number, highest: number): boolean {
    return Number.isSafeInteger(lowest) && Number.isSafeInteger(highest) && highest - lowest < MAX_SUM_RANGE;
  }

  has(sum: number): boolean {
    if (!Number.isSafeInteger(sum) || sum < this.#lowest || sum > this.#highest) return false;
    const place = sum - this.#lowest;
    return ((this.#bits[place >>> 5] as number) & (1 << (place & 31))) !== 0;
  }

  /** True if some sum is at least `least`. */
  hasFrom(least: number): boolean {
    for (let sum = this.#highest; sum >= Math.max(least, this.#lowest); sum--) if (this.has(sum)) return true;
    return false;
  }

  /** True if some sum is less than `limit`. */
  hasBelow(limit: number): boolean {
    for (let sum = this.#lowest; sum < Math.min(limit, this.#highest + 1); sum++)
      if (this.has(sum)) return true;
    return false;
  }

  copy(): Sums {
    return new Sums(this.#lowest, this.#highest, this.#bits.slice());
  }

  /** Adds an amount that each sum may or may not include. */
  allow(amount: number): void {
    this.join(this.moved(amount));
  }

  /** Adds an amount that may be included up to `count` times. */
  allowUpTo(count: number, amount: number): void {
    // Binary splitting: 1, 2, 4, … and the remainder combine to every count.
    for (let left = count, times = 1; left > 0; left -= times, times *= 2) {
      this.allow(Math.min(times, left) * amount);
    }
  }

  join(other: Sums): void {
    other.#bits.forEach((word, place) => (this.#bits[place] = (this.#bits[place] as number) | word));
  }

  /** A copy with `amount` added to every sum. */
  moved(amount: number): Sums {
    const bits = new Uint32Array(this.#bits.length);
    const words = Math.floor(amount / 32);
    const shift = amount - 32 * words;
    for (let to = 0; to < bits.length; to++) {
      const upper = this.#bits[to - words] ?? 0;
      const lower = this.#bits[to - words - 1] ?? 0;
      bits[to] = shift === 0 ? upper : (upper << shift) | (lower >>> (32 - shift));
    }
    return new Sums(this.#lowest, this.#highest, bits);
  }
}

/** A multiset of amounts, any subset of which may be included in a sum. */
export class Pool {
  readonly #counts = new Map<number, number>();
  #lowest = 0;
  #highest = 0;
  #sums: Sums | null = null;

  get lowest(): number {
    return this.#lowest;
  }

  get highest(): number {
    return this.#highest;
  }

  add(amount: number, count = 1): void {
    if (amount === 0) return;
    const left = (this.#counts.get(amount) ?? 0) + count;
    if (left === 0) this.#counts.delete(amount);
    else this.#counts.set(amount, left);
    if (amount < 0) this.#lowest += count * amount;
    else this.#highest += count * amount;
    this.#sums = null;
  }

  /** Removes one occurrence of the amount. */
  take(amount: number): void {
    this.add(amount, -1);
  }

  /** True if a subset adds up to `sum`. Null if the range is too large to enumerate. */
  reaches(sum: number): boolean | null {
    if (!(sum >= this.#lowest && sum <= this.#highest)) return false;
    const [first, ...others] = this.#counts;
    if (first === undefined) return sum === 0;
    // With a single distinct amount, every multiple of it within the range is reachable.
    if (others.length === 0) return sum % first[0] === 0;
    if (!Sums.fit(this.#lowest, this.#highest)) return null;
    this.#sums ??= this.#add();
    return this.#sums.has(sum);
  }

  #add(): Sums {
    const sums = new Sums(this.#lowest, this.#highest);
    for (const [amount, count] of this.#counts) sums.allowUpTo(count, amount);
    return sums;
  }
}
