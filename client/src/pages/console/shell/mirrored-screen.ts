import { removeKeyFromAddress } from '../../../net/instructor-key.ts';
import { theme } from '../../../ui/theme.svelte.ts';

/** Prepares the page for a projector that mirrors it. Returns a function that undoes the theme. */
export function prepareForMirror(): () => void {
  // The key is still in the address if this browser could not store it.
  removeKeyFromAddress(location);
  // As on the wall: a projector washes dark pages out.
  if (theme.choice === 'auto') document.documentElement.dataset.theme = 'light';
  return () => (document.documentElement.dataset.theme = theme.shown);
}
