import type { BoardId } from '#shared/boards/boards.ts';
import type { ForegroundMode } from '#shared/teaching/foreground.ts';
import { isCanvas } from '#shared/workloads/canvas.ts';
import { LazyTable } from '#client/src/net/lazy-table.svelte.ts';
import type { Wall } from '../state/wall-state.svelte.ts';
import type { WallMode } from './mode.ts';

/** One module for each board and each other activity. A wall fetches only those that its class plays. */
const MODES = new LazyTable<BoardId | ForegroundMode | 'slow-motion', WallMode>({
  reads: async () => (await import('./reads.ts')).mode,
  canvas: async () => (await import('./canvas.ts')).mode,
  regions: async () => (await import('./regions.ts')).mode,
  plain: async () => (await import('./plain.ts')).mode,
  shop: async () => (await import('./shop.ts')).mode,
  case: async () => (await import('./case.ts')).mode,
  repeat: async () => (await import('./repeat.ts')).mode,
  challenge: async () => (await import('./challenge.ts')).mode,
  lesson: async () => (await import('./lesson.ts')).mode,
  'slow-motion': async () => (await import('./slow-motion.ts')).mode,
});

/** Null until the class is known and its mode has loaded. Reactive. */
export function modeOf({ view, classroom, live }: Wall): WallMode | 'failed' | null {
  if (view === 'challenge' || view === 'case' || view === 'repeat') return MODES.get(view);
  if (classroom.slide !== null) return MODES.get('lesson');
  if (classroom.slowMotion?.shown) return MODES.get('slow-motion');
  if (classroom.progress !== null) return MODES.get(classroom.roundMode);
  if (live.simulation === null) return null;
  // The recording arrives before the round, which may say that its picture is hidden.
  return classroom.summary === null && isCanvas(live.simulation.header) ? null : MODES.get('plain');
}
