import type { Clock } from '../base/clock.ts';
import { ApiError } from './route.ts';

/** A few milliseconds of work. */
const REQUESTS_PER_TURN = 8;
/** Several lecture halls at once. */
const WAITING_MAX = 5000;

/** Spreads the requests that a whole class sends at once over turns of the event loop, so that live classes keep running. */
export class RequestPacer {
  readonly #clock: Clock;
  readonly #waiting: (() => void)[] = [];
  /** How many requests this turn has let through. */
  #admitted = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Resolves when a request may do its work, in the order of arrival. Rejects with ApiError if too many are waiting. */
  async turn(): Promise<void> {
    if (this.#admitted < REQUESTS_PER_TURN) return this.#admit();
    if (this.#waiting.length >= WAITING_MAX)
      throw new ApiError(
        503,
        'overloaded',
        'The server has too many requests waiting. Try again in a moment.',
      );
    await new Promise<void>((resolve) => this.#waiting.push(resolve));
  }

  #admit(): void {
    if (this.#admitted++ === 0) this.#clock.after(0, () => this.#nextTurn());
  }

  #nextTurn(): void {
    this.#admitted = 0;
    for (const resume of this.#waiting.splice(0, REQUESTS_PER_TURN)) {
      this.#admit();
      resume();
    }
  }
}
