import { createSubscriber } from 'svelte/reactivity';

const REDUCED_MOTION = '(prefers-reduced-motion: reduce)';

let isKeptStill = false;
let notifyReaders: (() => void) | null = null;

const subscribe = createSubscriber((update) => {
  const query = matchMedia(REDUCED_MOTION);
  query.onchange = notifyReaders = update;
  return () => (query.onchange = notifyReaders = null);
});

/** Whether nothing should move. Reactive. Where there is no `matchMedia`, there is no screen either. */
export function prefersStillness(): boolean {
  if (typeof matchMedia !== 'function') return true;
  subscribe();
  return isKeptStill || matchMedia(REDUCED_MOTION).matches;
}

/** For one effect of a page: until its cleanup, the whole page behaves as it does with reduced motion. */
export function keepStill(): () => void {
  setKeptStill(true);
  return () => setKeptStill(false);
}

function setKeptStill(isStill: boolean): void {
  isKeptStill = isStill;
  document.documentElement.toggleAttribute('data-still', isStill);
  notifyReaders?.();
}
