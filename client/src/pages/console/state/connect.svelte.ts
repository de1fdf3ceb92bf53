import { WIRE_VERSION } from '../../../../../shared/wire/event.ts';
import type { ServerPayload } from '../../../../../shared/wire/events.ts';
import { WATCHER_EVENTS } from '../../../../../shared/wire/classroom.ts';
import { openConnection, type Connection } from '../../../net/connection.ts';
import { ConsoleClassroom } from './console-classroom.svelte.ts';
import { ClusterConsole } from './cluster-console.svelte.ts';

/** Connects as the instructor. `secret` is asked at each attempt, because it can be changed meanwhile. */
export function connectConsole(code: string, secret: () => string): ConnectedConsole {
  let connected: ConnectedConsole | null = null;
  const connection = openConnection(code, WATCHER_EVENTS, () => {
    const cluster = connected?.clusterConsole?.recording;
    return {
      wire: WIRE_VERSION,
      role: 'instructor',
      secret: secret(),
      // Who comes back wants to see what they saw. Where that is over, the server has something newer.
      ...(cluster === undefined ? {} : { cluster }),
    };
  });
  connected = new ConnectedConsole(code, connection);
  return connected;
}

/** A console connected to its classroom. */
export class ConnectedConsole {
  readonly classroom: ConsoleClassroom;
  /** The cluster that it looks at; null until the first recording has come. */
  clusterConsole: ClusterConsole | null = $state.raw(null);
  readonly #connection: Connection;
  readonly #stops: readonly (() => void)[];

  constructor(code: string, connection: Connection) {
    this.#connection = connection;
    this.classroom = new ConsoleClassroom(code, connection);
    this.#stops = [
      this.classroom.listen(connection),
      connection.on('recording', (payload) => this.#take(payload)),
    ];
  }

  /** Comes back after having been sent away. */
  reconnect(): void {
    this.#connection.reconnect();
  }

  close(): void {
    for (const stop of this.#stops) stop();
    this.clusterConsole?.stop();
    this.classroom.connection.stop();
    this.#connection.close();
  }

  /** The same recording comes again after a reconnection; another one when the console looks elsewhere, or an act begins. */
  #take(payload: ServerPayload<'recording'>): void {
    const { id } = payload.header;
    let { clusterConsole } = this;
    if (clusterConsole?.recording !== id) {
      clusterConsole?.stop();
      clusterConsole = new ClusterConsole(this.classroom, this.#connection, id);
      this.clusterConsole = clusterConsole;
    }
    clusterConsole.live.takeRecording(payload);
  }
}
