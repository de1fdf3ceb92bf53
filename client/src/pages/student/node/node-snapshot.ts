import type { Labels } from '#shared/describe/story-names.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import type { ReplicaView } from '#shared/sim/protocol.ts';
import type { System } from '#shared/systems/system.ts';
import type { Workload } from '#shared/workloads/workload.ts';
import type { Peer } from './contacts.ts';
import type { LogEntry } from './message-log.ts';

/** A node's own state, and what it has seen of its peers. */
export type NodeSnapshot = {
  readonly id: NodeId;
  /** Virtual time. */
  readonly now: number;
  readonly system: System;
  readonly workload: Workload;
  readonly up: boolean;
  readonly paused: boolean;
  readonly view: ReplicaView;
  /** All nodes of the cluster, including this one. */
  readonly nodes: readonly NodeId[];
  /** Every node that it may talk to. A node does not know which ones it cannot reach. */
  readonly peers: readonly Peer[];
  readonly labels?: Labels;
  /** Newest first. */
  readonly messages: readonly Readonly<LogEntry>[];
};
