import type { OperationRecord } from '#shared/sim/operation.ts';
import type { NodeSnapshot } from './node-snapshot.ts';
import type { NodeWork } from './node-work.ts';
import type { SeenOperation } from './reasons.ts';

/** The node as its student sees it, rebuilt after every frame. */
export type OwnNodeView = NodeSnapshot & {
  readonly work: NodeWork;
  /** The latest operations, newest first. */
  readonly operations: readonly SeenOperation[];
  /** All of them, oldest first. */
  readonly history: readonly OperationRecord[];
};
