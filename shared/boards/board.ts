import type * as v from 'valibot';
import type { Command } from '#shared/engine/command.ts';
import type { ClusterSetup } from '#shared/recording/cluster-setup.ts';
import type { Phase } from '#shared/round/phases.ts';
import type { NodeLimits, ReadyCluster, ReadyForm } from '#shared/round/ready-form.ts';
import type { NodeId } from '#shared/sim/operation.ts';

/** A board's data, all of it plain JSON. */
export type BoardData = {
  /** What it stores with the act. */
  readonly state: unknown;
  /** What consoles and walls get, and what one student gets. */
  readonly view: unknown;
  readonly ownView: unknown;
  /** Its chapter in the class's story, and one student's part in it. `never` if the story tells it as free play. */
  readonly chapter: unknown;
  readonly ownChapter: unknown;
};

/** A board that is stored in `act.round`, and published in the events `round` and `own-round`. */
export type Board<Data extends BoardData> = {
  /** In order. A later act skips `lobby`, unless its cue asks for one. */
  readonly phases: readonly [Phase, ...Phase[]];
  readonly State: v.GenericSchema<unknown, Data['state']>;
};

/** What code outside a board's folders may know of it. */
export type BoardTraits = {
  /** Its sequence leads the class to a reveal, and phones get no fates before it. Otherwise it is free play. */
  readonly isGuided: boolean;
  /** Its set-up decides the groups, and is stored with the act. Otherwise the teacher chooses how many there are. */
  readonly hasFixedGroups: boolean;
  /** Two groups are a clear minority A and a majority B. */
  readonly hasMinority: boolean;
  /** Without it, `readyForm` sizes the cluster and the server deals the groups. */
  readonly layout?: BoardLayout;
};

/** How a board builds its own cluster. Students are seated afresh in each of its acts. */
export type BoardLayout = {
  /** In a larger class, some students share a node. */
  readonly nodesMax: number;
  formOf(setup: Setup<string, string>, students: number, limits?: NodeLimits): ReadyForm;
  /** What is wrong with a posted form, starting with the field's name. Null if it fits. */
  problemIn(form: ClusterSetup, setup: Setup<string, string>): string | null;
  groupsOf(nodes: readonly NodeId[]): NodeId[][];
};

/** A round that starts with one press, in a cluster of the class's size. */
export type Setup<Id extends string, BoardId extends string> = ReadyCluster & {
  readonly id: Id;
  readonly board: BoardId;
  /** The set-up whose round this one goes on with. It is not offered by itself, and shares that one's marks. */
  readonly continues?: Id;
  /** Only a board with a `layout` has them. */
  readonly knobs?: ReadyForm['knobs'];
  /** What holds from the first moment, such as distances. */
  readonly commands?: readonly Command[];
};
