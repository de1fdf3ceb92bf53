import type { Table } from '../../base/table.ts';
import type { NodeId } from '../../sim/operation.ts';
import type { Store } from './store.ts';
import type { Entry, Proposal, RaftMessage, Reply, Request, TimedRequest } from './messages.ts';

export type Raft = {
  readonly knobs: RaftKnobs;
  readonly state: RaftState;
  readonly durable: RaftDurable;
  readonly message: RaftMessage;
  readonly timer: RaftTimer;
  readonly request: Request;
  readonly reply: Reply;
};

export type RaftKnobs = {
  /** The heartbeat interval in ms, which is also one tick of Raft's logical clock. */
  readonly heartbeatMs: number;
  /** The election timeout in ms. Each node picks a random timeout from one to just under two times this. */
  readonly electionMs: number;
  /** Check that an election can be won before incrementing the term (Ongaro 2014 §9.6). */
  readonly preVote: boolean;
  /** A leader that hears no majority steps down; nodes with a leader ignore candidates (Ongaro 2014 §6.2, §4.2.3). */
  readonly checkQuorum: boolean;
  /** How a leader confirms its leadership before a linearizable read (Ongaro 2014 §6.4). */
  readonly readMode: 'read-index' | 'lease';
  /** A new leader appends an empty entry, so that it can commit without waiting for a write (Ongaro 2014 §6.4). */
  readonly electionNoOp: boolean;
  /** How many members, counted from the end of the list, are learners. */
  readonly learners: number;
  /** Reject membership changes that could lose the quorum. */
  readonly strictReconfigCheck: boolean;
  /** If above 0, only this many nodes are members, and the others are caches that watch them. */
  readonly hubs?: number;
};

export type RaftTimer =
  | 'tick'
  | 'election'
  | 'bootstrap'
  | 'publish'
  | 'stop'
  | 'read-retry'
  | 'read-timeout'
  | `request-${number}`;

/** A `pre-candidate` runs a pre-vote. A `candidate` has incremented its term and runs the election. */
export type Role = 'follower' | 'pre-candidate' | 'candidate' | 'leader';

/** etcd's HardState and log: what survives a crash. */
export type RaftDurable = {
  readonly term: number;
  readonly vote: NodeId | null;
  readonly commit: number;
  readonly log: Entry[];
  /** The disk is still empty: the next start checks again whether the member has run before. */
  readonly isBootstrapping?: true;
};

/** What a node knows about another member. The fields up to `readAck` are the leader's, and reset with each term. */
export type Peer = {
  /** The highest index known to be replicated on the peer. Invariant: `match < next`. */
  match: number;
  /** The next entry to send. */
  next: number;
  /** `probe`: one append at a time until the logs match. `replicate`: appends are pipelined. */
  mode: 'probe' | 'replicate';
  /** Send no appends until the peer's next reply. */
  paused: boolean;
  /** True if the peer has replied since the last quorum check. */
  active: boolean;
  /** The latest read confirmation (see `readContext`) that the peer has acknowledged in this term. */
  readAck: number;
  /** When the peer's last message arrived, in ms. */
  heardAt: number;
  /** When the connection came up. As in etcd's transport (rafthttp), over five seconds of silence break it. */
  connectedSince: number;
  /** The sequence number of the last proposal accepted from the peer, to drop duplicates. */
  serial: number;
};

/** A read that may use the commit index `index` once a majority has acknowledged a heartbeat with its `context`. */
export type ReadRequest = {
  readonly member: NodeId;
  readonly id: number;
  readonly index: number;
  readonly context: number;
};

/** A client's linearizable read, waiting at its member. The reply goes to node `to`, under the ID `request`. */
export type ReadWaiter = { readonly to: NodeId; readonly request: number; readonly key: string };

/** A client's change that is waiting at its member. `start`: the node's clock when it arrived. */
export type PendingRequest = { readonly to: NodeId; readonly request: number; readonly start: number };

export type HeldRequest = readonly [from: NodeId, id: number, request: TimedRequest];

export type RaftState = {
  readonly self: NodeId;
  /** The members in the last applied configuration, which need not include this node. */
  nodes: readonly NodeId[];
  /** The other members. */
  others: readonly NodeId[];
  /** Members that receive the log but do not vote or count towards a quorum. Absent if there are none. */
  learners?: readonly NodeId[];
  /** Absent if there are no spare nodes and the membership has never changed. */
  membership?: Membership;
  /** Set if --strict-reconfig-check is off. */
  readonly laxReconfig?: true;
  /** Present while a member that lost its disk asks whether it may start. */
  isBootstrapping?: true;
  /** Present from a restart until the member applies its `member-publish` proposal. Client requests wait for that. */
  startup?: { proposal: string; requests: HeldRequest[] };
  readonly incarnation: number;
  readonly heartbeatMs: number;
  readonly electionTicks: number;
  readonly preVote: boolean;
  readonly checkQuorum: boolean;
  /** Set if reads rely on the leader lease instead of a heartbeat round. */
  readonly leaseReads?: true;
  /** Set if a new leader appends no empty entry. */
  readonly skipsNoOp?: true;
  /** A majority of all voters, reachable or not. */
  quorum: number;

  term: number;
  vote: NodeId | null;
  /** Entry `i` is at `log[i - 1]`. */
  readonly log: Entry[];
  /** Invariant: `applied <= commit <= log.length`. */
  commit: number;
  applied: number;

  role: Role;
  leader: NodeId | null;
  /** Ticks since the leader was last heard from. At the leader, ticks since the last quorum check. */
  elapsed: number;
  /** The randomized election timeout, in ticks. */
  timeout: number;
  votes: Table<boolean>;
  /** The records of the peers that no longer share `silent`. */
  readonly peers: Table<Peer>;
  /** One record shared by all other peers. Otherwise each of a thousand nodes would keep a thousand records. */
  readonly silent: Peer;
  /** The target of the leadership transfer in progress, if any. */
  transferee?: NodeId;

  /** A counter that numbers the reads that this leader must confirm. Heartbeats carry it, and their replies echo it. */
  readContext: number;
  readQueue: ReadRequest[];
  /** Reads that came before this leader had committed anything in its term. */
  earlyReads: { readonly member: NodeId; readonly id: number }[];

  /** The key-value store. This field and those below belong to etcd's server, not to Raft. */
  readonly store: Store;
  /** The leader as the server layer knows it. Differs from `leader` only within a step. */
  seenLeader: NodeId | null;
  /** When this node last became leader, by its own clock; null if it never did. */
  electedAt: number | null;
  /** The counter behind proposal IDs. */
  proposals: number;
  /** The clients that are waiting for their proposals to be applied, by proposal ID. */
  pending: Table<PendingRequest>;
  /** Proposals that have not entered Raft because no leader is known. */
  waiting: Proposal[];
  /** The number of proposals forwarded so far, used for their sequence numbers. */
  forwarded: number;
  /** The ID of the last read-index request, which asks the leader how far to apply the log before a read. */
  readIds: number;
  /** Reads that arrived during the current round, and wait for the next. */
  nextReads: ReadWaiter[];
  readRound: ReadRound | null;
  /** Each lease's expiry time on the leader's clock. Absent until this node times a lease as leader. */
  leaseExpiry?: Table<number>;
  /** The watches at this member. Absent if there are none. */
  watchers?: Watcher[];
  /** Pending move-leader requests. Absent if there are none. */
  moves?: LeaderMove[];
  /** Replies to this member's read-index requests that are not yet processed. */
  confirmed: { readonly id: number; readonly index: number }[];
};

/** Reads that share one read index, requested under IDs `firstId` to `lastId`. `index` is null until confirmed. */
export type ReadRound = {
  readonly waiters: readonly ReadWaiter[];
  readonly firstId: number;
  lastId: number;
  index: number | null;
};

export type Membership = {
  /** The log index of the last applied configuration, or 0 for the initial one. */
  index: number;
  /** Members that were added but have not yet published that they have started. */
  unstarted: readonly NodeId[];
  /** The log index at which each former member was removed. Includes this node once it learns of its removal. */
  readonly removed: Table<number>;
};

/** A move-leader request that waits until `node` is the leader. */
export type LeaderMove = { readonly to: NodeId; readonly request: number; readonly node: NodeId };

/** A client watching a key for changes, or a lock until it is first in the queue. */
export type Watcher = { readonly to: NodeId; readonly request: number } & (
  | { readonly kind: 'key'; readonly key: string; readonly from: number }
  | { readonly kind: 'lock'; readonly lock: string; readonly lease: string }
);
