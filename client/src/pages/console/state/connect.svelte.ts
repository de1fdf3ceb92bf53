import { WIRE_VERSION } from '#shared/wire/event.ts';
import type { ServerPayload } from '#shared/wire/events.ts';
import { WATCHER_EVENTS } from '#shared/wire/classroom.ts';
import { openConnection, type Connection } from '#client/src/net/connection.ts';
import { ConsoleClassroom } from './console-classroom.svelte.ts';
import { ClusterConsole } from './cluster-console.svelte.ts';

/** Connects as the instructor. `secret` is called on each attempt, because the secret can be rotated. */
export function connectConsole(code: string, secret: () => string): ConnectedConsole {
  let connected: ConnectedConsole | null = null;
  const connection = openConnection(code, WATCHER_EVENTS, () => {
    const cluster = connected?.clusterConsole?.recording;
    return {
      wire: WIRE_VERSION,
      role: 'instructor',
      secret: secret(),
      // Reconnect to the same cluster. If its act is over, the server sends a current one.
      ...(cluster === undefined ? {} : { cluster }),
    };
  });
  connected = new ConnectedConsole(code, connection, secret);
  return connected;
}

export class ConnectedConsole {
  readonly classroom: ConsoleClassroom;
  /** The cluster in view; null until the first recording arrives. */
  clusterConsole: ClusterConsole | null = $state.raw(null);
  readonly #connection: Connection;
  readonly #stops: readonly (() => void)[];

  constructor(code: string, connection: Connection, secret: () => string) {
    this.#connection = connection;
    this.classroom = new ConsoleClassroom(code, connection, secret);
    this.#stops = [
      this.classroom.listen(connection),
      connection.on('recording', (payload) => this.#onRecording(payload)),
    ];
  }

  /** Reconnects after the server has ended the session. */
  reconnect(): void {
    this.#connection.reconnect();
  }

  close(): void {
    for (const stop of this.#stops) stop();
    this.clusterConsole?.stop();
    this.classroom.connection.stop();
    this.#connection.close();
  }

  /** A reconnection resends the same recording. Switching clusters or starting an act sends a different one. */
  #onRecording(payload: ServerPayload<'recording'>): void {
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
