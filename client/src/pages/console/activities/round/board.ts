import type { Component } from 'svelte';
import type { LeastService } from '#client/src/diagrams/map/model.ts';
import type { ConsoleProps, Move, OwnControls } from '../../frame/activity.ts';
import type { ClusterConsole } from '../../state/cluster-console.svelte.ts';

/** What the large button does in a round, and what else the teacher can do now, most useful first. */
export type RoundStep = Move & {
  /** Why the button waits or differs from the plan. What to say and ask is in the teaching notes. */
  readonly hint?: string | undefined;
  readonly options?: readonly Move[];
};

/** What a board adds to the activity that all rounds share. */
export type ConsoleBoard = {
  readonly stepOf: (clusterConsole: ClusterConsole) => RoundStep;
  /** How far the class is, and anything else that only the console knows. */
  readonly statusOf: (clusterConsole: ClusterConsole) => readonly (string | null)[];
  /** Stands below the notes. */
  readonly Details?: Component<ConsoleProps>;
  /** The board's own part of “All controls”. */
  readonly ownControls?: OwnControls;
  /** Shown while `isBoardDialogOpen`. */
  readonly Dialog?: Component<ConsoleProps>;
  /** The service that any running node gives, if it depends on the round. */
  readonly leastServiceOf?: (clusterConsole: ClusterConsole) => LeastService | undefined;
  readonly playPlan?: (clusterConsole: ClusterConsole, plan: number) => unknown;
};
