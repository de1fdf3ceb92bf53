import { lookUp, type Table } from '../../base/table.ts';
import type { VectorClock } from '../../data/vector-clock.ts';
import type { DriverOutput, DriverShape } from '../../sim/driver.ts';
import type { NodeId } from '../../sim/operation.ts';
import { placement, walk } from '../common/ring.ts';
import { type Cluster, preferenceList } from './cluster.ts';
import {
  type Detector,
  isAvailable,
  timeoutFor,
  PROBE,
  recordFailure,
  recordSuccess,
  recover,
} from './detector.ts';
import type { Job } from './job.ts';
import type { Task } from './task.ts';
import type { Reply, Request, Slop, VoldemortKnobs } from './types.ts';

export interface VoldemortDriverShape extends DriverShape {
  readonly knobs: VoldemortKnobs;
  readonly state: ClientState;
  readonly timer: Timer;
  readonly request: Request;
  readonly reply: Reply;
}

export type Timer = 'probe' | `call-${number}` | `job-${string}`;

/** Members that are about nodes that come and go are there only where they do: other runs keep the states they had. */
export type ClientState = {
  readonly self: NodeId;
  readonly nodes: readonly NodeId[];
  /** The nodes that founded the cluster, where not all have. */
  readonly members?: readonly NodeId[];
  /** cluster.xml as this client was told of it last; undefined: the first one. It is not told of changes. */
  cluster?: Cluster;
  /** True if it has started anew and must first ask for cluster.xml. */
  isNew?: boolean;
  /** The jobs that administrators at this node have under way, by the id of their operation. */
  jobs?: Table<Job>;
  readonly knobs: VoldemortKnobs;
  readonly detector: Detector;
  /** Operations under way, by their id. */
  readonly tasks: Table<Task>;
  /** Requests without an answer, by number. */
  readonly calls: Table<Call>;
  requests: number;
  /** For each key the clock of what was read here last. */
  readonly read: Table<VectorClock>;
  probing: boolean;
};

export type Call = { readonly node: NodeId } &
  /** `refreshes`: those of the task by then. Answers to earlier requests are of no more use. */
  (
    | { readonly purpose: 'task'; readonly task: string; readonly refreshes?: number }
    /** For cluster.xml. `tried`: nodes that did not have it. */
    | { readonly purpose: 'bootstrap'; readonly task: string; readonly tried: readonly NodeId[] }
    | { readonly purpose: 'job'; readonly job: string }
    /** A slop on its way to a node that will keep it. `tried`: nodes that did not take it. */
    | {
        readonly purpose: 'slop';
        readonly owner: NodeId;
        readonly key: string;
        readonly write: Slop['write'];
        readonly tried: readonly NodeId[];
      }
    | { readonly purpose: 'repair' | 'probe' }
  );

/** A client's state, its clock and its outputs so far in one step. */
export type ClientContext = {
  readonly state: ClientState;
  readonly now: number;
  readonly outputs: DriverOutput<VoldemortDriverShape>[];
};

/** Asks a server. An answer, a reset connection or the timeout ends the call. */
export function call(ctx: ClientContext, call: Call, request: Request): void {
  const { detector, knobs } = ctx.state;
  callWithTimeout(ctx, call, request, timeoutFor(detector, call.node, knobs.routingTimeout));
}

/** Sends a request as an admin tool does: without a failure detector, waiting for up to `timeoutMs`. */
export function callWithTimeout(
  { state, outputs }: ClientContext,
  call: Call,
  request: Request,
  timeoutMs: number,
): void {
  const id = ++state.requests;
  state.calls[String(id)] = call;
  outputs.push({ kind: 'set-timer', timer: `call-${id}`, after: timeoutMs });
  outputs.push({ kind: 'request', to: call.node, id, request });
}

/** Ends a call with its answer; undefined when it has ended already. */
export function answered(ctx: ClientContext, id: number): Call | undefined {
  const done = endCall(ctx, id);
  if (done === undefined || done.purpose === 'job') return done;
  if (done.purpose === 'probe') recover(ctx.state.detector, done.node);
  else recordSuccess(ctx.state.detector, done.node, ctx.now);
  return done;
}

/** Ends a call without an answer. The failure detector hears of it. */
export function failed(ctx: ClientContext, id: number): Call | undefined {
  const done = endCall(ctx, id);
  if (done === undefined || done.purpose === 'probe' || done.purpose === 'job') return done;
  if (recordFailure(ctx.state.detector, done.node, ctx.now)) keepProbing(ctx);
  return done;
}

/** Asks the servers that were given up whether they are back, for as long as there are any. */
export function onProbeTimer(ctx: ClientContext): void {
  const { state } = ctx;
  state.probing = false;
  for (const node of state.nodes) {
    if (!isAvailable(state.detector, node)) call(ctx, { node, purpose: 'probe' }, { kind: 'ping' });
  }
  keepProbing(ctx);
}

/** The preference list of a key. */
export function ownersOf({ nodes, members, cluster, knobs }: ClientState, key: string): NodeId[] {
  const founders = members ?? nodes;
  if (cluster === undefined) return placement(key, founders, knobs.n);
  return preferenceList(cluster, founders, key, knobs.n);
}

/** Every server that has partitions, in the order in which they are met from the key on. */
export function serversFrom({ nodes, members, cluster }: ClientState, key: string): Iterable<NodeId> {
  const founders = members ?? nodes;
  if (cluster === undefined) return walk(key, founders);
  return preferenceList(cluster, founders, key, cluster.nodes.length);
}

/** The owners that the client takes to be available, or the error of there being too few. */
export function availableOwners(state: ClientState, key: string, required: number): NodeId[] | string {
  const owners = ownersOf(state, key);
  const up = owners.filter((node) => isAvailable(state.detector, node));
  if (up.length >= required) return up;
  const down = owners.filter((node) => !up.includes(node));
  const lists = `Replication set: [${owners.join(', ')}]Nodes down: [${down.join(', ')}]`;
  return `Only ${up.length} nodes up in preference list, but ${required} required. ${lists}`;
}

function endCall({ state, outputs }: ClientContext, id: number): Call | undefined {
  const done = lookUp(state.calls, String(id));
  if (done === undefined) return undefined;
  delete state.calls[String(id)];
  outputs.push({ kind: 'cancel-timer', timer: `call-${id}` });
  return done;
}

function keepProbing({ state, outputs }: ClientContext): void {
  if (state.probing || state.nodes.every((node) => isAvailable(state.detector, node))) return;
  state.probing = true;
  outputs.push({ kind: 'set-timer', timer: 'probe', after: PROBE });
}
