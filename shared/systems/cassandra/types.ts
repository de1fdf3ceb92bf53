import type { Table } from '../../base/table.ts';
import type { Cells } from '../../data/cells.ts';
import type { Arrivals } from '../../data/phi-accrual.ts';
import type { NodeId } from '../../sim/operation.ts';
import type { ProtocolTypes } from '../../sim/protocol.ts';
import type { Consistency } from './consistency.ts';
import type {
  ForcedRemoval,
  Movement,
  Removal,
  Restoration,
  StatusEntry,
  AdminCaller,
} from './membership.ts';
import type { Message, PaxosState } from './messages.ts';
import type { Work } from './work.ts';
import type { Reply, Request } from './requests.ts';

export interface CassandraShape extends ProtocolTypes {
  readonly knobs: CassandraKnobs;
  readonly state: CassandraState;
  readonly durable: Durable;
  readonly message: Message;
  readonly timer: Timer;
  readonly request: Request;
  readonly reply: Reply;
}

/** Times are in milliseconds, except `gcGrace`, which is in seconds like `gc_grace_seconds`. */
export type CassandraKnobs = {
  readonly replicationFactor: number;
  /** The default consistency level. */
  readonly consistency: Consistency;
  readonly phiConvictThreshold: number;
  readonly maxHintWindow: number;
  readonly readRepair: 'BLOCKING' | 'NONE';
  /** How long each stage of a read waits before trying other replicas, or 0 for never. */
  readonly speculativeRetry: number;
  readonly gcGrace: number;
  readonly writeTimeout: number;
  readonly readTimeout: number;
  readonly counterTimeout: number;
  readonly casContentionTimeout: number;
};

/**
 * A node's state. The fields about ring changes are absent until needed, so that runs without any keep their state
 * digests.
 */
export type CassandraState = {
  readonly self: NodeId;
  /** The initial members. Absent if there are no spare nodes. */
  readonly members?: readonly NodeId[];
  /**
   * The nodes on the ring. `futures` are the pending rings: without the leaving nodes, and also with each joining
   * node.
   */
  ring?: readonly NodeId[];
  futures?: readonly (readonly NodeId[])[];
  movement?: Movement;
  removal?: Removal;
  /** Re-replications in progress, by removed node. */
  restorations?: Table<Restoration>;
  lastResorts?: readonly ForcedRemoval[];
  /** The result of the last admin command, in case the reply was lost and the tool polls again. */
  moved?: AdminCaller & { readonly reply: Reply };
  readonly nodes: readonly NodeId[];
  readonly knobs: CassandraKnobs;
  readonly durable: Durable;
  /** The number of gossip rounds since this process started. */
  round: number;
  /** The latest known heartbeat of every node, in the order of `nodes` (see heartbeats.ts). */
  readonly heartbeats: number[];
  /** The failure detector's heartbeat arrival statistics, in the same order. */
  readonly arrivals: Arrivals;
  /** The nodes that are marked down, with the time at which they were, in ms. */
  readonly down: Table<number>;
  /** The requests that this node is coordinating, by ID. */
  readonly work: Table<Work>;
  readonly incarnation: number;
  /** The number of request IDs issued in this incarnation. */
  started: number;
  /** The last write timestamp issued, in µs. The next is higher even if the clock goes back. */
  timestamp: number;
  /**
   * True while the hint dispatch timer runs. `compacting` is the same for compaction. Neither runs without work to
   * do.
   */
  dispatching: boolean;
  compacting: boolean;
};

export type Durable = {
  /** Identifies this disk's counter shard. A replacement disk must not continue the old shard. */
  id: string;
  readonly rows: Table<Cells>;
  /** The ballots that this replica has promised and accepted in the Paxos of each key. */
  readonly paxos: Table<PaxosState>;
  /** Hints, by target node and key. */
  readonly hints: Table<Table<Hint>>;
  /** The ID of the latest hint. */
  hinted: number;
  /** The gossip statuses that have changed since the start, by node. */
  statuses?: Table<StatusEntry>;
};

export type Hint = {
  /**
   * Changes whenever a write is merged in, so that the acknowledgement of an earlier version does not delete the
   * hint.
   */
  readonly id: number;
  readonly cells: Cells;
  /** When its first write was stored, in ms. */
  readonly since: number;
};

export type Timer =
  | 'gossip'
  | 'hints'
  | 'compaction'
  | 'movement'
  | 'removal'
  | 'last-resort'
  | `wait-${string}`
  | `more-${string}`;
