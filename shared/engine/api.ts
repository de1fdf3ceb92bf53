import type { Table } from '../base/table.ts';
import type { Traffic } from '../sim/command.ts';
import type { Move, OpenDecision } from '../sim/decision.ts';
import type { Fault, Quality } from '../sim/faults.ts';
import type { Leadership } from '../sim/ledger.ts';
import type { Body, NodeState } from '../sim/node.ts';
import type { NodeId, OperationRecord } from '../sim/operation.ts';
import type { ReplicaView } from '../sim/protocol.ts';
import type { Flight, LossCause, MirrorEvent, SeatInput, TimelineEvent, Waiting } from '../sim/timeline.ts';
import type { Knobs, System } from '../systems/system.ts';
import type { Workload } from '../workloads/workload.ts';
import type { Command, Entry, LossPolicy, Promised } from './command.ts';
import type { Header } from './header.ts';

/*
 * The one door between an engine and everything else: screens, server, judge and programs reach a run through these
 * types alone, so that a recording can be played by the engine that made it. A released engine keeps this door for ever.
 * It only grows: no member, field or command is taken away or given another meaning, and nobody asks for an engine's
 * number. A member that released engines lack is optional here, or `released.ts` adds it to them.
 */

/** Everything that decides a run: the kernel, and all systems, clients and workloads. */
export interface Engine {
  readonly number: number;
  /** In the order in which they are offered. */
  readonly systems: readonly System[];
  readonly workloads: readonly Workload[];
  /** What a header stands for. Throws HeaderError for one that this engine cannot run, or does not wholly know. */
  plan(header: Header): Plan;
  /**
   * A fold of nothing yet, or of what `save` or a checkpoint kept. `state` stays the caller's; the parts of it that
   * nothing changes any more are frozen, so that folds share them. Throws HeaderError.
   */
  fold(header: Header, state?: State | null): Simulation;
  /** The digest of the fold that a state was saved from. Throws for what is no state. */
  digest(state: State): string;
  /** The same in short pieces, so that a server can do other things between them. Older engines do it in one. */
  readonly digestInPieces?: (state: State) => Generator<void, string>;
  /** Replaces the cluster of a class where it stands by one of another header. Throws HeaderError. */
  replace(old: Simulation, header: Header): Replaced;
  /** One node alone, as a student's browser runs it; `seat` is what `World.seat` gave. Throws HeaderError and RangeError. */
  mirror(choice: Choice, seat: PackedSeat): Mirror;
}

/** What a header stands for: the parts that it names, and all settings with their defaults. */
export type Plan = {
  readonly system: System;
  readonly workload: Workload;
  readonly knobs: Knobs;
  /** What a message says, in one line. */
  describe(body: Body): string;
};

/** The part of a header that a node alone depends on. */
export type Choice = Pick<Header, 'system' | 'stores' | 'knobs' | 'workload' | 'nodes' | 'spares'>;

/** A fold as plain data, for checkpoints and for those who go on elsewhere. Only its own engine looks further into it. */
export type State = { readonly seq: number };

/** A node on the wire, as plain data. Only the engine that packed it looks into it. */
export type PackedSeat = object;

/** A cluster that took another one's place, and how many acknowledged operations it has and has not. */
export type Replaced = { readonly fold: Simulation; readonly carried: number; readonly missed: number };

/** A recording played up to some point: its commands applied to the cluster and the class, in order. */
export interface Simulation {
  readonly header: Header;
  readonly plan: Plan;
  readonly world: World;
  /** The sequence number of the last entry applied; 0 before the first. */
  readonly seq: number;
  /** Virtual time, milliseconds. */
  readonly now: number;
  readonly class: ClassState;
  /** All of it, to be looked at before the fold goes on: its parts are the fold's own. */
  readonly state: State;
  /** All of it, sharing nothing with the fold that either could change. */
  save(): State;
  /** Lets virtual time pass. */
  advance(until: number): void;
  /** Why a command cannot be carried out now, naming the field; null when it can. What an engine does not know it refuses. */
  refuse(command: Command): string | null;
  /** Advances to the entry's time and carries its command out. It must be the next one, and not refused. */
  apply(entry: Entry): void;
  /** Equal exactly when two folds of one engine agree. */
  digest(): string;
}

/** The class beside its cluster, as its recording tells it. */
export type ClassState = {
  readonly seats: Table<SeatState>;
  readonly held: boolean;
  readonly pacePerMille: number;
  readonly onLoss: LossPolicy;
  readonly locked: boolean;
  /** Absent while the class has promised itself nothing. */
  readonly promised?: Promised;
  /** Virtual time that may have been shown to somebody. */
  readonly horizon: number;
  readonly ended: boolean;
};

/** Who has a node's seat, and whether a student's browser is connected. */
export type SeatState = { readonly by: 'student' | 'bot'; readonly is: 'here' | 'away' };

/** The cluster of a fold, to be looked at. Its members change as the fold goes on. */
export interface World {
  /** Every machine, members and spares, in a fixed order. */
  readonly nodes: readonly NodeId[];
  readonly now: number;
  readonly groups: Readonly<Table<readonly NodeId[]>>;
  readonly faults: readonly Fault[];
  /** Since when no link is cut; null while one is, 0 when none ever was. */
  readonly wholeSince: number | null;
  /** The history: every operation in the order of invocation. */
  readonly operations: readonly OperationRecord[];
  /** Every time a replica said that it now leads. */
  readonly leaders: readonly Leadership[];
  /** Every decision that was left to a person and has taken effect, in order. Absent before engine 7. */
  readonly moves?: readonly Move[];
  /** The decision that a node is waiting for. Absent before engine 7. */
  decision?(id: NodeId): OpenDecision | null;
  /** The node that leads now. */
  readonly leader: NodeId | null;
  readonly counts: Counts;
  /** Told everything that happens, as it happens. Null while nobody watches. */
  set observe(observer: Observer<[event: TimelineEvent]> | null);
  /** Told every input of every node, in order: what seats are sent. Null while nobody listens. */
  set onInput(listener: Observer<[node: NodeId, input: SeatInput]> | null);
  node(id: NodeId): NodeFacts;
  /** How many operations were asked of a node, those among them that it takes when it goes on after a pause. */
  asked(id: NodeId): number;
  view(id: NodeId): ReplicaView;
  /** The replica as a start would find it on the node's disk. */
  diskView(id: NodeId): ReplicaView;
  /** Whether what replicas (or clients) at one node send to another is lost now. */
  isCut(from: NodeId, to: NodeId, traffic?: Traffic): boolean;
  quality(from: NodeId, to: NodeId): Quality;
  /** Messages on their way, by arrival. */
  flights(): readonly Flight[];
  /** Messages that wait for a link; absent where a cut loses them. */
  waiting?(): readonly Waiting[];
  digest(): string;
  /** The digest that a student's browser computes of the same node. */
  nodeDigest(id: NodeId): string;
  /** A node as its student's browser begins with it. `heard`: when it heard from each peer last, virtual time. */
  seat(id: NodeId, heard: Table<number>): PackedSeat;
}

/** A node as everybody outside an engine may see it. */
export type NodeFacts = Readonly<
  Pick<NodeState, 'id' | 'up' | 'paused' | 'hasClient' | 'clockOffset' | 'drift' | 'inputs'>
>;

/** Messages sent, delivered and lost by cause, and events in all. */
export type Counts = {
  readonly events: number;
  readonly sent: number;
  readonly delivered: number;
  readonly lost: Readonly<Partial<Record<LossCause, number>>>;
};

/** One node run again from its inputs alone, away from the world. */
export interface Mirror {
  readonly plan: Plan;
  readonly now: number;
  readonly node: NodeFacts;
  readonly view: ReplicaView;
  /** When each peer was last heard from, virtual time. */
  readonly heard: Readonly<Table<number>>;
  /** The node's own operations, in the order of invocation. */
  readonly operations: readonly OperationRecord[];
  /** The decision that the node is waiting for, and its past ones in order. Absent before engine 7. */
  readonly decision?: OpenDecision | null;
  readonly moves?: readonly Move[];
  /** Told what the node does, as its inputs are taken. */
  set observe(observer: Observer<[event: MirrorEvent]> | null);
  take(input: SeatInput): void;
  /** Lets time pass without anything happening to the node. */
  advance(until: number): void;
  /** Equal to the world's `nodeDigest` exactly when both nodes agree. */
  digest(): string;
}

/**
 * A function that is told something. Its type is a method's: whoever also understands what only later engines tell may
 * listen to an older one.
 */
export type Observer<Args extends readonly unknown[]> = { tell(...args: Args): void }['tell'];
