import { below } from '../../base/random.ts';
import { keysOf, lookUp } from '../../base/table.ts';
import type { NodeId } from '../../sim/operation.ts';
import { mark, save, send, setTimer } from '../common/step-context.ts';
import { advanced } from './claimant.ts';
import { GOSSIP, GOSSIP_LIMIT } from './constants.ts';
import { CONNECTION_CLOSED } from './errors.ts';
import { forget, meet } from './liveness.ts';
import { membersOf, peersOf, ringOf } from './membership.ts';
import { adopted, agreedStatus, reconciled } from './reconcile.ts';
import {
  activeMembers,
  changedBy,
  isReady,
  isRemovedByForce,
  type Ring,
  seenBy,
  statusOf,
  withStatus,
} from './ring-state.ts';
import { endWork, respond, type StepContext } from './step-context.ts';
import { fallbacks, watchFallbacks } from './vnode.ts';

/**
 * A ring arrives (riak_core_gossip.erl, `reconcile`). One from a node that is no member any more is not looked at:
 * its sender has not heard that it is gone. A spare machine that is in the ring has lost its disk, and is given
 * its ring back, as an administrator would do it.
 */
export function onRing(ctx: StepContext, from: NodeId, arrived: Ring): void {
  const { self } = ctx.state;
  const mine = ringOf(ctx.state);
  if (mine === null) {
    if (activeMembers(arrived).includes(self)) accept(ctx, seenBy(arrived, self));
    else if (statusOf(arrived, self) === 'down') rejoin(ctx, arrived, arrived);
    return;
  }
  const sender = agreedStatus(mine, arrived, from);
  if (sender === 'invalid') {
    // Two who have removed each other by force are clusters of their own from then on.
    if (!isRemovedByForce(arrived, self)) send(ctx, from, { kind: 'ring', ring: mine });
  } else if (agreedStatus(mine, arrived, self) === 'down') rejoin(ctx, mine, arrived);
  else if (sender === 'down') send(ctx, from, { kind: 'ring', ring: mine });
  else {
    const ring = reconciled(mine, arrived, self);
    if (ring !== mine) accept(ctx, ring);
  }
}

/** Takes a changed ring over, does what it asks of this node, and tells two others, who tell two others each. */
export function accept(ctx: StepContext, ring: Ring): void {
  const { state } = ctx;
  const next = isReady(ring) ? advanced(ring, state.self) : ring;
  if (statusOf(next, state.self) === 'invalid') {
    stop(ctx);
    return;
  }
  const struckOff =
    next === ring ? [] : activeMembers(ring).filter((node) => statusOf(next, node) === 'invalid');
  install(ctx, next);
  spread(ctx, next);
  for (const node of struckOff) send(ctx, node, { kind: 'ring', ring: next });
  exitWhenDone(ctx);
}

/**
 * This node was marked as down, and the others have gone on without it: it takes their ring for its own and joins again
 * (riak_core.erl, `standard_join` with `Rejoin`).
 */
function rejoin(ctx: StepContext, mine: Ring, theirs: Ring): void {
  const { self } = ctx.state;
  mark(ctx, 'members', `${self} was marked as down, and joins again`);
  accept(ctx, changedBy(withStatus(adopted(mine, theirs), self, 'joining', 'rejoin'), self));
}

/** Every ten seconds: the claimant looks what there is to do, and one member chosen by chance is told the ring. */
export function onGossip(ctx: StepContext): void {
  const { state } = ctx;
  const { ring } = state.durable;
  if (!ring) return;
  setTimer(ctx, 'gossip', GOSSIP);
  state.tokens = GOSSIP_LIMIT;
  const next = isReady(ring) ? advanced(ring, state.self) : ring;
  if (next !== ring) accept(ctx, next);
  else exitWhenDone(ctx);
  const peers = peersOf(state);
  const peer = peers[below(ctx.random, Math.max(1, peers.length))];
  const latest = ringOf(state);
  if (peer !== undefined && latest !== null) send(ctx, peer, { kind: 'ring', ring: latest });
}

/** After a start: goes on telling the ring, where it has ever changed. */
export function startGossip(ctx: StepContext): void {
  if (ctx.state.durable.ring) setTimer(ctx, 'gossip', 1 + below(ctx.random >>> 12, GOSSIP));
}

function install(ctx: StepContext, ring: Ring): void {
  const { state } = ctx;
  const before = membersOf(state);
  if (!state.durable.ring) setTimer(ctx, 'gossip', 1 + below(ctx.random >>> 12, GOSSIP));
  state.durable.ring = ring;
  save(ctx);
  const after = membersOf(state);
  if (after !== before) meetAndForget(ctx, before, after);
  if (ring.pending.some(({ from }) => from === state.self) || fallbacks(state).length > 0)
    watchFallbacks(ctx);
}

function meetAndForget(ctx: StepContext, before: readonly NodeId[], after: readonly NodeId[]): void {
  for (const peer of before) if (!after.includes(peer)) forget(ctx, peer);
  const met = after.filter((peer) => peer !== ctx.state.self && !before.includes(peer));
  for (const peer of met) meet(ctx, peer);
}

/** To this node's children in a tree of all members (riak_core_gossip.erl, `recursive_gossip`). */
function spread(ctx: StepContext, ring: Ring): void {
  const { state } = ctx;
  const members = activeMembers(ring);
  const place = members.indexOf(state.self);
  for (const child of [2 * place + 1, 2 * place + 2]) {
    const node = members[child % members.length];
    const tokens = state.tokens ?? GOSSIP_LIMIT;
    if (node === undefined || node === state.self || tokens === 0) continue;
    state.tokens = tokens - 1;
    send(ctx, node, { kind: 'ring', ring });
  }
}

/**
 * A leaving node that has neither a partition nor anything in one says that it exits; the claimant strikes it off
 * once all have heard that (riak_core_ring_handler.erl, `ensure_vnodes_started`).
 */
function exitWhenDone(ctx: StepContext): void {
  const { state } = ctx;
  const { ring } = state.durable;
  if (!ring || statusOf(ring, state.self) !== 'leaving' || !isReady(ring)) return;
  const isHolding =
    ring.owners.includes(state.self) ||
    ring.pending.some(({ from, to }) => from === state.self || to === state.self) ||
    fallbacks(state).length > 0;
  if (isHolding) return;
  mark(ctx, 'members', `${state.self} has handed everything off and exits`);
  accept(ctx, changedBy(withStatus(ring, state.self, 'exiting'), state.self));
}

/** "node removal completed, exiting." Requests that it was asked are left open. */
function stop(ctx: StepContext): void {
  const { state } = ctx;
  state.durable.ring = null;
  save(ctx);
  for (const id of keysOf(state.work)) {
    const work = lookUp(state.work, id);
    if (work === undefined) continue;
    if (work.asker.kind === 'driver') respond(ctx, work.asker, CONNECTION_CLOSED);
    endWork(ctx, work);
  }
  for (const peer of keysOf(state.down)) delete state.down[peer];
  for (const peer of keysOf(state.silent)) delete state.silent[peer];
  delete state.transfers;
  delete state.staged;
  mark(ctx, 'members', `${state.self} is no member any more and stops`);
}
