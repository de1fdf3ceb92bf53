import { keysOf, lookUp } from '../../base/table.ts';
import { bucketOf, LEAF_LEVEL, merkleTree } from '../../data/merkle.ts';
import { canonical } from '../../base/json.ts';
import type { NodeId } from '../../sim/operation.ts';
import { positionOf, rangesOf } from '../common/ring.ts';
import { NO_REPLIES } from './errors.ts';
import type { Entries, RepairMessage } from './messages.ts';
import { applyLate, rowOf } from './storage.ts';
import { mark, setTimer } from '../common/step-context.ts';
import {
  startWork,
  endWork,
  isAlive,
  nextId,
  replicasOf,
  ringOf,
  send,
  respond,
  type StepContext,
} from './step-context.ts';
import type { CassandraState } from './types.ts';
import type { Requester, RepairWork } from './work.ts';

/**
 * `nodetool repair` at this node (repair/RepairJob.java): the only anti-entropy there is, and an operator has to
 * run it. Every neighbour that shares keys sends a Merkle tree of them; rows in the leaves that differ are fetched,
 * merged and sent back. Two round trips, and a neighbour that is down stops it before it begins.
 */
export function startRepair(ctx: StepContext, requester: Requester): void {
  const { state } = ctx;
  const neighbours = neighboursOf(state);
  const dead = neighbours.find((node) => !isAlive(state, node));
  if (dead !== undefined) {
    respond(ctx, requester, { kind: 'repair-failed', class: 'fail', error: `Endpoint not alive: ${dead}` });
    return;
  }
  const work: RepairWork = startWork(ctx, {
    kind: 'repair',
    id: nextId(state),
    asker: requester,
    neighbours,
    stage: 'trees',
    differing: {},
    waiting: neighbours,
  });
  setTimer(ctx, `wait-${work.id}`, REPAIR_TIMEOUT);
  for (const node of neighbours) send(ctx, node, { kind: 'validate', id: work.id });
  proceed(ctx, work);
}

/** The answer to a neighbour's repair. */
export function onRepairRequest(
  ctx: StepContext,
  from: NodeId,
  message: RepairMessage & { kind: 'validate' | 'fetch' | 'push' },
): void {
  const { state } = ctx;
  const { id } = message;
  switch (message.kind) {
    case 'validate':
      send(ctx, from, { kind: 'tree', id, leaves: leavesWith(state, from) });
      return;
    case 'fetch':
      send(ctx, from, { kind: 'stream', id, entries: entriesIn(state, from, message.buckets) });
      return;
    case 'push':
      take(ctx, from, message.entries);
      send(ctx, from, { kind: 'pushed', id });
  }
}

export function onRepairAnswer(
  ctx: StepContext,
  from: NodeId,
  work: RepairWork,
  message: RepairMessage & { kind: 'tree' | 'stream' | 'pushed' },
): void {
  if (message.kind === 'tree') {
    const own = leavesWith(ctx.state, from);
    const differing = own.flatMap((hash, bucket) => (hash === message.leaves[bucket] ? [] : [bucket]));
    if (differing.length > 0) work.differing[from] = differing;
  } else if (message.kind === 'stream') take(ctx, from, message.entries);
  work.waiting = work.waiting.filter((node) => node !== from);
  proceed(ctx, work);
}

export function onRepairTimeout(ctx: StepContext, work: RepairWork): void {
  respond(ctx, work.asker, { kind: 'repair-failed', class: 'info', error: NO_REPLIES });
  endWork(ctx, work);
}

/** Milliseconds a repair of a class's few keys may take at most. */
const REPAIR_TIMEOUT = 10_000;

/** All neighbours have done the stage: on to the next, with those that differ. */
function proceed(ctx: StepContext, work: RepairWork): void {
  while (work.waiting.length === 0) {
    if (work.stage === 'pushes') {
      respond(ctx, work.asker, { kind: 'repaired' });
      endWork(ctx, work);
      return;
    }
    if (work.stage === 'trees') fetch(ctx, work);
    else push(ctx, work);
  }
}

function fetch(ctx: StepContext, work: RepairWork): void {
  work.stage = 'streams';
  work.waiting = keysOf(work.differing);
  for (const node of work.waiting) {
    send(ctx, node, { kind: 'fetch', id: work.id, buckets: lookUp(work.differing, node) ?? [] });
  }
}

/** Data from one neighbour may be new to all the others, including those that had agreed with this node. */
function push(ctx: StepContext, work: RepairWork): void {
  const { state } = ctx;
  work.stage = 'pushes';
  const buckets = keysOf(work.differing).flatMap((node) => lookUp(work.differing, node) ?? []);
  for (const node of work.neighbours) {
    const entries = entriesIn(state, node, buckets);
    if (entries.length === 0) continue;
    work.waiting.push(node);
    send(ctx, node, { kind: 'push', id: work.id, entries });
  }
}

function take(ctx: StepContext, from: NodeId, entries: Entries): void {
  for (const [key, cells] of entries) {
    if (applyLate(ctx, key, cells, from)) mark(ctx, 'repair', `${ctx.state.self} learns ${key} from ${from}`);
  }
}

/** Nodes that are replicas of a key of which this node is one, too: of any of the ring, whether written or not. */
function neighboursOf(state: CassandraState): NodeId[] {
  const { self, knobs } = state;
  const nodes = ringOf(state);
  const shared = rangesOf(nodes, knobs.replicationFactor).filter((owners) => owners.includes(self));
  return nodes.filter((node) => node !== self && shared.some((owners) => owners.includes(node)));
}

/** The hashes of the leaves of a Merkle tree over the keys that both own. */
function leavesWith(state: CassandraState, peer: NodeId): readonly number[] {
  const items = sharedWith(state, peer).map((key) => ({
    position: positionOf(key),
    label: `${key} ${canonical(rowOf(state, key))}`,
  }));
  return merkleTree(items).levels[LEAF_LEVEL] ?? [];
}

function entriesIn(state: CassandraState, peer: NodeId, buckets: readonly number[]): Entries {
  return sharedWith(state, peer)
    .filter((key) => buckets.includes(bucketOf(positionOf(key))))
    .map((key) => [key, rowOf(state, key)] as const);
}

function sharedWith(state: CassandraState, peer: NodeId): string[] {
  return keysOf(state.durable.rows).filter((key) => {
    const owners = replicasOf(state, key);
    return owners.includes(peer) && owners.includes(state.self);
  });
}
