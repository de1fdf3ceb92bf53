import type { StoppedPart } from './command.ts';
import type { OpenDecision } from './decision.ts';
import type { Driver } from './driver.ts';
import type { ProgramOutput } from './emit.ts';
import { membersOf } from './members.ts';
import type { NodeId, Operation, OperationRequest, Outcome } from './operation.ts';
import type { Config, Input, Mark, Protocol, ProtocolTypes } from './protocol.ts';

// The types of one simulated machine: its state, its inputs, and the host that receives its outputs. Its server runs
// the protocol's replica, and its client runs the driver. take-input.ts applies the inputs.

/** The algorithms every node of a cluster runs. */
export interface NodeDefinition {
  readonly protocol: Protocol;
  readonly driver: Driver;
  /** The system's settings. */
  readonly knobs: object;
  readonly nodes: readonly NodeId[];
  /** The nodes that run but are not initially cluster members. Default: none. */
  readonly spares?: readonly NodeId[];
  /** The kinds of decision that people make instead of the protocol's rule. Default: none. */
  readonly byHand?: readonly string[];
}

/** The configuration that a replica and a driver get at startup. */
export function configOf(definition: NodeDefinition, self: NodeId, incarnation: number): Config<object> {
  const { nodes, knobs } = definition;
  return { self, nodes, members: membersOf(definition), knobs, incarnation };
}

/**
 * One simulated machine: a replica and its user's client driver. This is all that a student's browser needs to run its
 * node, and it holds no other node's state.
 */
export type NodeState = {
  readonly id: NodeId;
  up: boolean;
  paused: boolean;
  /** True while only the server is paused or down, and its client is still running. */
  hasClient?: true;
  /** How many times the node has been started. */
  incarnation: number;
  /** The incarnation with which the client was started; absent unless it has outlived a server. */
  clientIncarnation?: number;
  /** The node's clock minus true time, in milliseconds. `clockOffsetOf` adds any drift since `drift.since`. */
  clockOffset: number;
  /** The clock's drift in parts per million, and the true time at which it started. Absent without drift. */
  drift?: { readonly perMillion: number; readonly since: number };
  /** The number of inputs processed, from which `drawsOf` derives the index of the node's random draws. */
  inputs: number;
  /** How many of those inputs were a person's choices; absent if none. */
  choices?: number;
  /** Present while the replica waits for a decision. */
  deciding?: PendingDecision;
  /** The number of messages sent, which is also the last message's number. */
  sent: number;
  /** The number of operations invoked, from which their IDs are derived. */
  operations: number;
  /** Operations without an outcome yet. */
  pending: string[];
  /** The states of the protocol and of the driver, which are opaque to the kernel. */
  replica: object;
  driver: object;
  /** The disk's contents while the node is down. */
  durable: unknown;
};

/** An input with its random number. */
export type QueuedInput = { readonly input: Input<ProtocolTypes>; readonly random: number };

/** A replica that is stopped at a decision. */
export type PendingDecision = {
  open: OpenDecision;
  /** The step's other decisions, if they are independent and so are open at the same time. */
  others?: OpenDecision[];
  /** The node's clock at the first attempt, so that a rerun reaches the same decisions. */
  readonly now: number;
  /** The decisions already made in this step. */
  readonly answers: string[];
  /** The input that led to the decision, then those that arrived since. */
  queue: QueuedInput[];
};

/** The content of a message that one node sends another across a link. */
export type MessageBody =
  | { readonly kind: 'message'; readonly message: object }
  | { readonly kind: 'request'; readonly id: number; readonly request: object }
  | { readonly kind: 'reply'; readonly id: number; readonly reply: object }
  /** `only`: just the server process died, and the node's clients keep their connections. */
  | { readonly kind: 'disconnected'; readonly only?: StoppedPart }
  | { readonly kind: 'closed'; readonly lane: number };

/** The owner of a timer. */
export type TimerOwner = 'replica' | 'driver';

/** The extent of a crash: whether the disk survives, and whether only the server dies. */
export type Crash = { readonly disk: 'kept' | 'lost'; readonly only?: StoppedPart };

/** Everything that can happen to a node. Its behaviour depends only on these, with their times and random numbers. */
export type NodeInput =
  | { readonly kind: 'start' }
  | { readonly kind: 'arrival'; readonly from: NodeId; readonly number: number; readonly body: MessageBody }
  | { readonly kind: 'timer'; readonly owner: TimerOwner; readonly timer: string }
  | { readonly kind: 'operation'; readonly request: OperationRequest }
  | ({ readonly kind: 'crash' } & Crash)
  | { readonly kind: 'pause'; readonly only?: StoppedPart }
  | { readonly kind: 'resume' }
  | { readonly kind: 'decide'; readonly option: string }
  | { readonly kind: 'emit'; readonly output: ProgramOutput }
  | { readonly kind: 'skew'; readonly offset: number; readonly drift?: number }
  | { readonly kind: 'jump'; readonly by: number };

/** Handles a node's outputs. The cluster executes them; a mirror in a student's browser at most records them. */
export interface NodeHost {
  /** `number` counts the node's messages from 1. */
  send(node: NodeState, to: NodeId, number: number, body: MessageBody): void;
  /** Queues a client's request until its paused local server resumes. */
  keep(node: NodeState, id: number, request: object): void;
  close(node: NodeState, to: NodeId, lane: number): void;
  setTimer(node: NodeState, owner: TimerOwner, timer: string, after: number): void;
  cancelTimer(node: NodeState, owner: TimerOwner, timer: string): void;
  /** `owner`: cancel only the replica's or only the driver's timers. */
  cancelAllTimers(node: NodeState, owner?: TimerOwner): void;
  mark(node: NodeState, mark: Mark): void;
  /** Absent in a mirror, which has no program. */
  pipe?(node: NodeState, line: string | null): void;
  invoked(node: NodeState, operation: Operation): void;
  finished(node: NodeState, id: string, outcome: Outcome): void;
}

/** How many inputs consumed a random draw. A person's choices do not, so agreeing with the protocol changes nothing. */
export function drawsOf({ inputs, choices }: NodeState): number {
  return choices === undefined ? inputs : inputs - choices;
}

/** How far a node's clock is ahead of true time, milliseconds. */
export function clockOffsetOf({ clockOffset, drift }: NodeState, at: number): number {
  if (drift === undefined) return clockOffset;
  return clockOffset + Math.trunc(((at - drift.since) * drift.perMillion) / MILLION);
}

/** Converts a duration on the node's clock to true time. A fast clock shortens it. */
export function trueDuration({ drift }: NodeState, after: number): number {
  return drift === undefined ? after : Math.trunc((after * MILLION) / (MILLION + drift.perMillion));
}

const MILLION = 1_000_000;

/** A node that has not been started. */
export function createNode(definition: NodeDefinition, id: NodeId): NodeState {
  const config = configOf(definition, id, 0);
  return {
    id,
    up: false,
    paused: false,
    incarnation: 0,
    clockOffset: 0,
    inputs: 0,
    sent: 0,
    operations: 0,
    pending: [],
    replica: definition.protocol.init(config, null),
    driver: definition.driver.init(config),
    durable: null,
  };
}
