import { LazyTable } from '../../../net/lazy-table.svelte.ts';
import type { StudentState } from '../state/student-state.svelte.ts';
import type { PhoneMode } from './mode.ts';

/** One module for each activity. A phone fetches only those that its class plays. */
export const MODES = new LazyTable({
  canvas: async (): Promise<PhoneMode> => (await import('./canvas.ts')).mode,
  challenge: async (): Promise<PhoneMode> => (await import('./challenge.ts')).mode,
  'free-play': async (): Promise<PhoneMode> => (await import('./free-play.ts')).mode,
  lesson: async (): Promise<PhoneMode> => (await import('./lesson.ts')).mode,
});

export type ModeName = Parameters<typeof MODES.get>[0];

export function modeNameOf({ foreground, lesson, painting }: StudentState): ModeName {
  if (foreground === 'challenge') return 'challenge';
  if (lesson.activity !== null) return 'lesson';
  return painting.view === null ? 'free-play' : 'canvas';
}

/** Null while it loads. Reactive. */
export function modeOf(student: StudentState): PhoneMode | 'failed' | null {
  return MODES.get(modeNameOf(student));
}
