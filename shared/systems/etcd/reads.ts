import type { NodeId } from '../../sim/operation.ts';
import { onReadIndex } from './read-index.ts';
import { cancelTimer, reply, send, setTimer } from '../common/step-context.ts';
import type { StepContext } from './step-context.ts';
import { range } from './store.ts';
import { requestTimeout } from './timeout.ts';
import type { ReadRound, ReadWaiter } from './types.ts';
import type { Reply } from './messages.ts';

/** etcd's readIndexRetryTime. */
const RETRY_MS = 500;

/**
 * The member's part of linearizable reads, after etcd's linearizableReadLoop: one round at a time asks the
 * leader for a read index; reads that come meanwhile share the next round.
 */
export function startRead(ctx: StepContext, waiter: ReadWaiter): void {
  ctx.state.nextReads.push(waiter);
  if (ctx.state.readRound === null) startRound(ctx);
}

/** Asks again: the request, its answer or the leader may have been lost. */
export function retryRead(ctx: StepContext): void {
  const { state } = ctx;
  if (state.readRound === null || state.readRound.index !== null) return;
  state.readRound.lastId = requestReadIndex(ctx);
  setTimer(ctx, 'read-retry', RETRY_MS);
}

export function timeOutReads(ctx: StepContext): void {
  failRound(ctx, 'etcdserver: request timed out');
}

/** Reads under way at a change of leader fail at once; the client library retries them. */
export function failReadsOfOldLeader(ctx: StepContext): void {
  if (ctx.state.readRound?.index === null) failRound(ctx, 'etcdserver: leader changed');
}

/** Takes the leader's answers, and answers the round when this member's store has caught up with its index. */
export function advanceReads(ctx: StepContext): void {
  const { state } = ctx;
  if (state.confirmed.length > 0) {
    const confirmed = state.confirmed;
    state.confirmed = [];
    for (const { id, index } of confirmed) confirmRound(ctx, id, index);
  }
  for (let round = state.readRound; round !== null; round = state.readRound) {
    if (round.index === null || state.applied < round.index) return;
    endRound(ctx, round, (waiter) => range(state.store, waiter.key));
  }
}

function startRound(ctx: StepContext): void {
  const { state } = ctx;
  const firstId = requestReadIndex(ctx);
  state.readRound = { waiters: state.nextReads, firstId, lastId: firstId, index: null };
  state.nextReads = [];
  setTimer(ctx, 'read-retry', RETRY_MS);
  setTimer(ctx, 'read-timeout', requestTimeout(state));
}

/** Without a leader the request goes nowhere, and the next retry asks again. */
function requestReadIndex(ctx: StepContext): number {
  const { state } = ctx;
  const id = ++state.readIds;
  if (state.role === 'leader') onReadIndex(ctx, state.self, id);
  else if (state.leader !== null) send(ctx, state.leader, { kind: 'read-index', member: state.self, id });
  return id;
}

function confirmRound(ctx: StepContext, id: number, index: number): void {
  const round = ctx.state.readRound;
  if (round === null || round.index !== null || id < round.firstId || id > round.lastId) return;
  round.index = index;
  cancelTimer(ctx, 'read-retry');
  cancelTimer(ctx, 'read-timeout');
}

/** Nobody here will answer any read any more. */
export function failReads(ctx: StepContext, error: string): void {
  const { nextReads } = ctx.state;
  ctx.state.nextReads = [];
  failRound(ctx, error);
  for (const { to, request } of nextReads)
    reply(ctx, to, request, { kind: 'error', code: 'unavailable', error });
}

function failRound(ctx: StepContext, error: string): void {
  const round = ctx.state.readRound;
  if (round === null) return;
  cancelTimer(ctx, 'read-retry');
  cancelTimer(ctx, 'read-timeout');
  endRound(ctx, round, () => ({ kind: 'error', code: 'unavailable', error }));
}

function endRound(ctx: StepContext, round: ReadRound, answer: (waiter: ReadWaiter) => Reply): void {
  ctx.state.readRound = null;
  for (const waiter of round.waiters) reply(ctx, waiter.to, waiter.request, answer(waiter));
  if (ctx.state.nextReads.length > 0) startRound(ctx);
}

/** Hands a member's forwarded request on, or takes it if this node leads. */
export function onForwardedRead(ctx: StepContext, member: NodeId, id: number): void {
  const { state } = ctx;
  if (state.role === 'leader') onReadIndex(ctx, member, id);
  else if (state.leader !== null) send(ctx, state.leader, { kind: 'read-index', member, id });
}
