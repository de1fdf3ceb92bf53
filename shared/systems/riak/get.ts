import { keysOf, lookUp } from '../../base/table.ts';
import { mark, send } from '../common/step-context.ts';
import { countAnswers, isEnough, readNeeds } from './demands.ts';
import { EMPTY, type Entry, labelOf, mergeEntries } from './entry.ts';
import { insufficientVnodes, valuesInvalid, REQUEST_TIMED_OUT, unsatisfied } from './errors.ts';
import { isUp } from './liveness.ts';
import { ownersOf } from './membership.ts';
import { preferenceList } from './ring.ts';
import { startWork, endWork, nextId, respond, type StepContext } from './step-context.ts';
import type { Requester, ContactedPlace, GetRequest, GetWork, Needs, Reply } from './types.ts';
import { absorb, heldAt } from './vnode.ts';

/**
 * Coordinates a read (riak_kv_get_fsm.erl): asks all N vnodes, answers at r with the merge of what they have,
 * and repairs who was behind once all have answered or time is up. A vnode that has nothing counts as an answer
 * (`notfound_ok`).
 */
export function startGet(ctx: StepContext, requester: Requester, { key, wanted }: GetRequest): void {
  const { state } = ctx;
  const list = preferenceList(key, ownersOf(state), state.knobs.n, (node) => isUp(state, node));
  const places = list.map((place): ContactedPlace => ({ ...place, answered: false }));
  const needs = readNeeds(wanted, state.knobs.n);
  const refusal = needs === null ? valuesInvalid(state.knobs.n) : refuse(places, needs);
  if (needs === null || refusal !== null) {
    respond(ctx, requester, refusal ?? REQUEST_TIMED_OUT);
    return;
  }
  const id = nextId(state);
  const work: GetWork = { kind: 'get', id, asker: requester, key, places, needs, found: {}, told: false };
  startWork(ctx, work);
  for (const place of places) {
    if (place.node === state.self) note(work, place, heldAt(state, place.partition, key)?.entry ?? null);
    else send(ctx, place.node, { kind: 'get', id, partition: place.partition, key });
  }
  proceed(ctx, work);
}

export function onGot(ctx: StepContext, partition: number, work: GetWork, entry: Entry | null): void {
  const place = work.places.find((other) => other.partition === partition);
  if (place === undefined || place.answered) return;
  note(work, place, entry);
  proceed(ctx, work);
}

export function onGetTimeout(ctx: StepContext, work: GetWork): void {
  repair(ctx, work);
  if (!work.told) respond(ctx, work.asker, REQUEST_TIMED_OUT);
  endWork(ctx, work);
}

function refuse(places: readonly ContactedPlace[], needs: Needs): Reply | null {
  const primaries = places.filter(({ isPrimary }) => isPrimary).length;
  if (needs.primaries > primaries) return unsatisfied('PR', primaries, needs.primaries, 'fail');
  const least = Math.max(1, needs.vnodes);
  return places.length < least ? insufficientVnodes(places.length, least) : null;
}

function note(work: GetWork, place: ContactedPlace, entry: Entry | null): void {
  place.answered = true;
  work.found[String(place.partition)] = entry;
}

/** With the last answer the repair of this node's own copies goes first: they are on disk before the reader hears of it. */
function proceed(ctx: StepContext, work: GetWork): void {
  const have = countAnswers(work.places);
  const isComplete = have.vnodes === work.places.length;
  if (isComplete) repair(ctx, work);
  if (!work.told && isEnough(have, work.needs)) {
    work.told = true;
    respond(ctx, work.asker, { kind: 'found', entry: allFound(ctx, work) });
  }
  if (isComplete) endWork(ctx, work);
}

/** Read repair: vnodes that have answered with less than all there is get the rest. */
function repair(ctx: StepContext, work: GetWork): void {
  const { self } = ctx.state;
  const { key, found } = work;
  const entry = allFound(ctx, work);
  const label = labelOf(entry);
  const stale = work.places.filter((place) => {
    return place.answered && labelOf(lookUp(found, String(place.partition)) ?? EMPTY) !== label;
  });
  for (const { node, partition } of stale) if (node === self) absorb(ctx, partition, key, entry);
  for (const { node, partition } of stale) {
    mark(ctx, 'repair', `${self} repairs ${key} at ${node}`);
    if (node !== self) send(ctx, node, { kind: 'repair', partition, key, entry });
  }
}

function allFound({ state }: StepContext, { found }: GetWork): Entry {
  const [first = EMPTY, ...others] = keysOf(found).flatMap((partition) => lookUp(found, partition) ?? []);
  return others.reduce((all, entry) => mergeEntries(state.knobs, all, entry), first);
}
