import { keysOf } from '../../base/table.ts';
import type { NodeId } from '../../sim/operation.ts';
import { learnCommit } from './commit.ts';
import { hearPrimary } from './election-timer.ts';
import { PULLING } from './connections.ts';
import type { FetchMessage, Message } from './messages.ts';
import { commonPlace, compare, holds, keep, lastOf, placeAt, runsOf } from './oplog.ts';
import { cancelTimer, close, setTimer } from '../common/step-context.ts';
import { mark, send, type StepContext } from './step-context.ts';
import { avoidSource, bestSource, isOutgrown, leaveSource, pulls } from './sync-source.ts';
import type { MemberState } from './types.ts';

/** Entries in a batch, at most; the real limit is 16 MB. */
const BATCH_MAX = 64;
/** BackgroundSync::_getRetrySleepMS. */
const LOOK_MS = 1000;
/** oplogNetworkTimeoutBufferSeconds: how much longer a reply may take than the source may wait for new entries. */
const NETWORK_MS = 5000;
/** A second to pause, and five for the connection (dbclient_connection.cpp). */
const RECONNECT_MS = 6000;

/**
 * Creating the data files, receiving the configuration and cloning even an empty database take this long
 * (test/measured/mongodb/secondary-disk-lost.json).
 */
const INITIAL_SYNC_MS = 3000;

/** A member in STARTUP2 acknowledges nothing until its initial sync is over. */
export function startInitialSync(ctx: StepContext): void {
  ctx.state.looksLater = true;
  setTimer(ctx, 'look', INITIAL_SYNC_MS);
}

/** Tails the oplog of a source, if there is one to be had. Otherwise it looks again a second later. */
export function keepPulling(ctx: StepContext): void {
  const { state } = ctx;
  if (state.source !== null || state.looksLater || !pulls(state)) return;
  const source = bestSource(state);
  if (source === null) {
    state.looksLater = true;
    setTimer(ctx, 'look', LOOK_MS);
    return;
  }
  state.source = source;
  ctx.moved = true;
  // A new connection, whatever is left of an old one: the source may have pulled from this member over that.
  close(ctx, source, PULLING);
  fetch(ctx, source);
}

/** A member has closed the connection over which it pulled from this one, or this one from it. */
export function onPullingClosed(ctx: StepContext, from: NodeId): void {
  const { state } = ctx;
  if (state.awaiting[from] !== undefined) cancelTimer(ctx, `await-${from}`);
  delete state.awaiting[from];
  if (state.source === from) fetch(ctx, from);
}

/**
 * A secondary requests the next entries. If there are none, the request waits for some, for up to half an election
 * timeout.
 */
export function onFetch(ctx: StepContext, from: NodeId, message: FetchMessage): void {
  const { state } = ctx;
  const { after, commit } = message;
  if (state.role !== 'primary' && state.role !== 'secondary') {
    send(ctx, from, { kind: 'no-source', why: 'not readable' });
  } else if (holds(state, after)) {
    state.awaiting[from] = { after, commit };
    if (hasNews(state, from)) answer(ctx, from);
    else setTimer(ctx, `await-${from}`, awaitMs(state));
  } else if (compare(lastOf(state), after) < 0) {
    send(ctx, from, { kind: 'no-source', why: 'behind' });
  } else {
    send(ctx, from, { kind: 'diverged', common: commonPlace(state, message.runs) });
  }
}

/** Even an empty reply tells the secondary that there is a primary. */
export function onAwaitTimer(ctx: StepContext, from: NodeId): void {
  answer(ctx, from);
}

/** Answers the waiting fetches for which there is now something new. */
export function answerAwaiting(ctx: StepContext): void {
  const { state } = ctx;
  for (const other of keysOf(state.awaiting)) if (hasNews(state, other)) answer(ctx, other);
}

/** This oplog is about to lose its end: cursors on it are closed. */
export function closeCursors(ctx: StepContext): void {
  const { state } = ctx;
  for (const other of keysOf(state.awaiting)) {
    delete state.awaiting[other];
    cancelTimer(ctx, `await-${other}`);
    send(ctx, other, { kind: 'no-source', why: 'not readable' });
  }
}

/**
 * No answer of the source, and nothing but this ends the wait for it: secondaries of a primary that was cut off follow the
 * next one late. A new connection is tried once (oplogFetcherSteadyStateMaxFetcherRestarts), then another source.
 */
export function onFetchTimer(ctx: StepContext): void {
  const { state } = ctx;
  const { source, reconnects } = state;
  if (source === null) return;
  if (reconnects) {
    avoidSource(ctx);
    return;
  }
  close(ctx, source, PULLING);
  fetch(ctx, source);
  state.reconnects = true;
  setTimer(ctx, 'fetch', RECONNECT_MS);
}

export function onNoSource(ctx: StepContext, from: NodeId): void {
  if (from === ctx.state.source) avoidSource(ctx);
}

export function onBatch(ctx: StepContext, from: NodeId, message: Extract<Message, { kind: 'batch' }>): void {
  const { state } = ctx;
  const { after, entries } = message;
  // Otherwise it answers what was asked before a change of source, or before a rollback.
  if (from !== state.source || compare(after, lastOf(state)) !== 0) return;
  for (const entry of entries) keep(ctx, entry);
  if (entries.length > 0) ctx.moved = true;
  learnCommit(ctx, placeAt(state, Math.min(message.commit, state.log.length)));
  if (message.primary !== null && message.term === state.term && state.role !== 'primary') {
    hearPrimary(ctx, message.primary);
  }
  if (state.role === 'rollback' || state.role === 'startup') {
    state.role = 'secondary';
    mark(ctx, 'role', `${state.self} can be read again`);
  }
  if (isOutgrown(state, from, message)) leaveSource(ctx);
  else fetch(ctx, from);
}

function fetch(ctx: StepContext, source: NodeId): void {
  const { state } = ctx;
  send(ctx, source, { kind: 'fetch', after: lastOf(state), commit: state.commit, runs: runsOf(state) });
  state.reconnects = false;
  setTimer(ctx, 'fetch', awaitMs(state) + NETWORK_MS);
}

function answer(ctx: StepContext, to: NodeId): void {
  const { state } = ctx;
  const awaiting = state.awaiting[to];
  if (awaiting === undefined) return;
  delete state.awaiting[to];
  cancelTimer(ctx, `await-${to}`);
  const { after } = awaiting;
  const entries = state.log.slice(after.index, after.index + BATCH_MAX);
  const { commit, primary, source } = state;
  send(ctx, to, { kind: 'batch', after, entries, commit, primary, last: lastOf(state), source });
}

function hasNews(state: MemberState, other: NodeId): boolean {
  const awaiting = state.awaiting[other];
  if (awaiting === undefined) return false;
  return state.log.length > awaiting.after.index || state.commit > awaiting.commit;
}

function awaitMs(state: MemberState): number {
  return Math.floor(state.knobs.electionTimeoutMillis / 2);
}
