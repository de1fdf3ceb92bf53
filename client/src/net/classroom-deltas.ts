import { patch } from '../../../shared/base/delta.ts';
import type { ServerPayload } from '../../../shared/wire/events.ts';

type EventHandler = (event: string, payload: unknown) => void;

/**
 * Turns each `classroom-delta` into a full `classroom` event, so that pages need not know about deltas. `resync` is
 * called if one does not fit; a new connection starts with the full state.
 */
export function expandDeltas(onEvent: EventHandler, resync: () => void): EventHandler {
  let classroom: unknown = null;
  return (event, payload) => {
    if (event === 'classroom') classroom = payload;
    if (event !== 'classroom-delta') return onEvent(event, payload);
    try {
      classroom = patch(classroom, (payload as ServerPayload<'classroom-delta'>).delta);
    } catch (error) {
      console.error(error);
      return resync();
    }
    onEvent('classroom', classroom);
  };
}
