import type { Attachment } from 'svelte/attachments';
import { on } from 'svelte/events';

const SHOWN = 'quorum-call:shown';

/** Tells the page that has this one in a frame that there is something to see. */
export function announceShown(): void {
  window.frameElement?.dispatchEvent(new Event(SHOWN));
}

/** For a frame whose page calls `announceShown`. */
export function whenShown(listener: () => void): Attachment<HTMLIFrameElement> {
  return (frame) => on(frame, SHOWN, listener);
}
