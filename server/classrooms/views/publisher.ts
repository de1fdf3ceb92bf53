import type { ServerEventName, ServerPayload } from '../../../shared/wire/events.ts';
import type { Connection } from '../../clusters/seats/connection.ts';

/** One part of a view. It is sent when its `key` differs from the one that the connection was last sent. */
export type Message = {
  readonly event: ServerEventName;
  readonly key: string;
  readonly send: (connection: Connection) => void;
};

export function message<E extends ServerEventName>(
  event: E,
  payload: ServerPayload<E>,
  key = JSON.stringify(payload),
): Message {
  return { event, key, send: (connection) => connection.send(event, payload) };
}

/** Sends each connection what has changed in its view. A new connection gets all of it, nulls included. */
export class Publisher {
  readonly #sent = new WeakMap<Connection, Map<ServerEventName, string>>();

  publish(connection: Connection, view: readonly Message[]): void {
    const sent = this.#sent.get(connection) ?? new Map<ServerEventName, string>();
    this.#sent.set(connection, sent);
    for (const { event, key, send } of view) {
      if (sent.get(event) === key) continue;
      sent.set(event, key);
      send(connection);
    }
  }
}
