import type { EventQueueState } from './event-queue.ts';
import type { LedgerState } from './ledger.ts';
import type { NetworkState } from './network.ts';
import type { NodeInput, NodeState } from './node.ts';
import type { TransportState } from './transport.ts';

/** A node, plus kernel state that the node must not see. */
export type Slot = {
  node: NodeState;
  readonly index: number;
  /** Inputs that arrived while the node was paused. */
  backlog: NodeInput[];
};

/** Nodes, links and everything in flight, as plain data. `agenda` is the event queue. */
export type ClusterState = {
  readonly now: number;
  readonly nodes: readonly { readonly node: NodeState; readonly backlog: readonly NodeInput[] }[];
  readonly network: NetworkState;
  readonly streams: TransportState;
  readonly agenda: EventQueueState;
  readonly ledger: LedgerState;
};

/** A whole world as plain data: a checkpoint. `wholeSince` is when the last partition healed. */
export type WorldState = ClusterState & { readonly wholeSince: number | null };
