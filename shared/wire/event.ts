import * as v from 'valibot';

/** The version of the socket contract. It changes only when docs/reference/wire.md breaks a program. */
export const WIRE_VERSION = 5;

/** A connection's role. Permissions depend on this alone, never on a message's content. */
export type Role = 'student' | 'instructor' | 'screen';

/** A rate limit for each socket. */
export type Limit = { readonly perSecond: number; readonly burst: number };

/** An event from a browser to the server. The reply goes in the acknowledgement, if one was requested. */
export interface ClientEvent {
  readonly roles: readonly Role[];
  readonly schema: v.GenericSchema;
  readonly reply: v.GenericSchema;
  readonly limit: Limit;
}

/** One event from the server to a browser. */
export interface ServerEvent {
  readonly roles: readonly Role[];
  readonly schema: v.GenericSchema;
}

/** The events that one kind of page sends and receives. A page loads only its own contract's schemas. */
export interface Contract {
  readonly client: Readonly<Record<string, ClientEvent>>;
  readonly server: Readonly<Record<string, ServerEvent>>;
}

export const Count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
export const Token = v.pipe(v.string(), v.regex(/^[A-Za-z0-9_-]{20,64}$/));
/** A person's name as typed. The server cleans and shortens it. */
export const PersonName = v.pipe(v.string(), v.maxLength(200));
/** A student number, username or email address, by which a course site knows the student. */
export const STUDENT_ID_MAX = 254;
export const StudentId = v.pipe(v.string(), v.maxLength(STUDENT_ID_MAX));

/** Plain data that is validated where it is used. A full schema of the kernel's state would duplicate the kernel. */
export const uncheckedSchema = <T>(): v.GenericSchema<unknown, T> =>
  v.custom<T>((value) => typeof value === 'object' && value !== null);

/** The last event on a socket, with the reason. A page reconnects automatically only after `draining`. */
export const GONE = {
  roles: ['student', 'instructor', 'screen'],
  schema: v.strictObject({
    reason: v.picklist(['superseded', 'removed', 'blocked', 'ended', 'draining', 'rotated', 'flooding']),
    retryAfterMs: v.nullable(Count),
  }),
} as const satisfies ServerEvent;
