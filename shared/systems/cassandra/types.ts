import type { Table } from '../../base/table.ts';
import type { Cells } from '../../data/cells.ts';
import type { Arrivals } from '../../data/phi-accrual.ts';
import type { NodeId } from '../../sim/operation.ts';
import type { Shape } from '../../sim/protocol.ts';
import type { Consistency } from './consistency.ts';
import type { LastResort, Movement, Removal, Restoration, StatusEntry, Tool } from './membership.ts';
import type { Message, PaxosState } from './messages.ts';
import type { Work } from './work.ts';
import type { Reply, Request } from './requests.ts';

export interface CassandraShape extends Shape {
  readonly knobs: CassandraKnobs;
  readonly state: CassandraState;
  readonly durable: Durable;
  readonly message: Message;
  readonly timer: Timer;
  readonly request: Request;
  readonly reply: Reply;
}

/** Times in milliseconds, but for `gcGrace`: seconds, as in `gc_grace_seconds`. */
export type CassandraKnobs = {
  readonly replicationFactor: number;
  /** The level of operations that name none. */
  readonly consistency: Consistency;
  readonly phiConvictThreshold: number;
  readonly maxHintWindow: number;
  readonly readRepair: 'BLOCKING' | 'NONE';
  /** After how long each stage of a read turns to other replicas; 0: never. */
  readonly speculativeRetry: number;
  readonly gcGrace: number;
  readonly writeTimeout: number;
  readonly readTimeout: number;
  readonly counterTimeout: number;
  readonly casContentionTimeout: number;
};

/**
 * Members that are about nodes that come and go are there only where nodes do, so that other runs keep the states they
 * had before that.
 */
export type CassandraState = {
  readonly self: NodeId;
  /** The members at the beginning, where not all nodes are. */
  readonly members?: readonly NodeId[];
  /** The nodes on the ring, and the rings as they may be when all that leave have left: with each that joins, too. */
  ring?: readonly NodeId[];
  futures?: readonly (readonly NodeId[])[];
  movement?: Movement;
  removal?: Removal;
  /** By the node that is removed. */
  restorations?: Table<Restoration>;
  lastResorts?: readonly LastResort[];
  /** How the last movement or removal ended, for who asks again because the answer was lost. */
  moved?: Tool & { readonly reply: Reply };
  readonly nodes: readonly NodeId[];
  readonly knobs: CassandraKnobs;
  readonly durable: Durable;
  /** The rounds of gossip that this process has begun. */
  round: number;
  /** The latest heartbeat known of every node, in the order of `nodes`: generation and version in one number. */
  readonly heartbeats: number[];
  /** When they came, in the same order. */
  readonly arrivals: Arrivals;
  /** Nodes that this one takes to be down, and since when, milliseconds. */
  readonly down: Table<number>;
  /** Work that this node coordinates, by id. */
  readonly work: Table<Work>;
  readonly incarnation: number;
  started: number;
  /** The last timestamp given to a write, microseconds: the next one is higher whatever the clock does. */
  timestamp: number;
  /** True while the timers run that hand out hints and purge tombstones: only while there are any. */
  dispatching: boolean;
  compacting: boolean;
};

export type Durable = {
  /** Names this disk: counter shards are counted under it, and an empty disk must not go on with an old one. */
  id: string;
  readonly rows: Table<Cells>;
  /** The ballots that this replica has promised and accepted in the Paxos of each key. */
  readonly paxos: Table<PaxosState>;
  /** Writes kept for nodes that did not take them, by node and key. */
  readonly hints: Table<Table<Hint>>;
  /** Numbers the hints. */
  hinted: number;
  /** By node: what has changed since the beginning. */
  statuses?: Table<StatusEntry>;
};

export type Hint = {
  /** Changes whenever something is added, so that an answer about less does not delete it. */
  readonly id: number;
  readonly cells: Cells;
  /** When the first write in it was kept, milliseconds. */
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
