import type { OwnRound, Turn } from '#shared/teaching/decisions/decision-view.ts';
import type { Connection } from '#client/src/net/connection.ts';
import { SyncState } from '#client/src/net/sync-state.svelte.ts';

/** What the server says about decisions by hand. Every phone loads this; the rest of the folder comes on demand. */
export class Turns {
  /** Null in an act without such decisions. */
  turn: Turn | null = $state.raw(null);
  /** When `turn` arrived, by `performance.now()`. */
  receivedAt = $state(0);
  rounds: readonly OwnRound[] = $state.raw([]);
  act = $state(0);
  readonly connection: Pick<Connection, 'request' | 'keep'>;
  readonly sync: SyncState;

  constructor(connection: Pick<Connection, 'request' | 'keep' | 'on' | 'onStatus'>) {
    this.connection = connection;
    this.sync = new SyncState(connection, 'part');
    connection.on('part', ({ act }) => {
      if (act !== this.act) this.turn = null;
      this.act = act;
    });
    connection.on('turn', ({ turn }) => {
      this.turn = turn;
      this.receivedAt = performance.now();
    });
    connection.on('moves', ({ rounds }) => (this.rounds = rounds));
  }
}
