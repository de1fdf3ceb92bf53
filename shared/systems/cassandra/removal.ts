import { keysOf, lookUp } from '../../base/table.ts';
import type { NodeId } from '../../sim/operation.ts';
import { movesOf } from '../common/ring.ts';
import { generationOf } from './heartbeats.ts';
import { REMOVAL_ERRORS } from './movement-errors.ts';
import { refuseRemoval } from './refusals.ts';
import { declare, peersOf, stayingOf, statusOf } from './statuses.ts';
import { requestRows, streamsToRestore } from './streams.ts';
import { answerTool, endForTool, lookAgain, RING_DELAY, STREAM_TIMEOUT } from './tool.ts';
import { mark } from '../common/step-context.ts';
import { isAlive, ringOf, send, type StepContext } from './step-context.ts';
import type { Removal, Restoration, Tool } from './membership.ts';
import type { CassandraState } from './types.ts';
import type { Reply } from './requests.ts';

/**
 * `nodetool removenode` (service/StorageService.java, removeNode): a dead node cannot give its rows away, so whoever is
 * to have them fetches them from another owner that is up, one for each range. Rows that the other owner has missed are
 * missing there, too, until the next repair.
 */
export function startRemoval(ctx: StepContext, tool: Tool, node: NodeId): void {
  const { state, now } = ctx;
  const refusal = refuseRemoval(state, node);
  if (refusal !== null) {
    answerTool(ctx, tool, { kind: 'move-failed', class: 'fail', error: refusal });
    return;
  }
  const generation = generationHeard(state, node);
  state.removal = { node, tool, generation, stage: 'announce', until: now + RING_DELAY, waiting: [] };
  mark(ctx, 'role', `${state.self}: removes ${node}: waits whether it starts again`);
  lookAgain(ctx, 'removal');
  answerTool(ctx, tool, { kind: 'moving' });
}

/** This node hears that others are removed: it fetches what it is to have of theirs. */
export function restoreRanges(ctx: StepContext): void {
  const { state, now } = ctx;
  for (const node of keysOf(state.durable.statuses ?? {})) {
    const entry = lookUp(state.durable.statuses ?? {}, node);
    if (entry?.status !== 'REMOVING' || entry.by === undefined) continue;
    const { by, version } = entry;
    if (statusOf(state, state.self) !== 'NORMAL') continue;
    const begun = lookUp(state.restorations ?? {}, node);
    if (begun?.version === version && begun.by === by) continue;
    const restoration = { by, version, until: now + STREAM_TIMEOUT, streams: streamsToRestore(state, node) };
    (state.restorations ??= {})[node] = restoration;
    proceed(ctx, node, restoration);
    lookAgain(ctx, 'removal');
  }
}

export function onRemovalTimer(ctx: StepContext): void {
  const { state } = ctx;
  for (const node of keysOf(state.restorations ?? {})) {
    const restoration = lookUp(state.restorations ?? {}, node);
    if (restoration !== undefined) goOn(ctx, node, restoration);
  }
  if (state.removal !== undefined) goOnRemoving(ctx, state.removal);
  if (state.removal !== undefined || keysOf(state.restorations ?? {}).length > 0) lookAgain(ctx, 'removal');
}

/** Rows have come that were asked for. */
export function onRowsOfRemoved(ctx: StepContext, from: NodeId, id: string): void {
  const { restorations = {} } = ctx.state;
  for (const node of keysOf(restorations)) {
    const restoration = lookUp(restorations, node);
    if (restoration?.streams.id !== id) continue;
    leaveOut(restoration, (source) => source === from);
    proceed(ctx, node, restoration);
  }
}

/** A new owner has what it is to have of the node that this one removes. */
export function onRestored(ctx: StepContext, from: NodeId, node: NodeId): void {
  const { removal } = ctx.state;
  if (removal?.node !== node || removal.stage !== 'stream') return;
  removal.waiting = removal.waiting.filter((taker) => taker !== from);
  if (removal.waiting.length === 0) complete(ctx, removal);
}

/** It is over, one way or the other. */
export function endRemoval(ctx: StepContext, { tool }: Removal, reply: Reply): void {
  delete ctx.state.removal;
  endForTool(ctx, tool, reply);
}

/** It is asked again for what has not come; from who is down or has left nothing comes. Then that is all there is. */
function goOn(ctx: StepContext, node: NodeId, restoration: Restoration): void {
  const { state } = ctx;
  if (statusOf(state, node) !== 'REMOVING') {
    delete state.restorations?.[node];
    return;
  }
  const isOver = ctx.now >= restoration.until;
  const peers = peersOf(state);
  leaveOut(restoration, (source) => isOver || !isAlive(state, source) || !peers.includes(source));
  proceed(ctx, node, restoration);
}

function proceed(ctx: StepContext, node: NodeId, { by, streams }: Restoration): void {
  if (streams.waiting.length > 0) requestRows(ctx, streams);
  else send(ctx, by, { kind: 'restored', node });
}

function leaveOut(restoration: Restoration, isOut: (source: NodeId) => boolean): void {
  const { streams } = restoration;
  restoration.streams = { ...streams, waiting: streams.waiting.filter((source) => !isOut(source)) };
}

function goOnRemoving(ctx: StepContext, removal: Removal): void {
  const { state, now } = ctx;
  const { node } = removal;
  if (removal.stage === 'announce') {
    if (now >= removal.until) announce(ctx, removal);
    return;
  }
  if (statusOf(state, node) !== 'REMOVING') {
    const isGone = statusOf(state, node) === 'LEFT';
    endRemoval(ctx, removal, isGone ? { kind: 'moved' } : failure(REMOVAL_ERRORS.changed(node), 'info'));
    return;
  }
  const members = stayingOf(state);
  removal.waiting = removal.waiting.filter((taker) => members.includes(taker));
  if (removal.waiting.length === 0) complete(ctx, removal);
}

/** It has not started again: all are told, and those that are up and are to have its rows fetch them. */
function announce(ctx: StepContext, removal: Removal): void {
  const { state } = ctx;
  const { node } = removal;
  // A node that has been removed meanwhile, by another's word, is not known any more: not even its generation.
  if (statusOf(state, node) === 'LEFT' || generationHeard(state, node) !== removal.generation) {
    endRemoval(ctx, removal, failure(REMOVAL_ERRORS.changed(node), 'fail'));
    return;
  }
  declare(ctx, node, 'REMOVING');
  mark(ctx, 'role', `${state.self}: ${node} is REMOVING: new owners fetch its rows`);
  removal.stage = 'stream';
  removal.waiting = takersOf(state, node);
  restoreRanges(ctx);
}

/** The nodes that are to have what a dead node has. A single copy is gone with it, and nobody is waited for. */
function takersOf(state: CassandraState, node: NodeId): readonly NodeId[] {
  const { replicationFactor: factor } = state.knobs;
  if (factor === 1) return [];
  const moves = movesOf(ringOf(state), stayingOf(state), factor).filter(({ before }) =>
    before.includes(node),
  );
  const takers = moves.flatMap(({ before, after }) => after.filter((taker) => !before.includes(taker)));
  return [...new Set(takers)].sort().filter((taker) => isAlive(state, taker));
}

function complete(ctx: StepContext, removal: Removal): void {
  declare(ctx, removal.node, 'LEFT');
  mark(ctx, 'role', `${ctx.state.self}: ${removal.node} is removed from the ring`);
  endRemoval(ctx, removal, { kind: 'moved' });
}

function failure(error: string, outcome: 'fail' | 'info'): Reply {
  return { kind: 'move-failed', class: outcome, error };
}

function generationHeard({ nodes, heartbeats }: CassandraState, node: NodeId): number {
  return generationOf(heartbeats[nodes.indexOf(node)] ?? 0);
}
