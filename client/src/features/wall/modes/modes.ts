import { isCanvas } from '../../../../../shared/workloads/canvas.ts';
import { LazyTable } from '../../../net/lazy-table.svelte.ts';
import type { Wall } from '../state/wall-state.svelte.ts';
import type { WallMode } from './mode.ts';

/** One module for each activity. A wall fetches only those that its class plays. */
const MODES = new LazyTable({
  canvas: async (): Promise<WallMode> => (await import('./canvas.ts')).mode,
  challenge: async (): Promise<WallMode> => (await import('./challenge.ts')).mode,
  'free-play': async (): Promise<WallMode> => (await import('./free-play.ts')).mode,
  lesson: async (): Promise<WallMode> => (await import('./lesson.ts')).mode,
});

/** Null until the class is known and its mode has loaded. Reactive. */
export function modeOf({ view, classroom, live }: Wall): WallMode | 'failed' | null {
  if (view === 'challenge') return MODES.get('challenge');
  if (classroom.slide !== null) return MODES.get('lesson');
  if (classroom.canvas !== null) return MODES.get('canvas');
  if (live.simulation === null) return null;
  // The recording arrives before the round, which may say that its picture is hidden.
  return classroom.summary === null && isCanvas(live.simulation.header) ? null : MODES.get('free-play');
}
