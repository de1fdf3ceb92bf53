import type { GenericSchema } from 'valibot';
import type { RoundBoardId } from '#shared/boards/boards.ts';
import { isRevealed } from '#shared/round/phases.ts';
import type { ServerPayload } from '#shared/wire/events.ts';
import type { OwnRoundView } from '#shared/wire/own-round.ts';
import type { Connection } from '#client/src/net/connection.ts';
import { requestWithRetry, type SendFailure } from '#client/src/net/send-with-retry.ts';
import { SyncState } from '#client/src/net/sync-state.svelte.ts';
import type { LocalNode } from './seat.svelte.ts';
import type { UndeliveredRequests } from './undelivered-requests.svelte.ts';

/** This student's part in a round on any board but the canvas. */
export class OwnRound {
  #state = $state.raw<ServerPayload<'own-round'> | null>(null);
  readonly #connection: Connection;
  readonly #sync: SyncState;
  readonly #undelivered: UndeliveredRequests;

  constructor(connection: Connection, undelivered: UndeliveredRequests, seat: LocalNode) {
    this.#undelivered = undelivered;
    this.#connection = connection;
    this.#sync = new SyncState(connection, 'class');
    connection.on('own-round', (state) => {
      const wasHealed = isHealed(this.view);
      this.#state = state;
      if (state.round.setup !== null || wasHealed || !isHealed(state.round)) return;
      // Free play refuses nothing, so a request that has missed the partition simply runs after it.
      const round = this.#round;
      seat.pendingRequests.reportLate(seat.nodeView?.now ?? 0, (ref, request) =>
        undelivered.add(round, { ref, request }),
      );
    });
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

  /** This round's requests that did not reach the server in time. */
  undelivered<T>(schema: GenericSchema<unknown, T>): T[] {
    return this.#undelivered.of(this.#round, schema);
  }

  /** Retries until the server has answered. Resolves to null if the request was accepted. */
  send(request: object): Promise<SendFailure | null> {
    return this.#undelivered.track(this.#round, request, this.#send(request), () => this.view?.phase);
  }

  stop(): void {
    this.#state = null;
    this.#sync.stop();
  }

  get #round(): string {
    return `${this.#state?.act} round ${this.view?.number}`;
  }

  async #send(request: object): Promise<SendFailure | null> {
    const payload = { act: this.#state?.act ?? 0, round: this.view?.number ?? 0, request };
    const reply = await requestWithRetry(this.#connection, 'round-request', payload, {
      sync: this.#sync,
      shouldGiveUp: ({ code }) =>
        code === 'refused' || code === 'ended' || this.view?.number !== payload.round,
    });
    return reply.ok ? null : reply;
  }
}

function isHealed(view: OwnRoundView | null): boolean {
  return view !== null && (view.phase === 'catch-up' || isRevealed(view.phase));
}
