import type { Table } from '../../base/table.ts';
import type { NodeId } from '../../sim/operation.ts';
import type { Store } from './store.ts';
import type { Entry, Proposal, RaftMessage, Reply, Request } from './messages.ts';

/** Raft as etcd runs it: the types of the protocol, gathered. */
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
  /** One tick of Raft's logical clock: etcd counts everything in heartbeats. Milliseconds. */
  readonly heartbeatMs: number;
  /** Each node draws its own timeout from one to almost two of these. Milliseconds. */
  readonly electionMs: number;
  /** Ask whether one could win before raising one's term (Ongaro 2014 §9.6). */
  readonly preVote: boolean;
  /** A leader that does not hear a majority steps down, and voters keep a lease (Ongaro 2014 §6.2, §4.2.3). */
  readonly checkQuorum: boolean;
  /** How a leader makes sure that it still leads before it lets a read be answered (Ongaro 2014 §6.4). */
  readonly readMode: 'read-index' | 'lease';
  /** A new leader begins its term with an empty entry, so that it need not wait for a change (Ongaro 2014 §6.4). */
  readonly electionNoOp: boolean;
  /** How many of the last members receive the log and neither vote nor count. */
  readonly learners: number;
  /** Refuse changes of members that could cost the quorum. */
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

/** `pre-candidate` asks whether it could win; `candidate` stands for election in a term of its own. */
export type Role = 'follower' | 'pre-candidate' | 'candidate' | 'leader';

/** etcd's HardState and log: what a crash leaves. */
export type RaftDurable = {
  readonly term: number;
  readonly vote: NodeId | null;
  readonly commit: number;
  readonly log: Entry[];
  /** The disk is still empty: the next start checks again whether the member has run before. */
  readonly isBootstrapping?: true;
};

/**
 * The record that a node keeps of another. Everything up to `readAck` is the leader's and begins anew with each term.
 */
export type Peer = {
  /** The log is known to agree up to here. Invariant: `match < next`. */
  match: number;
  /** The next entry to send. */
  next: number;
  /** `probe`: one append at a time until the logs are known to meet; `replicate`: a stream of them. */
  mode: 'probe' | 'replicate';
  /** No append is sent before the next sign of life. */
  paused: boolean;
  /** True if it has answered since the last look at the quorum. */
  active: boolean;
  /** The latest read round that it has confirmed in this term. */
  readAck: number;
  heardAt: number;
  /** Since when the connection stands, in the sense of rafthttp: no silence of more than five seconds. */
  connectedSince: number;
  /** The last forwarded proposal taken from it: what a link duplicates must not be proposed twice. */
  serial: number;
};

/** A read-index request at the leader, until a majority has answered a heartbeat that was sent after it came. */
export type ReadRequest = {
  readonly member: NodeId;
  readonly id: number;
  readonly index: number;
  readonly context: number;
};

/** A client's linearizable read that waits at its member. */
export type ReadWaiter = { readonly to: NodeId; readonly request: number; readonly key: string };

/** A client's change that is waiting at its member. `start`: the node's clock when it arrived. */
export type PendingRequest = { readonly to: NodeId; readonly request: number; readonly start: number };

export type RaftState = {
  readonly self: NodeId;
  /** The members of the configuration applied last; this node need not be one of them. */
  nodes: readonly NodeId[];
  /** The other members. */
  others: readonly NodeId[];
  /** Members that receive the log and neither vote nor count; absent when there are none. */
  learners?: readonly NodeId[];
  /** Absent where no machine is spare and the members have never changed. */
  membership?: Membership;
  /** Absent unless changes of members are taken without a look at the quorum. */
  readonly laxReconfig?: true;
  /** Present while a member that lost its disk asks whether it may start. */
  isBootstrapping?: true;
  readonly incarnation: number;
  readonly heartbeatMs: number;
  readonly electionTicks: number;
  readonly preVote: boolean;
  readonly checkQuorum: boolean;
  /** Absent unless reads trust in the voters' lease. */
  readonly leaseReads?: true;
  /** Absent unless a new leader appends nothing by itself. */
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
  /** Ticks since a leader was heard; at a leader, since it last looked at its quorum. */
  elapsed: number;
  /** Ticks without a leader after which this node stands for election. */
  timeout: number;
  votes: Table<boolean>;
  /** What is known of the other members that were heard. */
  readonly peers: Table<Peer>;
  /** The same of all the rest: of a thousand nodes each would keep a thousand records otherwise. */
  readonly silent: Peer;
  /** To whom this leader hands over; absent unless it does. */
  transferee?: NodeId;

  /** The leader's part of reads. */
  readContext: number;
  readQueue: ReadRequest[];
  /** Reads that came before this leader had committed anything in its term. */
  earlyReads: { readonly member: NodeId; readonly id: number }[];

  /** The member's part: what etcd's server keeps around its Raft node. */
  readonly store: Store;
  /** The leader as the server layer knows it. Differs from `leader` only within a step. */
  seenLeader: NodeId | null;
  /** When this node last became leader, by its own clock; null if it never did. */
  electedAt: number | null;
  proposals: number;
  pending: Table<PendingRequest>;
  /** Proposals that have not entered Raft because no leader is known. */
  waiting: Proposal[];
  /** Forwarded proposals sent; numbers them. */
  forwarded: number;
  readIds: number;
  /** Reads that came since the round under way began. */
  nextReads: ReadWaiter[];
  readRound: ReadRound | null;
  /** When leases end by this leader's clock; absent where none was ever counted. */
  leaseExpiry?: Table<number>;
  /** Clients that watch at this member; absent when there are none. */
  watchers?: Watcher[];
  /** Clients that wait here until another leads; absent when there are none. */
  moves?: LeaderMove[];
  /** Answers to this member's read-index requests, not yet looked at. */
  confirmed: { readonly id: number; readonly index: number }[];
};

/** The member's read-index round: all its reads share one. `index` is null until the leader has confirmed. */
export type ReadRound = {
  readonly waiters: readonly ReadWaiter[];
  readonly firstId: number;
  lastId: number;
  index: number | null;
};

export type Membership = {
  /** The entry that made the configuration applied last; 0: the one of the beginning. */
  index: number;
  /** Members that were added and have not published their name: nobody knows whether they run. */
  unstarted: readonly NodeId[];
  /** The entries that removed nodes which are no members now. A node finds itself here once it knows. */
  readonly removed: Table<number>;
};

/** A client that waits at this member until another leads. */
export type LeaderMove = { readonly to: NodeId; readonly request: number; readonly node: NodeId };

/** A client that watches at this member: a key, for its next changes; or a lock, until it is first in line. */
export type Watcher = { readonly to: NodeId; readonly request: number } & (
  | { readonly kind: 'key'; readonly key: string; readonly from: number }
  | { readonly kind: 'lock'; readonly lock: string; readonly lease: string }
);
