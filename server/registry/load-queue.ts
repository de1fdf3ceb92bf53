import type { Clock } from '../clock.ts';
import type { Pause } from '../stores/store.ts';

/** Each holds a recording in memory while it is opened. */
const AT_ONCE_MAX = 4;
/** Work between two turns of everybody else, milliseconds. */
const SLICE_MS = 20;

type Waiting = { readonly lastUsed: number; readonly start: () => void };

/**
 * Opens classes a slice at a time, so that those that are open already go on. After a restart many are asked for at
 * once: the one that was used last comes first, and a few at a time take turns, so that a slow one does not hold up all.
 */
export class LoadQueue {
  readonly #clock: Clock;
  readonly #waiting: Waiting[] = [];
  readonly #turns: (() => void)[] = [];
  #underWay = 0;
  #isTurning = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Does `work` when it is its turn. `lastUsed`: calendar milliseconds. */
  async do<T>(lastUsed: number, work: (pause: Pause) => Promise<T>): Promise<T> {
    if (this.#underWay >= AT_ONCE_MAX) {
      await new Promise<void>((start) => this.#waiting.push({ lastUsed, start }));
    } else this.#underWay++;
    try {
      return await work(this.#pauses());
    } finally {
      this.#next();
    }
  }

  /** Gives the place of the one that is done to the next. */
  #next(): void {
    const next = this.#waiting.sort((a, b) => b.lastUsed - a.lastUsed).shift();
    if (next === undefined) this.#underWay--;
    else next.start();
  }

  #pauses(): Pause {
    let until = this.#clock.now() + SLICE_MS;
    return async () => {
      if (this.#clock.now() < until) return;
      await new Promise<void>((resolve) => {
        this.#turns.push(resolve);
        this.#turn();
      });
      until = this.#clock.now() + SLICE_MS;
    };
  }

  /** Lets one go on after everything else that waits has been served. */
  #turn(): void {
    if (this.#isTurning) return;
    this.#isTurning = true;
    this.#clock.after(0, () => {
      this.#isTurning = false;
      this.#turns.shift()?.();
      if (this.#turns.length > 0) this.#turn();
    });
  }
}
