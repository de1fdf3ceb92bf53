import { sleep, type Clock } from '../clock.ts';
import { Slices } from './recording/slices.ts';

/** The result is no longer needed: the class was closed or the request was aborted. */
export class Cancelled extends Error {
  override readonly name = 'Cancelled';
}

/** Runs long computations a few milliseconds at a time, so that other classes are served in between. */
export class Background {
  readonly #clock: Clock;
  #isCancelled = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Throws Cancelled, or whatever `work` throws. */
  async run<T>(work: Generator<unknown, T>): Promise<T> {
    const slices = new Slices(work, this.#clock);
    for (;;) {
      await this.pause();
      const result = slices.next();
      if (result !== null) return result[0];
    }
  }

  /** Yields to the event loop. Throws Cancelled. */
  async pause(): Promise<void> {
    await sleep(this.#clock, 0);
    if (this.#isCancelled) throw new Cancelled('the work was cancelled');
  }

  cancel(): void {
    this.#isCancelled = true;
  }
}
