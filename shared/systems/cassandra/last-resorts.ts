import type { NodeId } from '../../sim/operation.ts';
import { generationOf } from './heartbeats.ts';
import { REMOVAL_ERRORS } from './movement-errors.ts';
import { endRemoval } from './removal.ts';
import { declare, isServing, statusOf } from './statuses.ts';
import { answerTool, endForTool, lookAgain, RING_DELAY } from './tool.ts';
import { mark } from '../common/step-context.ts';
import type { StepContext } from './step-context.ts';
import type { LastResort, Tool } from './membership.ts';
import type { CassandraState } from './types.ts';
import type { Reply } from './requests.ts';

/**
 * `nodetool removenode force` (service/StorageService.java, forceRemoveCompletion): a removal that does not end, because
 * who was asked for it is dead itself, is given up. It takes no name: whoever is on the way out is off the ring at once,
 * and new owners have what they have fetched until then.
 */
export function forceRemovals(ctx: StepContext, tool: Tool): void {
  const { state } = ctx;
  if (isRefused(ctx, tool)) return;
  const { removal, self } = state;
  const isLeaving = (node: NodeId): boolean =>
    ['LEAVING', 'REMOVING'].includes(statusOf(state, node) ?? '') || node === removal?.node;
  const leaving = state.nodes.filter((node) => node !== self && isLeaving(node));
  for (const node of leaving) strikeOff(ctx, node);
  if (removal?.stage === 'announce') {
    endRemoval(ctx, removal, failure(REMOVAL_ERRORS.changed(removal.node), 'info'));
  }
  startLastResort(ctx, { tool, victim: null, until: ctx.now + leaving.length * FORCED });
}

/**
 * `nodetool assassinate` (gms/Gossiper.java, assassinateEndpoint): a node that has been silent for half a minute is off
 * the ring, whatever it was, and nobody is given what it had. A node that nobody knows is not checked.
 */
export function startAssassination(ctx: StepContext, tool: Tool, node: NodeId): void {
  const { state, now } = ctx;
  if (isRefused(ctx, tool)) return;
  if (!state.nodes.includes(node) || statusOf(state, node) === null) {
    startLastResort(ctx, { tool, victim: null, until: now + ASSASSINATED });
    return;
  }
  mark(ctx, 'role', `${state.self}: assassinates ${node}: waits whether it is heard of`);
  const victim = { node, heartbeat: heartbeatOf(state, node) };
  startLastResort(ctx, { tool, victim, until: now + RING_DELAY });
}

export function onLastResortTimer(ctx: StepContext): void {
  const { state, now } = ctx;
  for (const resort of state.lastResorts ?? []) if (now >= resort.until) proceed(ctx, resort);
  if (state.lastResorts !== undefined) lookAgain(ctx, 'last-resort');
}

/** This node has been removed itself: what it was asked ends with it. */
export function endLastResorts(ctx: StepContext, reply: Reply): void {
  for (const { tool } of ctx.state.lastResorts ?? []) endForTool(ctx, tool, reply);
  delete ctx.state.lastResorts;
}

/** How long the tools wait for gossip to spread what they have done: two rounds for each node, and four. Milliseconds. */
const FORCED = 2000;
const ASSASSINATED = 4000;

function startLastResort(ctx: StepContext, resort: LastResort): void {
  ctx.state.lastResorts = [...(ctx.state.lastResorts ?? []), resort];
  answerTool(ctx, resort.tool, { kind: 'moving' });
  lookAgain(ctx, 'last-resort');
}

function proceed(ctx: StepContext, resort: LastResort): void {
  const { victim, tool } = resort;
  const error = victim === null ? null : signOfLife(ctx.state, victim);
  if (victim === null || error !== null) {
    drop(ctx.state, resort);
    endForTool(ctx, tool, error === null ? { kind: 'moved' } : failure(error, 'fail'));
    return;
  }
  strikeOff(ctx, victim.node);
  drop(ctx.state, resort);
  startLastResort(ctx, { tool, victim: null, until: ctx.now + ASSASSINATED });
}

function drop(state: CassandraState, resort: LastResort): void {
  const others = (state.lastResorts ?? []).filter((other) => other !== resort);
  if (others.length > 0) state.lastResorts = others;
  else delete state.lastResorts;
}

function strikeOff(ctx: StepContext, node: NodeId): void {
  declare(ctx, node, 'LEFT');
  mark(ctx, 'role', `${ctx.state.self}: ${node} is off the ring, and nobody is given its rows`);
}

/** The error that saves a node which has been heard of since; null: it has not. */
function signOfLife(
  state: CassandraState,
  { node, heartbeat }: NonNullable<LastResort['victim']>,
): string | null {
  const latest = heartbeatOf(state, node);
  if (generationOf(latest) !== generationOf(heartbeat)) return REMOVAL_ERRORS.restarted(node);
  return latest === heartbeat ? null : REMOVAL_ERRORS.beating(node);
}

function heartbeatOf({ nodes, heartbeats }: CassandraState, node: NodeId): number {
  return heartbeats[nodes.indexOf(node)] ?? 0;
}

function isRefused(ctx: StepContext, tool: Tool): boolean {
  if (isServing(ctx.state)) return false;
  answerTool(ctx, tool, failure(REMOVAL_ERRORS.noServer, 'fail'));
  return true;
}

function failure(error: string, outcome: 'fail' | 'info'): Reply {
  return { kind: 'move-failed', class: outcome, error };
}
