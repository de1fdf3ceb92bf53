import { LazyTable } from '../../../net/lazy-table.svelte.ts';
import type { StudentState } from '../student-state.svelte.ts';
import type { PhoneMode } from './mode.ts';

/** One module for each activity. A phone fetches only those that its class plays. */
export const MODES = new LazyTable({
  canvas: async (): Promise<PhoneMode> => (await import('./canvas.ts')).mode,
  challenge: async (): Promise<PhoneMode> => (await import('./challenge.ts')).mode,
  'free-play': async (): Promise<PhoneMode> => (await import('./free-play.ts')).mode,
  lesson: async (): Promise<PhoneMode> => (await import('./lesson.ts')).mode,
});

/** Null while it loads. Reactive. */
export function modeOf({ foreground, lesson, painting }: StudentState): PhoneMode | 'failed' | null {
  if (foreground === 'challenge') return MODES.get('challenge');
  if (lesson.activity !== null) return MODES.get('lesson');
  return MODES.get(painting.view === null ? 'free-play' : 'canvas');
}
