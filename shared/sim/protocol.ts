import type { Table } from '../base/table.ts';
import type { StoppedPart } from './command.ts';
import type { Decision, Move } from './decision.ts';
import type { NodeId, Value } from './operation.ts';

/** The types of one protocol, gathered so that everything else has a single parameter. All are plain data. */
export interface Shape {
  /** The system's settings: heartbeat, quorum sizes … Integers, booleans and short texts. */
  readonly knobs: object;
  readonly state: object;
  /** The part of the state that survives a crash. */
  readonly durable: unknown;
  /** Messages between replicas. Immutable once sent: sender and receiver hold the same object. */
  readonly message: object;
  /** A timer's name. Setting a name again replaces the timer. */
  readonly timer: string;
  readonly request: object;
  readonly reply: object;
}

/** The setup that a replica or driver is told once, when it starts. */
export interface Config<Knobs> {
  readonly self: NodeId;
  /** Every node of the cluster in a fixed order, this one among them. */
  readonly nodes: readonly NodeId[];
  /** Those that are members at the beginning of the run, in the same order. The others are spare machines. */
  readonly members: readonly NodeId[];
  readonly knobs: Knobs;
  /** How often this node has been started, from 1. Ids that carry it are not used again after a crash. */
  readonly incarnation: number;
}

export type Input<P extends Shape> =
  /** First boot, or a restart: the only thing known is what was saved. */
  | { readonly kind: 'start' }
  | { readonly kind: 'message'; readonly from: NodeId; readonly message: P['message'] }
  | { readonly kind: 'timer'; readonly timer: P['timer'] }
  /** A driver asks. `from` is the node the driver runs at, often this one. */
  | { readonly kind: 'request'; readonly from: NodeId; readonly id: number; readonly request: P['request'] }
  /**
   * The connection to that node was reset: its process died. With `only` that was its server, and clients there keep their
   * connections. Only with `connections`.
   */
  | { readonly kind: 'disconnected'; readonly from: NodeId; readonly only?: StoppedPart }
  /** That node, or its operating system, has closed one connection between replicas. Only with `streams`. */
  | { readonly kind: 'closed'; readonly from: NodeId; readonly lane: number };

export type Output<P extends Shape> =
  | { readonly kind: 'send'; readonly to: NodeId; readonly message: P['message'] }
  | { readonly kind: 'set-timer'; readonly timer: P['timer']; readonly after: number }
  | { readonly kind: 'cancel-timer'; readonly timer: P['timer'] }
  | { readonly kind: 'reply'; readonly to: NodeId; readonly id: number; readonly reply: P['reply'] }
  | { readonly kind: 'mark'; readonly mark: Mark }
  /** Closes a connection: what waits in it is lost, and the other end is told. The next message opens another. */
  | { readonly kind: 'close'; readonly to: NodeId; readonly lane: number }
  /** The process gives up, as real ones do when their disk contradicts what others tell: it crashes. */
  | { readonly kind: 'halt'; readonly reason: string };

/** The effects of a step, apart from the state that it has changed. */
export interface Effects<P extends Shape> {
  /**
   * True if the durable part of the state has changed. It is on disk before any of the outputs is carried out, so no
   * replica can tell what a crash would make untrue.
   */
  readonly saves: boolean;
  /** In the order in which they are carried out. */
  readonly outputs: readonly Output<P>[];
}

/** A moment worth showing: an election, a commit, a conflict. `text` is one plain line. */
export type Mark = {
  readonly name: MarkName;
  /** The term or epoch it belongs to, where the protocol has one. */
  readonly term: number | null;
  readonly text: string;
  /** Only for a `decision`. */
  readonly move?: Move;
};

export type MarkName =
  /** This replica now leads (its group, its shard); it came into or left another role. */
  | 'leader'
  | 'role'
  /** The members are others now. */
  | 'members'
  /** The process gives up. */
  | 'halt'
  | 'commit'
  /** An unacknowledged suffix of a log was dropped; acknowledged writes were discarded. */
  | 'truncate'
  | 'rollback'
  | 'conflict'
  | 'merge'
  | 'hint'
  | 'handoff'
  | 'repair'
  /** A failure detector changed its mind about a peer. */
  | 'suspect'
  | 'trust'
  /** A shard has another owner. */
  | 'failover'
  /** A session or lease was granted, or ran out. */
  | 'lease'
  | 'expire'
  /** A transaction is prepared, or was given up. */
  | 'prepare'
  | 'abort'
  /** A decision that was left to a person has taken effect. */
  | 'decision';

/** Supplied by the world with each input. */
export interface StepEnvironment {
  /** The node's own clock, virtual milliseconds: true time plus the node's skew. */
  readonly now: number;
  /** A fresh uint32. More are derived from it with `draw(random, i)`. */
  readonly random: number;
  /** Only where decisions are made by hand: gives the option to take. */
  readonly choose?: ((decision: Decision) => string) | undefined;
}

/** A replica as it looks from outside, in the words every screen uses. */
export type ReplicaView = {
  /**
   * `leader`, `follower`, `pre-candidate`, `candidate`; `replica` where all are alike; `spare` where this node is no
   * member of the cluster, not yet or not any more.
   */
  readonly role: string;
  readonly term: number | null;
  /** The node that this replica takes for the leader; null where unknown or where there is none. */
  readonly leader: NodeId | null;
  readonly data: Table<DataView>;
  /** Further facts, each a label and a short text: commit index, hints held … */
  readonly facts: readonly (readonly [label: string, text: string])[];
  /** The nodes that this replica takes for the members, where members come and go. */
  readonly members?: MembersView;
  /** The latest writes in its log, oldest first, where the system shows them. */
  readonly log?: readonly LogView[];
  /** For a node with several stores: the view of each, by its name. */
  readonly parts?: Table<ReplicaView>;
};

/** How many entries at the end of a log a view looks at, and how many writes among them it shows. */
export const LOG_VIEW = { entries: 40, writes: 4 };

/** A write in a replica's log. A null value deletes. */
export type LogView = {
  readonly key: string;
  readonly value: Value | readonly Value[];
  readonly state: 'committed' | 'uncommitted' | 'rolled-back';
};

/** The members of a cluster, as one replica has it. */
export type MembersView = {
  /** The members of the higher version are the later ones of two replicas' lists: a log index, an epoch, a count. */
  readonly version: number;
  /** Those that count to a quorum, where there are quorums of all members. */
  readonly voters: readonly NodeId[];
};

/** The data under one key at one replica. More than one value: concurrent siblings. */
export type DataView = {
  readonly values: readonly (Value | readonly Value[])[];
  /** One short text: `rev 5`, `n1:2 n3:1`. */
  readonly version: string;
};

/** The rules of one of the connections, where they are not those of a plain socket. Times in milliseconds. */
export type LaneRule = {
  /** Each end has one of its own to talk over: closing it leaves the other's as it is. */
  readonly oneWay: boolean;
  /** The operating system gives it up after so long without an acknowledgement (TCP_USER_TIMEOUT). */
  readonly silentFor: number;
  /** The same while it is only being made. */
  readonly opensWithin: number;
};

/**
 * Programs write something to each connection so often, so that TCP notices a cut though nobody has anything to say. In
 * milliseconds, and from a cluster's start.
 */
export type ConnectionBeat = { readonly first: number; readonly every: number };

/** The TCP connections between each two replicas. What is sent into a cut waits in them, and comes after the heal. */
export interface StreamsOf<P extends Shape> {
  /** How many there are; each carries both ways, and lives and ends apart from the others. */
  readonly lanes: number;
  /** The most messages that wait in one; 100 unless given. A protocol that cannot bear a gap needs room for all. */
  readonly waitingMax?: number;
  /** The one that carries a message, from 0; null for a message that stands alone, and is lost by a cut. */
  lane(message: P['message'], knobs: P['knobs']): number | null;
  /** True if a message says all that the one before it said, and takes its place while both wait. */
  repeats?(message: P['message'], earlier: P['message']): boolean;
  /** The age, in milliseconds, from which on its receiver does not take a message any more. Absent: it always does. */
  lifetime?(message: P['message'], knobs: P['knobs']): number;
  /** Absent: what replicas say to each other is all that goes over a connection. */
  beat?(lane: number): ConnectionBeat | undefined;
  /** Absent: connections live until a replica closes them, and that ends both ways. */
  rule?(lane: number): LaneRule | undefined;
  /** True if a replica passes a client's request on with it. One that was paused takes it after the news of its peers. */
  asks?(message: P['message']): boolean;
}

/**
 * A replica's algorithm. `step` is deterministic: no clock, no chance but the ambient; it changes only
 * `state`, in place, and treats inputs as frozen. State, messages, requests and replies are plain data.
 */
export interface Protocol<P extends Shape = Shape> {
  readonly name: string;
  /** `stream`: messages of a link arrive in the order sent. `datagram`: jitter may reorder them. */
  readonly channel: 'stream' | 'datagram';
  /** True if replicas and drivers learn at once that a peer's process died (its sockets are reset). */
  readonly connections: boolean;
  /** Absent where each message stands alone, and a cut loses it. */
  readonly streams?: StreamsOf<P>;
  /** The timer that the command `timeout` fires, where a person can start an election. */
  readonly electionTimer?: P['timer'];
  /** The state before `start`: fresh when `durable` is null, recovered otherwise. `durable` may be kept. */
  init(config: Config<P['knobs']>, durable: P['durable'] | null): P['state'];
  step(state: P['state'], input: Input<P>, env: StepEnvironment): Effects<P>;
  /** True if a step with this input may reach `choose`. Only such a step can be stopped, at the cost of copying the state. */
  mayDecide?(state: P['state'], input: Input<P>): boolean;
  /** The part of the state that is on disk, and left by a crash. A step that changes it says `saves`. */
  durable(state: P['state']): P['durable'];
  /** Freezes what a state read from text holds and never changes, a log's entries say: copies then share it. */
  freeze?(state: P['state']): void;
  view(state: P['state']): ReplicaView;
  describeMessage(message: P['message']): string;
  describeState(state: P['state']): string;
}
