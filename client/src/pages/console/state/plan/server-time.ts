import { createSubscriber } from 'svelte/reactivity';

/** The clock shows whole minutes. */
const TICK_MS = 5000;

/** The server's time, which a laptop's own clock may not agree with. */
export class ServerTime {
  #offsetMs = 0;
  #update = (): void => undefined;
  readonly #subscribe = createSubscriber((update) => {
    this.#update = update;
    const timer = setInterval(update, TICK_MS);
    return () => clearInterval(timer);
  });

  /** Milliseconds since 1970. Reactive. */
  get now(): number {
    this.#subscribe();
    return Date.now() + this.#offsetMs;
  }

  set(now: number): void {
    this.#offsetMs = now - Date.now();
    this.#update();
  }

  /** A time of the server, as this computer's clock shows it. */
  toLocal(time: number): Date {
    return new Date(time - this.#offsetMs);
  }
}
