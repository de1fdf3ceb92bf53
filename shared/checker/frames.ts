/**
 * The stack of the depth-first linearizability search (search.ts), in typed arrays indexed by depth. A frame holds a
 * model state, the point to backtrack to, and the candidates: numbers for the operations still to try in that state.
 * All accessors refer to the top frame.
 */
export class Frames {
  readonly #states: Int32Array;
  readonly #taken: Int32Array;
  /** All frames share `#candidates`. A frame's untried ones run from its `#tried` up to its `#ends`, exclusive. */
  readonly #tried: Int32Array;
  readonly #ends: Int32Array;
  #candidates = new Int32Array(1 << 8);
  #depth = 0;

  constructor(maxDepth: number) {
    this.#states = new Int32Array(maxDepth + 1);
    this.#taken = new Int32Array(maxDepth + 1);
    this.#tried = new Int32Array(maxDepth + 1);
    this.#ends = new Int32Array(maxDepth + 1);
  }

  get isEmpty(): boolean {
    return this.#depth === 0;
  }

  get state(): number {
    return this.#states[this.#depth] as number;
  }

  /** The number of linearized operations to backtrack to when this frame is left. */
  get taken(): number {
    return this.#taken[this.#depth] as number;
  }

  /** Pushes a frame without candidates. Leaving it must undo all but the first `taken` linearized operations. */
  enter(state: number, taken: number): void {
    const end = this.#ends[this.#depth] as number;
    this.#depth++;
    this.#states[this.#depth] = state;
    this.#taken[this.#depth] = taken;
    this.#tried[this.#depth] = end;
    this.#ends[this.#depth] = end;
  }

  leave(): void {
    this.#depth--;
  }

  /** Inserts a candidate, keeping them in ascending order. Call it only before the frame's first `next`. */
  offer(candidate: number): void {
    if (this.#ends[this.#depth] === this.#candidates.length) this.#grow();
    const candidates = this.#candidates;
    const begin = this.#tried[this.#depth] as number;
    let place = this.#ends[this.#depth] as number;
    this.#ends[this.#depth] = place + 1;
    for (; place > begin && (candidates[place - 1] as number) > candidate; place--) {
      candidates[place] = candidates[place - 1] as number;
    }
    candidates[place] = candidate;
  }

  /** The next candidate, or -1 if all have been tried. */
  next(): number {
    const tried = this.#tried[this.#depth] as number;
    if (tried === this.#ends[this.#depth]) return -1;
    this.#tried[this.#depth] = tried + 1;
    return this.#candidates[tried] as number;
  }

  #grow(): void {
    const larger = new Int32Array(2 * this.#candidates.length);
    larger.set(this.#candidates);
    this.#candidates = larger;
  }
}
