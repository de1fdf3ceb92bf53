import * as v from 'valibot';

/** Why a request was refused. Every refusal is definite: nothing was changed. */
export const RefusalCode = v.picklist([
  /** The payload does not match the event's schema. */
  'malformed',
  /** This role may not send the event. */
  'not-allowed',
  /** More requests than the event's limit. */
  'too-fast',
  /** The command is impossible in the current state. The message names the field. */
  'refused',
  /** There is no free seat. */
  'full',
  /** The instructor is not admitting more students. */
  'locked',
  /** This browser was blocked by the instructor. */
  'blocked',
  /** The student has no seat yet. */
  'no-seat',
  /** The classroom is over. */
  'ended',
  /** The server cannot record, for example because its disk is full, so it accepts no commands. */
  'cannot-record',
  /** A server error. The details are in its log. */
  'internal',
]);
export type RefusalCode = v.InferOutput<typeof RefusalCode>;

/** Why a connection was refused: the message of Socket.IO's `connect_error`. */
export const CONNECTION_REFUSALS = ['no-room', 'not-allowed', 'reload', 'ended', 'crowded'] as const;
export type ConnectionRefusal = (typeof CONNECTION_REFUSALS)[number];

export const Refusal = v.strictObject({
  ok: v.literal(false),
  code: RefusalCode,
  /** One sentence for logs and programs, in English. */
  message: v.string(),
  /** Tells refusals with the same code apart, so that a page can word them: see `refusal-reasons.ts`. */
  reason: v.optional(v.string()),
  /** The values that the reason's sentence needs. */
  values: v.optional(v.record(v.string(), v.union([v.string(), v.number()]))),
});
export type Refusal = v.InferOutput<typeof Refusal>;

/** The reply to an event: a result or a refusal. */
export function Reply<E extends v.ObjectEntries>(entries: E) {
  return v.variant('ok', [v.strictObject({ ok: v.literal(true), ...entries }), Refusal]);
}

/** The reply to a command: its position in the recording. */
export const Recorded = Reply({ seq: v.pipe(v.number(), v.safeInteger(), v.minValue(0)) });
