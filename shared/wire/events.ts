import * as v from 'valibot';
import { WATCHER_EVENTS } from './classroom.ts';
import { Count, Token, type ClientEvent, type ServerEvent } from './event.ts';
import { Reply } from './refusals.ts';
import { STUDENT_EVENTS } from './student.ts';

const EVERY = {
  wire: Count,
  /** The page's engine. If it is older than the class's, the page is told to reload. */
  engine: v.optional(Count),
};

const LOOK = {
  /** The recording of the cluster to show. Defaults to the wall's first cluster. */
  cluster: v.optional(v.string()),
};

/** Sent with the connection itself, as Socket.IO's `auth`; the room code is in the query, as `room`. */
export const Hello = v.variant('role', [
  v.strictObject({
    ...EVERY,
    role: v.literal('student'),
    /** The seat's resume token; without one the student still has to `join`. */
    token: v.nullable(Token),
    /** How many of the node's inputs this browser already has, and from which run of the server. */
    resume: v.nullable(v.strictObject({ run: v.string(), inputs: Count })),
  }),
  v.strictObject({ ...EVERY, ...LOOK, role: v.literal('instructor'), secret: Token }),
  v.strictObject({ ...EVERY, ...LOOK, role: v.literal('screen') }),
]);
export type Hello = v.InferOutput<typeof Hello>;

/** All events that a browser may send. docs/reference/wire.md describes those that programs can rely on. */
export const CLIENT_EVENTS = {
  ...STUDENT_EVENTS.client,
  ...WATCHER_EVENTS.client,
  /**
   * Changes nothing and is answered at once, so that a page can tell a stalled connection from a quiet class or a slow
   * request. `slowAfterMs` is the setting `SLOW_AFTER_MS`.
   */
  ping: {
    roles: ['student', 'instructor', 'screen'],
    schema: v.strictObject({}),
    reply: Reply({ slowAfterMs: Count }),
    limit: { perSecond: 5, burst: 20 },
  },
} as const satisfies Record<string, ClientEvent>;

export type ClientEventName = keyof typeof CLIENT_EVENTS;
export type ClientPayload<E extends ClientEventName> = v.InferOutput<(typeof CLIENT_EVENTS)[E]['schema']>;
export type ClientReply<E extends ClientEventName> = v.InferOutput<(typeof CLIENT_EVENTS)[E]['reply']>;

/** All events that the server may send. */
export const SERVER_EVENTS = {
  ...STUDENT_EVENTS.server,
  ...WATCHER_EVENTS.server,
} as const satisfies Record<string, ServerEvent>;

export type ServerEventName = keyof typeof SERVER_EVENTS;
export type ServerPayload<E extends ServerEventName> = v.InferOutput<(typeof SERVER_EVENTS)[E]['schema']>;

/** The events in the form of Socket.IO's type parameters. */
export type ClientToServer = {
  [E in ClientEventName]: (payload: ClientPayload<E>, ack: (reply: ClientReply<E>) => void) => void;
};
export type ServerToClient = { [E in ServerEventName]: (payload: ServerPayload<E>) => void };
