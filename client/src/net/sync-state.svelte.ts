import type { ServerEventName } from '#shared/wire/events.ts';
import type { Connection } from './connection.ts';

/**
 * Tracks whether the page has caught up with the server after a lost connection. Being online is not enough: the
 * class may have moved on, and a request meant for the old question or act must not be sent into the new one.
 */
export class SyncState {
  #isStale = $state(false);
  #isOnline = true;
  readonly #waiters = new Set<() => void>();
  readonly #stops: readonly (() => void)[];

  /** Any one of `events` brings the page up to date. */
  constructor(connection: Pick<Connection, 'on' | 'onStatus'>, ...events: readonly ServerEventName[]) {
    this.#stops = [
      connection.onStatus(({ kind }) => {
        this.#isOnline = kind === 'online';
        if (!this.#isOnline) this.#isStale = true;
      }),
      ...events.map((event) =>
        connection.on(event, () => {
          if (this.#isStale) for (const wake of this.#waiters) wake();
          this.#isStale = false;
        }),
      ),
    ];
  }

  get isStale(): boolean {
    return this.#isStale;
  }

  get isOnline(): boolean {
    return this.#isOnline;
  }

  /** Resolves when the page next catches up and every handler of that event has run, or after `timeoutMs`. */
  nextResync(timeoutMs?: number): Promise<void> {
    return new Promise((resolve) => {
      const wake = (): void => {
        this.#waiters.delete(wake);
        clearTimeout(timer);
        resolve();
      };
      const timer = timeoutMs === undefined ? undefined : setTimeout(wake, timeoutMs);
      this.#waiters.add(wake);
    });
  }

  stop(): void {
    for (const stop of this.#stops) stop();
  }
}
