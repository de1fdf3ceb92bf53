import type { RoundBoardId } from '#shared/boards/boards.ts';
import type { ServerPayload } from '#shared/wire/events.ts';
import type { OwnRoundView } from '#shared/wire/own-round.ts';
import type { Connection } from '../../../net/connection.ts';
import { sendWithRetry, type SendFailure } from '../../../net/send-with-retry.ts';
import { SyncState } from '../../../net/sync-state.svelte.ts';

/** This student's part in a round on any board but the canvas. */
export class OwnRound {
  #state = $state.raw<ServerPayload<'own-round'> | null>(null);
  readonly #connection: Connection;
  readonly #sync: SyncState;

  constructor(connection: Connection) {
    this.#connection = connection;
    this.#sync = new SyncState(connection, 'class');
    connection.on('own-round', (state) => (this.#state = state));
    connection.on('part', ({ act }) => {
      if (act !== this.#state?.act) this.#state = null;
    });
  }

  get view(): OwnRoundView | null {
    return this.#state?.round ?? null;
  }

  /** Null unless the class plays this board. */
  on<B extends RoundBoardId>(board: B): OwnRoundView<B> | null {
    return this.view?.board === board ? (this.view as OwnRoundView<B>) : null;
  }

  /** Retries until the server has answered. Resolves to null if the request was accepted. */
  async send(request: object): Promise<SendFailure | null> {
    const payload = { act: this.#state?.act ?? 0, round: this.view?.number ?? 0, request };
    const reply = await sendWithRetry(() => this.#connection.request('round-request', payload), {
      sync: this.#sync,
      shouldGiveUp: ({ code }) =>
        code === 'refused' || code === 'ended' || this.view?.number !== payload.round,
    });
    return reply.ok ? null : reply;
  }

  stop(): void {
    this.#state = null;
    this.#sync.stop();
  }
}
