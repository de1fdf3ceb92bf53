import type { Choice, NodeFacts } from '#shared/engine/api.ts';
import type { OperationRecord } from '#shared/sim/operation.ts';
import type { Knobs } from '#shared/systems/system.ts';
import type { MessageLog } from './message-log.ts';
import type { NodeSnapshot } from './node-snapshot.ts';
import type { NodeWork } from './node-work.ts';
import type { SeenOperation } from './reasons.ts';

/** The node as its student sees it, rebuilt after every frame. */
export type OwnNodeView = NodeSnapshot & {
  /** The configuration with which every node starts. */
  readonly choice: Choice;
  readonly knobs: Knobs;
  readonly machine: NodeFacts;
  readonly log: Readonly<Pick<MessageLog, 'exchanges' | 'completeSince'>>;
  readonly work: NodeWork;
  /** The latest operations, newest first. */
  readonly operations: readonly SeenOperation[];
  /** All of them, oldest first. */
  readonly history: readonly OperationRecord[];
};
