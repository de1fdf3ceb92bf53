import * as v from 'valibot';
import { DecisionId } from './decision.ts';
import { Name, Request } from './operation.ts';
import { ShapeName } from './shapes.ts';

// The schemas of the commands that drive a simulation: client operations and injected faults. They check only a
// command's form; refuse.ts checks it against the state of the cluster.

/** The largest cluster. The network keeps a few bytes for every pair of nodes. */
export const NODES_MAX = 2048;

/** A set of nodes: a group, which follows changes to its membership, or an explicit list. */
export const Side = v.union([
  v.strictObject({ group: Name }),
  v.strictObject({ nodes: v.pipe(v.array(Name), v.minLength(1), v.maxLength(NODES_MAX)) }),
]);
export type Side = v.InferOutput<typeof Side>;

const MILLION = 1_000_000;
const Milliseconds = v.pipe(v.number(), v.safeInteger(), v.minValue(0), v.maxValue(600_000));
/** A share in parts per million, because the kernel uses only integers. */
const PerMillion = v.pipe(v.number(), v.safeInteger(), v.minValue(0), v.maxValue(MILLION));

/** The kind of message: clients' requests and replies, or messages between replicas. */
export const Traffic = v.picklist(['clients', 'replicas']);
export type Traffic = v.InferOutput<typeof Traffic>;

/** A flapping link: alternately down and up for these durations, in milliseconds. */
export const Flap = v.strictObject({
  down: v.pipe(v.number(), v.safeInteger(), v.minValue(1), v.maxValue(600_000)),
  up: v.pipe(v.number(), v.safeInteger(), v.minValue(1), v.maxValue(600_000)),
});
export type Flap = v.InferOutput<typeof Flap>;

const Offset = v.pipe(v.number(), v.safeInteger(), v.minValue(-86_400_000), v.maxValue(86_400_000));

/** Pauses or crashes only the server process, like SIGSTOP or SIGKILL. Its client may keep running. */
export const StoppedPart = v.literal('server');
export type StoppedPart = v.InferOutput<typeof StoppedPart>;

/** Every command except `emit` (emit.ts). The setup and the commands, with their virtual times, determine a run. */
export const ClusterCommand = v.variant('kind', [
  /** Submits an operation through a node's client. */
  v.strictObject({ kind: v.literal('operate'), node: Name, operation: Request }),
  /** A person makes the decision that a node has open. */
  v.strictObject({ kind: v.literal('decide'), node: Name, decision: DecisionId, option: Name }),
  /**
   * Cuts the links between two sets of nodes, in both directions unless `oneWay`. With `traffic`, blocks only that kind
   * of message, like a firewall.
   */
  v.strictObject({
    kind: v.literal('cut'),
    from: Side,
    to: Side,
    oneWay: v.boolean(),
    traffic: v.optional(Traffic),
    flap: v.optional(Flap),
  }),
  /** Partitions the cluster, or the given nodes, into a predefined shape. */
  v.strictObject({
    kind: v.literal('shape'),
    shape: ShapeName,
    /** The number of sides for the shape `sides`. Default: 3. */
    sides: v.optional(v.pipe(v.number(), v.safeInteger(), v.minValue(2), v.maxValue(26))),
    /** Order matters: the first nodes are the minority, the bridge or the hub. */
    nodes: v.optional(v.pipe(v.array(Name), v.minLength(2), v.maxLength(NODES_MAX))),
    flap: v.optional(Flap),
  }),
  /** Cuts any set of directed links. */
  v.strictObject({
    kind: v.literal('sever'),
    pairs: v.pipe(v.array(v.tuple([Name, Name])), v.minLength(1), v.maxLength(10_000)),
    flap: v.optional(Flap),
  }),
  /** Restores all cut links, or those between two sets. Delay and loss settings remain. */
  v.strictObject({
    kind: v.literal('heal'),
    between: v.nullable(v.strictObject({ from: Side, to: Side, oneWay: v.boolean() })),
  }),
  /** Removes one network fault and leaves the others in place. */
  v.strictObject({ kind: v.literal('undo'), fault: v.pipe(v.number(), v.safeInteger(), v.minValue(1)) }),
  /** Cuts a node off from all others, in both directions. `leader` means the leader when the command is applied. */
  v.strictObject({ kind: v.literal('isolate'), node: Name }),
  /** Sets the quality of links: delay and jitter in milliseconds, loss and duplication per million. */
  v.strictObject({
    kind: v.literal('link'),
    from: Side,
    to: Side,
    oneWay: v.boolean(),
    delay: v.optional(Milliseconds),
    jitter: v.optional(Milliseconds),
    loss: v.optional(PerMillion),
    duplication: v.optional(PerMillion),
  }),
  /** Stops a node. Its disk either survives until the restart or is lost. */
  v.strictObject({
    kind: v.literal('crash'),
    node: Name,
    disk: v.picklist(['kept', 'lost']),
    only: v.optional(StoppedPart),
  }),
  v.strictObject({ kind: v.literal('restart'), node: Name }),
  /** Freezes a node, like a long garbage collection pause. What is due for a frozen process is queued. */
  v.strictObject({ kind: v.literal('pause'), node: Name, only: v.optional(StoppedPart) }),
  v.strictObject({ kind: v.literal('resume'), node: Name }),
  /** Sets a node's clock offset from true time, in milliseconds, and its drift, in parts per million (default 0). */
  v.strictObject({
    kind: v.literal('skew'),
    node: Name,
    offset: Offset,
    drift: v.optional(v.pipe(v.number(), v.safeInteger(), v.minValue(-500_000), v.maxValue(MILLION))),
  }),
  /** Steps a node's clock once, in milliseconds. */
  v.strictObject({ kind: v.literal('jump'), node: Name, by: Offset }),
  /** Fires a node's election timer now. The scheduled expiry stays, unless the replica resets or cancels it. */
  v.strictObject({ kind: v.literal('timeout'), node: Name }),
  /** Creates or replaces a named set of nodes. */
  v.strictObject({
    kind: v.literal('group'),
    name: Name,
    nodes: v.pipe(v.array(Name), v.maxLength(NODES_MAX)),
  }),
  /** Moves a node out of all its groups and into this one, which is created if necessary. */
  v.strictObject({ kind: v.literal('move'), node: Name, group: Name }),
]);
export type ClusterCommand = v.InferOutput<typeof ClusterCommand>;

/** The name that `isolate` accepts for the current leader. */
export const LEADER = 'leader';
