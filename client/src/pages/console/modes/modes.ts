import type { BoardId } from '../../../../../shared/boards/boards.ts';
import { LazyTable } from '../../../net/lazy-table.svelte.ts';
import type { ClusterConsole } from '../state/cluster-console.svelte.ts';
import type { ConsoleMode } from './mode.ts';

/** One module for each board. A lesson's cluster is steered as in free play. */
const MODES = new LazyTable<BoardId, ConsoleMode>({
  canvas: async () => (await import('./canvas.ts')).mode,
  plain: async () => (await import('./free-play.ts')).mode,
  shop: async () => (await import('./free-play.ts')).mode,
});

/** Null while it loads. Reactive. */
export function modeOf({ classroom }: ClusterConsole): ConsoleMode | 'failed' | null {
  return MODES.get(classroom.board);
}
