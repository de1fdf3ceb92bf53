import { patch } from '#shared/base/delta.ts';
import { frameDecompressor } from '#shared/wire/compressed-frames.ts';
import type { ServerPayload } from '#shared/wire/events.ts';

type EventHandler = (event: string, payload: unknown) => void;

/**
 * Decompresses frames and turns each `classroom-delta` into a full `classroom` event, so that pages need not know about
 * either. `resync` is called if one does not fit; a new connection depends on nothing that came before it.
 */
export function expandEvents(onEvent: EventHandler, resync: () => void): EventHandler {
  const decompress = frameDecompressor();
  let classroom: unknown = null;

  function expand(event: string, payload: unknown): Parameters<EventHandler> {
    if (event === 'frame' && typeof payload === 'string') return [event, JSON.parse(decompress(payload))];
    if (event === 'classroom') classroom = payload;
    if (event !== 'classroom-delta') return [event, payload];
    classroom = patch(classroom, (payload as ServerPayload<'classroom-delta'>).delta);
    return ['classroom', classroom];
  }

  return (event, payload) => {
    let expanded: Parameters<EventHandler>;
    try {
      expanded = expand(event, payload);
    } catch (error) {
      console.error(error);
      return resync();
    }
    onEvent(...expanded);
  };
}
