/** The size of the stored rows, in 32-bit words (256 MB), at which `isFull` tells a search to give up. */
const MAX_WORDS = 1 << 26;

/** How many stored rows with the same prefix are compared with a new row, at most. */
const MAX_COMPARISONS = 256;

/** Header words before each row: the offset of the previous row with the same prefix, and the row's length. */
const HEADER_WORDS = 2;
const NONE = -1;

/**
 * The configurations (operations placed, and the resulting state) that a search has visited. Each is a row of 32-bit
 * words, stored in one flat array with a hash index. Rows are compared in full, so hash collisions are harmless.
 *
 * A row is a prefix followed by a bitset, possibly empty, of the unknown-outcome operations used so far. Having used
 * fewer leaves more choices, so a row counts as visited if a recent row has the same prefix and a subset of its bitset.
 */
export class Configurations {
  /** The length of the trailing bitset, in words. */
  readonly #bitsetWords: number;
  #words = new Int32Array(1 << 10);
  #end = 0;
  /** Open addressing, keyed by row prefix. A slot holds 1 + the offset of the newest such row, or 0 if free. */
  #table = new Int32Array(1 << 7);
  #count = 0;

  constructor(bitsetWords = 0) {
    this.#bitsetWords = bitsetWords;
  }

  get isFull(): boolean {
    return this.#end >= MAX_WORDS;
  }

  /** Adds a row unless it counts as visited, and returns whether it was added. */
  add(row: Int32Array, length: number): boolean {
    const table = this.#table;
    const mask = table.length - 1;
    let slot = hash(row, 0, length - this.#bitsetWords) & mask;
    for (; table[slot] !== 0; slot = (slot + 1) & mask) {
      const latest = (table[slot] as number) - 1;
      if (!this.#hasSamePrefix(latest, row, length)) continue;
      if (this.#isDominated(latest, row, length)) return false;
      table[slot] = this.#append(row, length, latest) + 1;
      return true;
    }
    table[slot] = this.#append(row, length, NONE) + 1;
    this.#count++;
    if (2 * this.#count > table.length) this.#grow();
    return true;
  }

  #hasSamePrefix(start: number, row: Int32Array, length: number): boolean {
    const words = this.#words;
    if (words[start + 1] !== length) return false;
    const end = length - this.#bitsetWords;
    for (let i = 0; i < end; i++) if (words[start + HEADER_WORDS + i] !== row[i]) return false;
    return true;
  }

  /** True if one of up to MAX_COMPARISONS rows, from `latest` backwards, has a subset of `row`'s bitset. */
  #isDominated(latest: number, row: Int32Array, length: number): boolean {
    const words = this.#words;
    const first = length - this.#bitsetWords;
    let comparisons = 0;
    for (
      let start = latest;
      start !== NONE && comparisons < MAX_COMPARISONS;
      start = words[start] as number, comparisons++
    ) {
      let i = first;
      while (i < length && ((words[start + HEADER_WORDS + i] as number) & ~(row[i] as number)) === 0) i++;
      if (i === length) return true;
    }
    return false;
  }

  #append(row: Int32Array, length: number, before: number): number {
    const start = this.#end;
    const end = start + HEADER_WORDS + length;
    if (end > this.#words.length) {
      const larger = new Int32Array(Math.max(2 * this.#words.length, end));
      larger.set(this.#words);
      this.#words = larger;
    }
    const words = this.#words;
    words[start] = before;
    words[start + 1] = length;
    for (let i = 0; i < length; i++) words[start + HEADER_WORDS + i] = row[i] as number;
    this.#end = end;
    return start;
  }

  #grow(): void {
    const old = this.#table;
    const table = new Int32Array(2 * old.length);
    const mask = table.length - 1;
    for (const entry of old) {
      if (entry === 0) continue;
      // `entry` is the row's offset plus 1, which is where its header stores the length.
      const length = (this.#words[entry] as number) - this.#bitsetWords;
      let slot = hash(this.#words, entry - 1 + HEADER_WORDS, length) & mask;
      while (table[slot] !== 0) slot = (slot + 1) & mask;
      table[slot] = entry;
    }
    this.#table = table;
  }
}

function hash(words: Int32Array, start: number, length: number): number {
  let h = 0x9e3779b9 | 0;
  for (let i = start; i < start + length; i++) {
    h = Math.imul(h ^ (words[i] as number), 0x85ebca6b | 0);
    h ^= h >>> 15;
  }
  h = Math.imul(h, 0xc2b2ae35 | 0);
  return h ^ (h >>> 16);
}
