import type { Playback } from './playback.svelte.ts';

/** A frame, as the teacher's Step knows it. Virtual milliseconds. */
export const FRAME_MS = 100;
const SKIP_MS = 1000;

/** Does what a key stands for. False if it stands for nothing, or belongs to the control that has the focus. */
export function steer(playback: Playback, event: KeyboardEvent): boolean {
  const isWithin = (selector: string): boolean =>
    event.target instanceof Element && event.target.closest(selector) !== null;
  const hasModifier = event.ctrlKey || event.metaKey || event.altKey;
  const isCovered = document.querySelector('dialog[open]') !== null;
  if (hasModifier || isCovered || event.defaultPrevented || isWithin(ownersOf(event.key))) return false;
  const { run, track, offset } = playback;
  const at = track.timeOf(playback.place);
  switch (event.key) {
    case ' ':
      if (isWithin('button, [role=button], a, summary')) return false;
      playback.toggle();
      return true;
    case 'ArrowLeft':
    case 'ArrowRight': {
      if (isWithin('[data-node]')) return false;
      const direction = event.key === 'ArrowRight' ? 1 : -1;
      if (isWithin('[type=range]') || event.shiftKey) playback.scrubTo(offset + direction * SKIP_MS);
      else playback[direction === 1 ? 'next' : 'previous']();
      return true;
    }
    case 'PageDown':
      playback.next();
      return true;
    case 'PageUp':
      playback.previous();
      return true;
    case 'Home':
    case 'End':
      playback.scrubTo(event.key === 'Home' ? 0 : track.length);
      return true;
    case ',':
    case '>':
      playback.seek(at + (event.key === '>' ? FRAME_MS : -FRAME_MS));
      return true;
    case '.':
      if (run !== null) playback.seek(run.stepToEvent(at));
      return true;
    default:
      return false;
  }
}

/** The controls that keep a key for themselves. A clicker must work even while a list, such as the speed, has the focus. */
function ownersOf(key: string): string {
  if (key === 'PageDown' || key === 'PageUp') return 'textarea';
  const fields = 'textarea, input:not([type=range])';
  return key === 'ArrowLeft' || key === 'ArrowRight' ? fields : `${fields}, select`;
}
