import type * as v from 'valibot';
import type { Command } from '../engine/command.ts';
import type { Phase } from '../round/phases.ts';
import type { ReadyCluster } from '../round/ready-form.ts';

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

export type Board<Data extends BoardData> = {
  /** In order. Only a class's first act opens in `lobby`. */
  readonly phases: readonly [Phase, ...Phase[]];
  readonly State: v.GenericSchema<unknown, Data['state']>;
};

/** A round that starts with one press, in a cluster of the class's size. */
export type Setup<Id extends string, BoardId extends string> = ReadyCluster & {
  readonly id: Id;
  /** The canvas's set-ups have none. */
  readonly board?: BoardId;
  /** What holds from the first moment, such as distances. */
  readonly commands?: readonly Command[];
};
