import { lookUp } from '../../base/table.ts';
import { truncate, withDot } from '../../data/version-vector.ts';
import { labelOf } from '../../data/versions.ts';
import type { NodeId } from '../../sim/operation.ts';
import { LATE_WAIT, PEER_WAIT, ROUNDS_MAX, VECTOR_MAX } from './constants.ts';
import { suspect } from './detector.ts';
import { copiesMade, isWaiting, placesOf, refill } from './places.ts';
import { dropHint, keep } from './storage.ts';
import { save, send, setTimer } from '../common/step-context.ts';
import { endWork, nextId, respond, type StepContext } from './step-context.ts';
import type { Requester, Copy, Place, PutRequest, PutWork } from './types.ts';

/**
 * Coordinates a write (DeCandia et al. 2007 §4.5): makes the version, has it kept in the N places of its key,
 * and reports success once W of them have it. Nothing is ever taken back: a write that misses W stays wherever
 * it has arrived and may turn up later.
 */
export function startPut(ctx: StepContext, requester: Requester, put: PutRequest): void {
  const { state } = ctx;
  const places = placesOf(state, put.key);
  if (places.length < state.knobs.w) {
    // Refused before anything is kept or sent: certainly not done.
    const error = `quorum not reached: W=${state.knobs.w}, healthy=${places.length}`;
    respond(ctx, requester, { kind: 'refused', class: 'fail', error });
    return;
  }
  const work: PutWork = {
    kind: 'put',
    id: nextId(state),
    asker: requester,
    key: put.key,
    version: createVersion(ctx, put),
    places,
    rounds: 1,
    told: false,
  };
  state.work[work.id] = work;
  sendRequest(ctx, work, places);
  proceed(ctx, work);
}

export function onPutOk(ctx: StepContext, from: NodeId, work: PutWork): void {
  const place = work.places.find(({ node }) => node === from);
  if (place === undefined || place.state === 'answered') return;
  if (place.state === 'silent' && place.owner === from) cancelHints(ctx, work, from);
  place.state = 'answered';
  proceed(ctx, work);
}

/** A node that is silent is thought down; the next healthy nodes get a chance. */
export function onPutWait(ctx: StepContext, work: PutWork): void {
  if (!isWaiting(work.places)) {
    endWork(ctx, work);
    return;
  }
  for (const place of work.places) {
    if (place.state !== 'waiting') continue;
    place.state = 'silent';
    suspect(ctx, place.node);
  }
  if (work.rounds < ROUNDS_MAX) {
    work.rounds++;
    sendRequest(ctx, work, refill(ctx.state, work.key, work.places));
  }
  proceed(ctx, work);
}

/** A copy asked of this replica, by itself or by another that coordinates. */
export function onPut(ctx: StepContext, key: string, version: Copy, standInFor: NodeId | null): void {
  keep(ctx, key, [version], standInFor);
}

/**
 * The version of a write: a dot of this node's own, on top of what the writer had seen. The count is on disk
 * before anybody hears of the version; counted from memory it would start again after a crash, and the same dot
 * would name two values, of which copies keep whichever they met first.
 */
function createVersion(ctx: StepContext, put: PutRequest): Copy {
  const { writer, counters } = ctx.state.durable;
  const counter = (lookUp(counters, put.key) ?? 0) + 1;
  counters[put.key] = counter;
  save(ctx);
  // The new dot is one entry of the vector, so the past may have one less.
  const own = lookUp(put.context, writer);
  const others = { ...put.context };
  delete others[writer];
  const past = truncate(others, VECTOR_MAX - 1);
  if (own !== undefined) past[writer] = own;
  return {
    dot: { node: writer, counter },
    past,
    value: put.value,
    deleted: put.deleted,
    at: ctx.now,
  };
}

/** This node's own copy comes first, so that one write to disk goes before all messages. */
function sendRequest(ctx: StepContext, work: PutWork, places: readonly Place[]): void {
  const { self } = ctx.state;
  const { id, key, version } = work;
  for (const place of places) {
    if (place.node !== self) continue;
    onPut(ctx, key, version, standInFor(place));
    place.state = 'answered';
  }
  for (const place of places) {
    if (place.node === self) continue;
    send(ctx, place.node, { kind: 'put', id, key, version, standInFor: standInFor(place) });
  }
  if (isWaiting(places)) setTimer(ctx, `wait-${id}`, PEER_WAIT);
}

function standInFor({ owner, node }: Place): NodeId | null {
  return node === owner ? null : owner;
}

function proceed(ctx: StepContext, work: PutWork): void {
  const { w } = ctx.state.knobs;
  const acks = copiesMade(work.places);
  const { dot, past, at } = work.version;
  if (!work.told && acks >= w) {
    work.told = true;
    respond(ctx, work.asker, { kind: 'stored', context: withDot(past, dot, at) });
  }
  if (isWaiting(work.places)) return;
  if (!work.told) {
    const error = `quorum not reached: W=${w}, acks=${acks}`;
    work.told = true;
    respond(ctx, work.asker, { kind: 'refused', class: 'info', error });
  }
  if (work.places.some(({ state }) => state === 'silent')) setTimer(ctx, `wait-${work.id}`, LATE_WAIT);
  else endWork(ctx, work);
}

/** An owner thought down has the write after all: those who keep it for that owner need not. */
function cancelHints(ctx: StepContext, work: PutWork, owner: NodeId): void {
  const { key, places, version } = work;
  const label = labelOf([version]);
  for (const place of places) {
    if (place.owner !== owner || place.node === owner) continue;
    if (place.node === ctx.state.self) dropHint(ctx, owner, key, label);
    else send(ctx, place.node, { kind: 'drop-hint', owner, key, label });
  }
}
