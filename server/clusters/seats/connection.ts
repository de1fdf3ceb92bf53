import type { ServerEventName, ServerPayload } from '#shared/wire/events.ts';

/** A student's ID, such as `p7`. It stays the same across the classroom's acts. */
export type PersonId = string;

/** Why the server closes a connection. */
export type GoneReason = ServerPayload<'gone'>['reason'];

/** A connection to one browser, independent of the transport. */
export interface Connection {
  readonly open: boolean;
  /** The send buffer is backed up, so updates should be skipped. */
  readonly congested: boolean;
  /** It uses long polling because its network blocks WebSockets. */
  readonly polls: boolean;
  /** It has asked for `classroom-delta` events. */
  readonly acceptsDeltas: boolean;
  send<E extends ServerEventName>(event: E, payload: ServerPayload<E>): void;
  /** Sends the reason and closes the connection. */
  disconnectWith(reason: GoneReason, retryAfterMs?: number): void;
}
