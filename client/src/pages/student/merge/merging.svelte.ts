import type { Value } from '#shared/sim/operation.ts';
import type { ServerPayload } from '#shared/wire/events.ts';
import type { Connection, RequestResult } from '#client/src/net/connection.ts';
import { requestWithRetry } from '#client/src/net/send-with-retry.ts';
import { SyncState } from '#client/src/net/sync-state.svelte.ts';

export type OpenMerge = NonNullable<ServerPayload<'merging'>['open']>;

/** This student's part in the class's merge. */
export class Merging {
  #state = $state.raw<ServerPayload<'merging'> | null>(null);
  readonly #connection: Connection;
  readonly #sync: SyncState;

  constructor(connection: Connection) {
    this.#connection = connection;
    this.#sync = new SyncState(connection, 'class');
    connection.on('merging', (state) => (this.#state = state));
    connection.on('part', ({ act }) => {
      if (act !== this.#state?.act) this.#state = null;
    });
  }

  get open(): OpenMerge | null {
    return this.#state?.open ?? null;
  }

  /** Whether a conflict should be left for the class to merge. */
  get isReserved(): boolean {
    return this.#state?.isReserved ?? false;
  }

  /** Retries until the server has answered or the merge is over. */
  propose(merge: number, keep: Value[]): Promise<RequestResult<'propose'>> {
    const act = this.#state?.act;
    return requestWithRetry(
      this.#connection,
      'propose',
      { merge, keep },
      {
        sync: this.#sync,
        shouldGiveUp: ({ code }) =>
          code === 'refused' || this.open?.number !== merge || this.#state?.act !== act,
      },
    );
  }

  stop(): void {
    this.#state = null;
    this.#sync.stop();
  }
}
