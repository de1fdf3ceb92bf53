import { keysOf, lookUp } from '../../../base/table.ts';
import type { NodeId } from '../../../sim/operation.ts';
import { execute, isWrite, type Command } from '../../common/store.ts';
import { STORE_ERRORS } from '../../common/store-words.ts';
import { reply, save, send, setTimer } from '../../common/step-context.ts';
import { isPrimary, put, sendAll, type StepContext } from './step-context.ts';
import type { Message, Pending, PrimaryState, Reply, Request } from './types.ts';

/** The errors of the textbook's code, and ours where it has none. */
export const ERRORS = {
  unavailable: 'Service temporarily unavailable. Please try again.',
  ...STORE_ERRORS,
} as const;

/** A client asks this node: the primary does everything, a replica answers reads of any copy. */
export function onRequest(
  ctx: StepContext,
  to: NodeId,
  request: number,
  { command, anyCopy }: Request,
): void {
  const { state } = ctx;
  const isHolder = state.holders.includes(state.self);
  if (!isPrimary(state) && !(isHolder && anyCopy && !isWrite(command))) {
    reply(ctx, to, request, { kind: 'redirect', to: state.durable.term.primary });
    return;
  }
  const needed = acksNeeded(state);
  if (!isWrite(command) || needed === 0) {
    reply(ctx, to, request, carryOut(ctx, command, 0));
    return;
  }
  if (reachable(state, ctx.now) < needed) {
    // Nothing has been begun: the write is certainly not done.
    reply(ctx, to, request, { kind: 'error', class: 'fail', error: ERRORS.unavailable });
    return;
  }
  // Kept on the disk: after a restart the same number would stand for another write.
  const id = ++state.durable.begun;
  save(ctx);
  state.pending[String(id)] = { to, request, command, acks: {} };
  sendAll(ctx, { kind: 'prepare', term: state.durable.term, id, command });
  setTimer(ctx, `prepare-${id}`, state.knobs.prepareTimeout);
}

/** A replica promises to write what the primary will say. */
export function onPrepare(
  ctx: StepContext,
  from: NodeId,
  { term, id, command }: Message & { kind: 'prepare' },
): void {
  const { durable } = ctx.state;
  durable.prepared[String(id)] = command;
  durable.latest = Math.max(durable.latest, id);
  save(ctx);
  send(ctx, from, { kind: 'prepared', term, id });
}

export function onPrepared(ctx: StepContext, from: NodeId, id: number): void {
  const { state } = ctx;
  const pending = lookUp(state.pending, String(id));
  if (pending === undefined) return;
  pending.acks[from] = true;
  settle(ctx);
}

/** Too few replicas have promised: the write is given up, though one of them may yet be promoted with it. */
export function onPrepareTimeout(ctx: StepContext, id: number): void {
  const pending = lookUp(ctx.state.pending, String(id));
  if (pending === undefined) return;
  giveUp(ctx, id, pending);
  settle(ctx);
}

/** The ids of the writes that wait, in the order in which they came. */
export function pendingIds(pending: object): number[] {
  return keysOf(pending)
    .map(Number)
    .sort((a, b) => a - b);
}

/** This node is no primary any more: nobody can tell what becomes of the writes that wait. */
export function giveUpAll(ctx: StepContext): void {
  const { pending } = ctx.state;
  for (const id of keysOf(pending)) {
    const waiting = pending[id];
    if (waiting !== undefined) giveUp(ctx, Number(id), waiting);
  }
}

/** How many replicas must have a write before it is acknowledged. */
export function acksNeeded({ knobs, holders }: PrimaryState): number {
  switch (knobs.mode) {
    case 'synchronous':
      return holders.length - 1;
    case 'semi-synchronous':
      return Math.min(knobs.acks, holders.length - 1);
    case 'asynchronous':
      return 0;
  }
}

/** Replicas heard from lately. */
export function reachable({ replicas, knobs }: PrimaryState, now: number): number {
  return keysOf(replicas).filter((node) => now - (replicas[node] ?? 0) <= knobs.failoverAfter).length;
}

/** Commits what enough replicas have promised, in the order of the promises: a later primary would do the same. */
function settle(ctx: StepContext): void {
  const { state } = ctx;
  for (const id of pendingIds(state.pending)) {
    const pending = lookUp(state.pending, String(id));
    if (pending === undefined || keysOf(pending.acks).length < acksNeeded(state)) return;
    end(ctx, id);
    reply(ctx, pending.to, pending.request, carryOut(ctx, pending.command, id));
  }
}

function giveUp(ctx: StepContext, id: number, { to, request }: Pending): void {
  const { durable, knobs } = ctx.state;
  end(ctx, id);
  sendAll(ctx, { kind: 'abort', term: durable.term, id });
  const outcome = knobs.failover === 'automatic' ? 'info' : 'fail';
  reply(ctx, to, request, { kind: 'error', class: outcome, error: ERRORS.unavailable });
}

function end(ctx: StepContext, id: number): void {
  delete ctx.state.pending[String(id)];
  ctx.outputs.push({ kind: 'cancel-timer', timer: `prepare-${id}` });
}

function carryOut(ctx: StepContext, command: Command, id: number): Reply {
  const { durable } = ctx.state;
  const effect = execute(durable.data, command);
  if (id > 0) {
    durable.latest = Math.max(durable.latest, id);
    save(ctx);
  }
  if (effect.kind === 'done' && effect.entry !== undefined) {
    put(ctx, command.key, effect.entry);
    const { term, changes } = durable;
    sendAll(ctx, { kind: 'commit', term, id, changes, key: command.key, entry: effect.entry });
  } else if (id > 0) sendAll(ctx, { kind: 'abort', term: durable.term, id });
  if (effect.kind === 'error') return { kind: 'error', class: 'fail', error: ERRORS[effect.reason] };
  return { kind: 'done', value: effect.value, applied: effect.applied };
}
