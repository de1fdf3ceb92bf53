import type { Wall } from '#client/src/features/wall/state/wall-state.svelte.ts';
import type { Activity, Move } from '../../frame/activity.ts';
import type { ClusterConsole } from '../../state/cluster-console.svelte.ts';

/** Something that has the wall for a while, and with it the buttons, the clicker and the notes. */
export type Cover = Pick<
  Activity,
  'position' | 'isLobby' | 'lookingBack' | 'status' | 'notes' | 'Details'
> & {
  /** These replace the activity's own. */
  readonly title?: string;
  readonly facts?: string;
  readonly steps?: null;
  /** The large button. Pressing it often enough must end the cover. */
  readonly main: Move;
  /** Null hides the button. Without it, Back shows what the wall showed before. */
  readonly back?: Move | null;
  /** What the clicker's key for Back does while that button is hidden. */
  readonly undo?: Move | null;
  readonly moves?: readonly Move[];
  /** The map of links stays, because the wall shows the present and a fault may be part of the discussion. */
  readonly keepsNetwork?: boolean;
};

/** Null unless this kind of cover is on the wall. `wall` is null until it has connected. Reactive. */
export type FindCover = (clusterConsole: ClusterConsole, wall: Wall | null) => Cover | null;
