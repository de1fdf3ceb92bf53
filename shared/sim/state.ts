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

/** The cluster as plain data. `streams` holds TCP connections, `agenda` future events, and `ledger` the history. */
export type ClusterState = {
  readonly now: number;
  readonly nodes: readonly { readonly node: NodeState; readonly backlog: readonly NodeInput[] }[];
  readonly network: NetworkState;
  readonly streams: TransportState;
  readonly agenda: EventQueueState;
  readonly ledger: LedgerState;
};

/** A simulation's checkpoint. `wholeSince` is when the last partition healed: null during one, 0 if none yet. */
export type WorldState = ClusterState & { readonly wholeSince: number | null };
