import { SvelteMap } from 'svelte/reactivity';
import { retryLoad } from '../../../net/retry-load.ts';
import type { StudentState } from '../student-state.svelte.ts';
import type { PhoneMode } from './mode.ts';

/** One module for each activity. A phone fetches only those that its class plays. */
const MODES = {
  canvas: () => import('./canvas.ts'),
  challenge: () => import('./challenge.ts'),
  'free-play': () => import('./free-play.ts'),
  lesson: () => import('./lesson.ts'),
} satisfies Record<string, () => Promise<{ readonly mode: PhoneMode }>>;

export type ModeName = keyof typeof MODES;

const loaded = new SvelteMap<ModeName, PhoneMode>();

export function modeNameOf({ foreground, lesson, painting }: StudentState): ModeName {
  if (foreground === 'challenge') return 'challenge';
  if (lesson.activity !== null) return 'lesson';
  return painting.view === null ? 'free-play' : 'canvas';
}

/** Null until `loadMode` has resolved. Reactive. */
export function loadedMode(name: ModeName): PhoneMode | null {
  return loaded.get(name) ?? null;
}

export async function loadMode(name: ModeName): Promise<void> {
  const { mode } = await retryLoad<{ readonly mode: PhoneMode }>(MODES[name]);
  loaded.set(name, mode);
}
