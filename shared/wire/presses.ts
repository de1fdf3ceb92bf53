import * as v from 'valibot';
import { RequestId } from '#shared/engine/request-id.ts';
import { Count, type ServerEvent } from './event.ts';

/** The events with which a teacher changes the class. Each payload may also have the field `seen`. */
export const PRESS_EVENTS = ['cue', 'command', 'everywhere', 'step', 'people', 'bots', 'show'] as const;
export type PressEvent = (typeof PRESS_EVENTS)[number];

export function isPressEvent(event: string): event is PressEvent {
  return PRESS_EVENTS.some((name) => name === event);
}

const Opaque = v.pipe(v.string(), v.maxLength(100));

const Revision = v.strictObject({
  /** Changes whenever a server loads the class. `presses` then starts again from 0. */
  run: Opaque,
  presses: Count,
  act: Count,
  /** A digest of the step that the class is at. Unlike `presses`, it outlasts a restart. */
  step: Opaque,
});
export type Revision = v.InferOutput<typeof Revision>;

/** What a console showed when its teacher pressed. */
export const Seen = v.strictObject({
  /** A random ID, the same in all requests of one console. */
  console: RequestId,
  /** Counts this console's presses. The requests of one press share its number. */
  press: Count,
  revision: Revision,
  /** How many of `revision.presses` the teacher has had time to notice. */
  noticed: Count,
});
export type Seen = v.InferOutput<typeof Seen>;

/**
 * Counts the presses that the class has accepted from all consoles. Send it back in `seen`, so that a late press is
 * refused.
 */
export const REVISION_EVENT = {
  roles: ['instructor'],
  schema: Revision,
} as const satisfies ServerEvent;
