import type { ServerEventName } from '../../../shared/wire/events.ts';
import type { Connection } from './connection.ts';

/**
 * Tracks whether the page has caught up with the server after a lost connection. Being online is not enough: the
 * class may have moved on, and a request meant for the old question or act must not be sent into the new one.
 */
export class SyncState {
  #isStale = $state(false);
  readonly #waiters: (() => void)[] = [];
  readonly #stops: readonly (() => void)[];

  /** Any one of `events` brings the page up to date. */
  constructor(connection: Pick<Connection, 'on' | 'onStatus'>, ...events: readonly ServerEventName[]) {
    this.#stops = [
      connection.onStatus(({ kind }) => {
        if (kind !== 'online') this.#isStale = true;
      }),
      ...events.map((event) =>
        connection.on(event, () => {
          if (this.#isStale) for (const resolve of this.#waiters.splice(0)) resolve();
          this.#isStale = false;
        }),
      ),
    ];
  }

  get isStale(): boolean {
    return this.#isStale;
  }

  /** Resolves when the page next catches up, after every handler of that event has run. */
  nextResync(): Promise<void> {
    return new Promise((resolve) => this.#waiters.push(resolve));
  }

  stop(): void {
    for (const stop of this.#stops) stop();
  }
}
