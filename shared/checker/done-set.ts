import { hasReturned, type Operation } from './history.ts';

/**
 * The operations that the linearizability search (search.ts) has placed, as bitsets. Completed (`certain`) operations
 * are placed roughly in call order, so their bitset looks like 1111 1011 0100 0000. Only the words between the full
 * prefix and the empty suffix need to be stored, which keeps the cache of visited configurations small. Operations with
 * an unknown outcome have a bitset of their own.
 */
export class DoneSet {
  /**
   * The buffer that `describe` fills: the state, `#first`, `#last`, the words between them, the unknown-outcome bits.
   */
  readonly row: Int32Array;
  readonly #certain: Int32Array;
  readonly #unknown: Int32Array;
  /** Each operation's bit index among the completed operations, or -1 - its index among the unknown ones. */
  readonly #bitIndex: Int32Array;
  /** The number of bits set in each word of `#certain`. */
  readonly #counts: Int32Array;
  /** Words before `#first` are full, and words after `#last` are empty. */
  #first = 0;
  #last = 0;

  constructor(operations: readonly Operation[]) {
    let certain = 0;
    let unknown = 0;
    this.#bitIndex = Int32Array.from(operations, (operation) =>
      hasReturned(operation) ? certain++ : -1 - unknown++,
    );
    this.#certain = new Int32Array((certain >> 5) + 1);
    this.#unknown = new Int32Array((unknown + 31) >> 5);
    this.#counts = new Int32Array(this.#certain.length);
    this.row = new Int32Array(this.#certain.length + this.#unknown.length + 4);
  }

  /** The number of words at the end of a row that hold the operations with an unknown outcome. */
  get unknownWords(): number {
    return this.#unknown.length;
  }

  add(operation: number): void {
    const word = this.#flip(operation);
    if (word > this.#last) this.#last = word;
  }

  remove(operation: number): void {
    const word = this.#flip(operation);
    if (word !== -1 && word < this.#first) this.#first = word;
  }

  /** Writes the search's configuration (this set and the model's `state`) into `row`, and returns its length. */
  describe(state: number): number {
    const { row } = this;
    const certain = this.#certain;
    const counts = this.#counts;
    while (counts[this.#first] === 32) this.#first++;
    while (this.#last > 0 && counts[this.#last] === 0) this.#last--;
    let length = 0;
    row[length++] = state;
    row[length++] = this.#first;
    row[length++] = this.#last;
    for (let word = this.#first; word <= this.#last; word++) row[length++] = certain[word] as number;
    for (const word of this.#unknown) row[length++] = word;
    return length;
  }

  /** Toggles the operation's bit. Returns the index of its word, or -1 for an unknown outcome. */
  #flip(operation: number): number {
    const place = this.#bitIndex[operation] as number;
    if (place < 0) {
      const index = -1 - place;
      this.#unknown[index >> 5] = (this.#unknown[index >> 5] as number) ^ (1 << (index & 31));
      return -1;
    }
    const word = place >> 5;
    const bit = 1 << (place & 31);
    const before = this.#certain[word] as number;
    this.#certain[word] = before ^ bit;
    this.#counts[word] = (this.#counts[word] as number) + ((before & bit) === 0 ? 1 : -1);
    return word;
  }
}
