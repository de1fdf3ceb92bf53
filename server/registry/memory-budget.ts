import type { Clock } from '#server/base/clock.ts';
import type { Heap } from '#server/platform/platform.ts';

/**
 * How much of the heap may be in use. Classes are opened only up to the lower share, so that the open ones can go on,
 * and the marks of the others can still be read.
 */
const SHARE = { open: 0.6, continue: 0.8 };
export type MemoryUse = keyof typeof SHARE;

/** While a classroom file is parsed, memory holds its text, its JSON and the checked copy. */
const HEAP_PER_FILE_BYTE = 6;
/** A collection pauses every class, so it is repeated sooner only if it can free at least this many bytes. */
const COLLECT = { everyMs: 5000, garbageMin: 8_000_000 };

/** Tells whether more fits into memory. It measures the heap, because what a class takes depends on all that it has done. */
export class MemoryBudget {
  readonly #heap: Heap | null;
  readonly #clock: Clock;
  readonly #dropCaches: () => void;
  #collectedAt = -Infinity;
  /** An estimate of what has become garbage since then. */
  #garbage = 0;

  /** Without a heap to measure, everything fits. */
  constructor(heap: Heap | null, clock: Clock, dropCaches: () => void) {
    this.#heap = heap;
    this.#clock = clock;
    this.#dropCaches = dropCaches;
  }

  /** `fileBytes`: the size of a classroom file that is about to be parsed. */
  hasRoomTo(use: MemoryUse, fileBytes = 0): boolean {
    const heap = this.#heap;
    if (heap === null) return true;
    const needed = HEAP_PER_FILE_BYTE * fileBytes;
    const fits = (): boolean => heap.used() + needed <= SHARE[use] * heap.limit;
    if (!fits()) this.#free(heap);
    if (!fits()) return false;
    this.#garbage += needed;
    return true;
  }

  /** Notes that classes were unloaded. */
  released(): void {
    this.#garbage = Infinity;
  }

  #free(heap: Heap): void {
    this.#dropCaches();
    const isRecent = this.#clock.now() - this.#collectedAt < COLLECT.everyMs;
    if (isRecent && this.#garbage < COLLECT.garbageMin) return;
    heap.collect();
    this.#collectedAt = this.#clock.now();
    this.#garbage = 0;
  }
}
