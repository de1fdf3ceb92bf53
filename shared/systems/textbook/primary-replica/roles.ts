import { canonical } from '../../../base/json.ts';
import { keysOf, lookUp, type Table } from '../../../base/table.ts';
import type { NodeId } from '../../../sim/operation.ts';
import { execute, type Entry } from '../../common/store.ts';
import { close, save, send, setTimer } from '../../common/step-context.ts';
import { isLater, isPrimary, mark, put, sameTerm, sendAll, type StepContext } from './step-context.ts';
import type { Message, PrimaryState, Term } from './types.ts';
import { giveUpAll, pendingIds } from './writes.ts';

/** Replicas that come later among the nodes wait this much longer, so that not all stand at once. Milliseconds. */
const STAGGER = 300;

/** Somebody is primary in a later term: this node follows, and throws away what it alone has. */
export function follow(ctx: StepContext, term: Term): void {
  const { state } = ctx;
  const { durable } = state;
  if (!isLater(state, term, durable.term)) return;
  const wasPrimary = isPrimary(state);
  // In its own term: in the new one the same number can be a write of the new primary.
  if (wasPrimary) giveUpAll(ctx);
  durable.term = term;
  save(ctx);
  state.votes = null;
  state.heardAt = ctx.now;
  if (wasPrimary) mark(ctx, 'role', `is replaced as primary by ${term.primary}`);
  watch(ctx);
}

/** A replica's turn to look whether its primary is still there. */
export function onWatch(ctx: StepContext): void {
  const { state, now } = ctx;
  if (isPrimary(state) || state.knobs.failover === 'manual') return;
  watch(ctx);
  if (now - state.heardAt < state.knobs.failoverAfter) return;
  const epoch = Math.max(state.durable.term.epoch, state.durable.votedEpoch) + 1;
  state.durable.votedEpoch = epoch;
  save(ctx);
  state.votes = { [state.self]: true };
  mark(ctx, 'suspect', `no longer hears ${state.durable.term.primary}`);
  if (state.knobs.majority) {
    sendAll(ctx, { kind: 'stand', epoch, history: state.durable.history, reached: reached(state) });
  }
  promoteIfElected(ctx);
}

/**
 * Votes for a replica that has no less than this one, unless the primary is heard. From then on it obeys no earlier
 * one: what it promised there would be missing at the replica, which may be told late that it was elected.
 */
export function onStand(
  ctx: StepContext,
  from: NodeId,
  { epoch, history, reached: theirs }: Message & { kind: 'stand' },
): void {
  const { state, now } = ctx;
  const { durable } = state;
  const hearsPrimary = isPrimary(state) || now - state.heardAt < state.knobs.failoverAfter;
  if (hearsPrimary || epoch <= Math.max(durable.votedEpoch, durable.term.epoch)) return;
  const isBehind = sameTerm(history, durable.history)
    ? theirs < reached(state)
    : isLater(state, durable.history, history);
  if (isBehind) return;
  durable.votedEpoch = epoch;
  durable.term = { epoch, primary: from };
  save(ctx);
  send(ctx, from, { kind: 'vote', epoch });
}

export function onVote(ctx: StepContext, from: NodeId, epoch: number): void {
  const { state } = ctx;
  if (state.votes === null || epoch !== state.durable.votedEpoch) return;
  state.votes[from] = true;
  promoteIfElected(ctx);
}

/** Sends everything: data, and what is prepared and may yet be committed. */
export function onCatchUp(ctx: StepContext, to: NodeId): void {
  const { term, changes, begun, data } = ctx.state.durable;
  const { pending } = ctx.state;
  const prepared = Object.fromEntries(
    keysOf(pending).flatMap((id) => {
      const command = pending[id]?.command;
      return command === undefined ? [] : [[id, command]];
    }),
  );
  send(ctx, to, { kind: 'copy', term, changes, begun, data: { ...data }, prepared });
}

/** Takes over the primary's data in place of its own, and promises what is prepared. */
export function onCopy(ctx: StepContext, from: NodeId, copy: Message & { kind: 'copy' }): void {
  const { durable } = ctx.state;
  const isOld = copy.changes < durable.changes || copy.begun < durable.latest;
  if (sameTerm(durable.history, copy.term) && isOld) return;
  if (!sameTerm(durable.history, copy.term)) {
    const lost = keysOf({ ...durable.data, ...copy.data }).filter(
      (key) =>
        lookUp(durable.data, key) !== undefined && textAt(durable.data, key) !== textAt(copy.data, key),
    );
    if (lost.length > 0) mark(ctx, 'rollback', `drops its own ${lost.join(', ')} for the data of ${from}`);
  }
  durable.history = copy.term;
  durable.changes = copy.changes;
  durable.latest = copy.begun;
  durable.data = { ...copy.data };
  for (const id of keysOf(durable.prepared)) delete durable.prepared[id];
  for (const id of keysOf(copy.prepared)) {
    const command = copy.prepared[id];
    if (command === undefined) continue;
    durable.prepared[id] = command;
    send(ctx, from, { kind: 'prepared', term: copy.term, id: Number(id) });
  }
  save(ctx);
}

export function watch(ctx: StepContext): void {
  const { state } = ctx;
  if (state.knobs.failover === 'manual') return;
  const stagger = state.holders.indexOf(state.self) * STAGGER;
  setTimer(ctx, 'watch', state.knobs.failoverAfter + stagger);
}

function promoteIfElected(ctx: StepContext): void {
  const { state, now } = ctx;
  const { durable, holders, knobs } = state;
  const needed = knobs.majority ? Math.floor(holders.length / 2) + 1 : 1;
  if (state.votes === null || keysOf(state.votes).length < needed) return;
  const old = durable.term.primary;
  state.votes = null;
  durable.term = { epoch: durable.votedEpoch, primary: state.self };
  durable.history = durable.term;
  durable.begun = durable.latest;
  // Commands that were prepared may have been acknowledged: they are kept.
  for (const id of pendingIds(durable.prepared)) {
    const command = lookUp(durable.prepared, String(id));
    delete durable.prepared[String(id)];
    const effect = command === undefined ? null : execute(durable.data, command);
    if (command === undefined || effect?.kind !== 'done' || effect.entry === undefined) continue;
    put(ctx, command.key, effect.entry);
  }
  for (const node of holders) if (node !== state.self && node !== old) state.replicas[node] = now;
  save(ctx);
  mark(ctx, 'leader', `takes over as primary from ${old}`);
  beat(ctx);
}

/** Shows everybody that the primary is there, and how far it is. */
export function beat(ctx: StepContext): void {
  const { nodes, self, durable, pending } = ctx.state;
  const { term, changes, begun } = durable;
  const message: Message = { kind: 'heartbeat', term, changes, begun, pending: pendingIds(pending) };
  closeSilent(ctx);
  for (const node of nodes) if (node !== self) send(ctx, node, message);
  setTimer(ctx, 'heartbeat', ctx.state.knobs.heartbeat);
}

/**
 * Over a connection that was silent for too long a replica would hear of a heal late. PostgreSQL closes such ones, too
 * (`wal_sender_timeout`).
 */
function closeSilent(ctx: StepContext): void {
  const { self, holders, replicas, knobs } = ctx.state;
  for (const node of holders) {
    const heardAt = lookUp(replicas, node);
    const isSilent = heardAt === undefined || ctx.now - heardAt > knobs.failoverAfter;
    if (node !== self && isSilent) close(ctx, node);
  }
}

function textAt(data: Readonly<Table<Entry>>, key: string): string {
  return canonical(lookUp(data, key) ?? null);
}

/** The latest write that this node has done or promised. Without promises writes are counted by what they changed. */
function reached({ durable }: PrimaryState): number {
  return Math.max(durable.latest, durable.changes);
}

/** True if a replica lacks something that its primary has. */
export function lags({ durable }: PrimaryState, term: Term, changes: number): boolean {
  return !sameTerm(durable.history, term) || durable.changes < changes;
}
