import { WATCHER_EVENTS } from '../../../../../shared/wire/classroom.ts';
import { WIRE_VERSION } from '../../../../../shared/wire/event.ts';
import { ConnectionState } from '../../../live/connection.svelte.ts';
import { LiveCluster } from '../../../live/live-cluster.svelte.ts';
import { openConnection, type Connection } from '../../../net/connection.ts';

/** A socket of the wall and the cluster that it is shown: a socket looks at one. */
export class Sight {
  readonly socket: Connection;
  readonly connection: ConnectionState;
  readonly live: LiveCluster;
  readonly #ends: readonly (() => void)[];

  /** `cluster`: the recording of the one to look at; null: whichever the wall shows first. Asked before each connection. */
  constructor(code: string, cluster: () => string | null, open = openConnection) {
    this.socket = open(code, WATCHER_EVENTS, () => {
      const chosen = cluster();
      return { wire: WIRE_VERSION, role: 'screen', ...(chosen === null ? {} : { cluster: chosen }) };
    });
    this.connection = new ConnectionState(this.socket);
    this.live = new LiveCluster({ resync: () => this.socket.reconnect() });
    this.#ends = [this.live.listen(this.socket), this.live.start()];
  }

  /** The recording that is shown; null until it has come and there is a picture of it. */
  get shows(): string | null {
    return this.live.networkView === null ? null : (this.live.simulation?.header.id ?? null);
  }

  close(): void {
    for (const end of this.#ends) end();
    this.connection.stop();
    this.socket.close();
  }
}
