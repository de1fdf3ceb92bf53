import { markDirty, send } from '../common/step-context.ts';
import { SIBLINGS_MAX } from './constants.ts';
import { countAnswers, isEnough, writeQuorum } from './quorums.ts';
import { EMPTY, absentRemoval, applyUpdate } from './entry.ts';
import {
  insufficientVnodes,
  notPresent,
  REQUEST_TIMED_OUT,
  tooManySiblings,
  unsatisfied,
  valuesInvalid,
} from './errors.ts';
import { isUp } from './liveness.ts';
import { ownersOf } from './membership.ts';
import { preferenceList } from './ring.ts';
import { startWork, endWork, nextId, respond, type StepContext } from './step-context.ts';
import type { Requester, ContactedVnode, Quorum, PutRequest, PutWork, Reply } from './types.ts';
import { actorFor, storedEntryAt, storeEntry, replicate } from './vnode.ts';

/**
 * Coordinates a write (riak_kv_put_fsm.erl). A local vnode (the replica of one partition) computes and stores the new
 * object, then sends it to the key's other vnodes (`places`). The client gets its reply once enough have acknowledged
 * (`needs`). There is no rollback: a write that misses its quorum stays wherever it arrived.
 */
export function startPut(ctx: StepContext, requester: Requester, put: PutRequest): void {
  const { state } = ctx;
  const list = preferenceList(put.key, ownersOf(state), state.knobs.n, (node) => isUp(state, node));
  const places = list.map((place): ContactedVnode => ({ ...place, answered: false }));
  const needs = writeQuorum(put.wanted, state.knobs.n);
  const refusal = needs === null ? valuesInvalid(state.knobs.n) : checkAvailability(places, needs);
  const own = places.find(({ node }) => node === state.self);
  if (needs === null || refusal !== null || own === undefined) {
    respond(ctx, requester, refusal ?? insufficientVnodes(0, 1));
    return;
  }
  const held = storedEntryAt(state, own.partition, put.key);
  const absent = absentRemoval(held?.entry ?? EMPTY, put.update);
  if (absent !== null) {
    respond(ctx, requester, notPresent(absent));
    return;
  }
  const actor = actorFor(ctx, put.key, held);
  const entry = applyUpdate(state.knobs, held?.entry ?? EMPTY, put.update, put.context, actor, ctx.now);
  const siblings = entry.object.values.length;
  if (siblings > SIBLINGS_MAX) {
    // `actorFor` may have advanced the key's epoch, which is stored on disk.
    markDirty(ctx);
    respond(ctx, requester, tooManySiblings(siblings));
    return;
  }
  storeEntry(ctx, own.partition, put.key, { entry, actor });
  own.answered = true;
  const work: PutWork = {
    kind: 'put',
    id: nextId(state),
    asker: requester,
    key: put.key,
    entry,
    places,
    needs,
  };
  startWork(ctx, work);
  replicateToOthers(ctx, work);
  advancePut(ctx, work);
}

export function onPutOk(ctx: StepContext, partition: number, work: PutWork): void {
  const place = work.places.find((other) => other.partition === partition);
  if (place === undefined || place.answered) return;
  place.answered = true;
  advancePut(ctx, work);
}

/** The outcome is unknown (`info`), because the vnodes that received the write keep it. */
export function onPutTimeout(ctx: StepContext, work: PutWork): void {
  respond(ctx, work.asker, { ...REQUEST_TIMED_OUT, class: 'info' });
  endWork(ctx, work);
}

/** The error if too few vnodes or primaries are up, or null. Nothing is written yet, so the failure is definite. */
function checkAvailability(places: readonly ContactedVnode[], needs: Quorum): Reply | null {
  const primaries = places.filter(({ isPrimary }) => isPrimary).length;
  if (needs.primaries > primaries) return unsatisfied('PW', primaries, needs.primaries, 'fail');
  const least = Math.max(1, needs.vnodes, needs.primaries);
  return places.length < least ? insufficientVnodes(places.length, least) : null;
}

/** Applies the write to this node's other vnodes, which count as answered, and then sends it to the remote ones. */
function replicateToOthers(ctx: StepContext, { id, key, entry, places }: PutWork): void {
  const { self } = ctx.state;
  for (const place of places) {
    if (place.node !== self || place.answered) continue;
    replicate(ctx, place.partition, key, entry);
    place.answered = true;
  }
  for (const { node, partition } of places) {
    if (node !== self) send(ctx, node, { kind: 'put', id, partition, key, entry });
  }
}

/** Replies once the quorum is met. If all vnodes have answered without meeting it, they are on too few nodes. */
function advancePut(ctx: StepContext, work: PutWork): void {
  const have = countAnswers(work.places);
  if (isEnough(have, work.needs)) respond(ctx, work.asker, { kind: 'stored', entry: work.entry });
  else if (have.vnodes < work.places.length) return;
  else respond(ctx, work.asker, unsatisfied('node_confirms', have.nodes, work.needs.nodes, 'info'));
  endWork(ctx, work);
}
