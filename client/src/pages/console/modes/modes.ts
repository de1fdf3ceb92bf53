import { LazyTable } from '../../../net/lazy-table.svelte.ts';
import type { ClusterConsole } from '../state/cluster-console.svelte.ts';
import type { ConsoleMode } from './mode.ts';

/** One module for each activity that the dashboard leads. A lesson's cluster is steered as in free play. */
const MODES = new LazyTable({
  canvas: async (): Promise<ConsoleMode> => (await import('./canvas.ts')).mode,
  'free-play': async (): Promise<ConsoleMode> => (await import('./free-play.ts')).mode,
});

/** Null while it loads. Reactive. */
export function modeOf({ classroom }: ClusterConsole): ConsoleMode | 'failed' | null {
  return MODES.get(classroom.canvas === null ? 'free-play' : 'canvas');
}
