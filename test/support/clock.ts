import type { Clock } from '#server/base/clock.ts';

/** A clock that a test turns by hand: everything due happens in order, at once. */
export class FakeClock implements Clock {
  #now = 1000;
  #wall: number;
  /** The next one is last. Tasks that are due at the same time run in the order in which they were set. */
  readonly #due: { at: number; task: () => void }[] = [];

  constructor(wall = Date.UTC(2026, 8, 1, 8)) {
    this.#wall = wall;
  }

  now(): number {
    return this.#now;
  }

  wall(): number {
    return this.#wall;
  }

  after(ms: number, task: () => void): () => void {
    const entry = { at: this.#now + ms, task };
    this.#due.splice(this.#due.findLastIndex(({ at }) => at > entry.at) + 1, 0, entry);
    return () => {
      const index = this.#due.lastIndexOf(entry);
      if (index >= 0) this.#due.splice(index, 1);
    };
  }

  every(ms: number, task: () => void): () => void {
    let cancel = () => {};
    const again = () => {
      cancel = this.after(ms, () => {
        again();
        task();
      });
    };
    again();
    return () => cancel();
  }

  /** Lets time pass, with a breath after everything that happens: what it began may have to wait for a disk. */
  async pass(
    ms: number,
    breathe: () => Promise<void> = () => new Promise((resolve) => setImmediate(resolve)),
  ): Promise<void> {
    const end = this.#now + ms;
    while (this.#due.length > 0 && this.#due.at(-1).at <= end) {
      const next = this.#due.pop();
      this.#set(next.at);
      next.task();
      await breathe();
    }
    this.#set(end);
  }

  #set(now: number): void {
    this.#wall += now - this.#now;
    this.#now = now;
  }
}
