import { equal } from '../../base/json.ts';
import { lookUp } from '../../base/table.ts';
import type { OperationRecord } from '../../sim/operation.ts';
import type { Reason } from '../review/model.ts';
import { hasWaited, isConfirmedWrite, isServed, WAIT_MS } from './choose.ts';
import type { Change, Holding } from './copy-history.ts';
import { endingOf, lateArrivalsOf } from './ending.ts';
import { hasMovingCopy } from './key-owner.ts';
import { STEPS_MAX, type Role, type StepEvent, type Transfer } from './model.ts';
import {
  faultSpanAt,
  isFaulty,
  isWorse,
  networkChanges,
  type Observations,
  type SentMessage,
} from './observations.ts';
import type { Takeover } from './route.ts';
import { arrivalsOf, hintsFor, recognise, removalsOf } from './write-trail.ts';

/* Chooses the few moments that explain a request, from all that a replay has observed. Times are virtual milliseconds. */

/** `at` orders the steps, and `shownAt` is the moment of the picture. */
export type PlannedStep = {
  readonly event: StepEvent;
  readonly at: number;
  readonly shownAt: number;
  readonly messages: readonly SentMessage[];
  /** When the changes that it starts are over. */
  readonly endsAt?: number;
};

/** A write has spread as far as it can within this time of its answer. */
const SPREAD_MS = 1500;
/** The most specific first. */
const TRANSFERS: readonly Transfer[] = ['rollback', 'handoff', 'read-repair', 'anti-entropy', 'catch-up'];
/** If there are too many steps, these are left out, in this order. */
const OPTIONAL_STEPS: readonly StepEvent['kind'][] = ['answer', 'hints', 'fault'];

export function planSteps(observed: Observations): PlannedStep[] {
  const { own, rival } = observed;
  const requests = [
    ...requestSteps(observed, own, 'own'),
    ...(rival ? requestSteps(observed, rival, 'rival') : []),
  ];
  const firstAt = Math.min(own.invoked, rival?.invoked ?? Infinity);
  const fault = laterFault(observed, firstAt);
  const late = lateArrivalsOf(observed);
  const recovery = recoveryStep(observed, late, Math.max(own.invoked, fault[0]?.at ?? 0));
  const lastAt = Math.max(...[...requests, ...recovery].map(({ shownAt }) => shownAt));
  const takeover = takeoverStep(observed, firstAt, lastAt);
  const middle = [...requests, ...fault, ...takeover, ...hintsStep(observed), ...recovery].sort(
    (a, b) => a.at - b.at,
  );
  // A picture must not run ahead of the next step. A late arrival belongs to the last one.
  const steps = middle.map((step, index) => {
    const nextAt = middle[index + 1]?.at ?? late[0]?.at ?? Infinity;
    return { ...step, shownAt: Math.max(step.at, Math.min(step.shownAt, nextAt - 1)) };
  });
  const justBefore = (steps[0]?.at ?? firstAt) - 1;
  // Just before a takeover, the old leader may have stepped down already.
  const faultAt = observed.networks.findLast(({ at }) => at <= justBefore)?.at ?? justBefore;
  const startAt = steps[0]?.event.kind === 'takeover' ? faultAt : justBefore;
  const start: PlannedStep = { event: { kind: 'start' }, at: startAt, shownAt: startAt, messages: [] };
  const overAt = Math.max(lastAt, recovery[0]?.endsAt ?? 0, steps.at(-1)?.shownAt ?? 0);
  return shortened([start, ...steps, endingStep(observed, late, overAt)]);
}

function shortened(steps: readonly PlannedStep[]): PlannedStep[] {
  const present = OPTIONAL_STEPS.filter((kind) => steps.some(({ event }) => event.kind === kind));
  const dropped = present.slice(0, Math.max(0, steps.length - STEPS_MAX));
  return steps.filter(({ event }) => !dropped.includes(event.kind));
}

function messagesOf(changes: readonly Change[]): SentMessage[] {
  return changes.flatMap(({ at, from, node }) =>
    from === null ? [] : { at, from, to: node, kind: 'data', isStopped: false },
  );
}

/** What held a request up, in the light of what the copies and its answer show. */
function obstacleFor(
  observed: Observations,
  request: OperationRecord,
  traced: Reason | null | undefined,
): Reason {
  const { networks, changes } = observed;
  const { invoked, returned } = request;
  const obstacle: Reason = traced ?? { kind: 'unexplained' };
  // A request that is served before any repair had enough replicas, and only waited for the others.
  const hadEnough = isServed(request) && (returned ?? Infinity) < faultSpanAt(networks, invoked).until;
  if (obstacle.kind === 'too-few-replicas' && hadEnough) return { kind: 'interrupted' };
  if (obstacle.kind !== 'no-route-to-owner' || obstacle.server === undefined) return obstacle;
  const successor = ownerChanges(observed).findLast(({ at }) => at <= invoked)?.node;
  const holding = changes.findLast(({ at, node }) => at <= invoked && node === successor)?.after;
  const isSuperseded =
    successor !== undefined &&
    successor !== obstacle.server &&
    holding !== undefined &&
    isInCharge(observed, holding);
  return isSuperseded ? { kind: 'old-leader', leader: obstacle.server, server: successor } : obstacle;
}

/** The tracer first looks a moment after a request is sent, when a new leader may have been elected. */
function whenSent({ trace, probe }: Observations, { invoked }: OperationRecord, obstacle: Reason): Reason {
  const { kind, leader, server } = obstacle;
  if (kind !== 'old-leader' || leader === undefined || !probe.hasSingleLeader) return obstacle;
  const isElectedLater = trace.takeovers.some(
    ({ at, node }) => node === server && at > invoked && at <= invoked + WAIT_MS,
  );
  return isElectedLater ? { kind: 'electing', leader } : obstacle;
}

/** One step for a request that is answered at once, and for the rival. Otherwise the answer has its own. */
function requestSteps(observed: Observations, request: OperationRecord, of: Role): PlannedStep[] {
  const { invoked, returned } = request;
  const route = lookUp(observed.trace.routes, request.id);
  const service: Reason = route?.service ?? { kind: 'untouched' };
  const obstacle = obstacleFor(observed, request, route?.obstacle);
  const answeredAt = returned ?? invoked;
  // Another request may write the same value, so only changes around the answer count.
  const spread = isConfirmedWrite(request)
    ? arrivalsOf(observed, request).filter(({ at }) => Math.abs(at - answeredAt) <= SPREAD_MS)
    : [];
  const messages = [...(observed.messages.get(request.id) ?? []), ...messagesOf(spread)];
  const shownAt = Math.max(answeredAt, spread.at(-1)?.at ?? 0);
  const reason = isServed(request) ? service : obstacle;
  const isQuick = !hasWaited(request) || (isServed(request) && service.kind === 'stand-in');
  if (isQuick || (of === 'rival' && returned !== null)) {
    const at = isQuick ? invoked : answeredAt;
    return [{ event: { kind: 'request', of, isAnswered: true, reason }, at, shownAt, messages }];
  }

  const lastTryAt = isServed(request) ? (returned ?? Infinity) - WAIT_MS : Infinity;
  // The picture of the wait has the fault, which the messages after its repair would seem to cross.
  const waitsUntil = Math.min(lastTryAt, faultSpanAt(observed.networks, invoked).until);
  const waiting: PlannedStep = {
    event: {
      kind: 'request',
      of,
      isAnswered: false,
      reason: whenSent(observed, request, obstacleFor(observed, request, route?.firstObstacle)),
    },
    at: invoked,
    shownAt: invoked + WAIT_MS / 2,
    messages: messages.filter(({ at }) => at < Math.max(waitsUntil, invoked + WAIT_MS / 2)),
  };
  if (returned === null) return [waiting];
  const lastTry = messages.filter((message) => !waiting.messages.includes(message));
  const missedNewLeader = obstacle.kind === 'old-leader' || obstacle.kind === 'leader-not-found';
  const isRetried =
    isConfirmedWrite(request) &&
    removalsOf(observed).some(({ at, transfer }) => transfer === 'rollback' && at < returned);
  return [
    waiting,
    {
      event: { kind: 'answer', reason, missedNewLeader, isRetried },
      at: returned,
      shownAt,
      messages: lastTry,
    },
  ];
}

/** The first fault that came after the first request, if the followed one can have met it. */
function laterFault(observed: Observations, firstAt: number): PlannedStep[] {
  const { own, rival, fate } = observed;
  const isUndone = fate === 'lost' || fate === 'conflicting';
  const until = isUndone ? Infinity : Math.max(own.returned ?? Infinity, rival?.invoked ?? 0);
  const found = networkChanges(observed).find(
    ({ before, after }) => after.at > firstAt && after.at <= until && isWorse(after, before),
  );
  if (found === undefined) return [];
  const { at } = found.after;
  return [{ event: { kind: 'fault' }, at, shownAt: at, messages: [] }];
}

/** The last time since the request's fault began that another node took the key over. */
function takeoverStep(observed: Observations, firstAt: number, until: number): PlannedStep[] {
  const { trace, probe, networks, own } = observed;
  const { from } = faultSpanAt(networks, firstAt);
  const takeovers = probe.hasSingleLeader ? leaderChanges(observed) : ownerChanges(observed);
  const takeover = takeovers.findLast(({ at }) => at >= from && at <= until);
  if (takeover === undefined) return [];
  const { at, node, kind } = takeover;
  const hasStayed = lookUp(trace.routes, own.id)?.leader === node && at > (own.returned ?? Infinity);
  if (hasStayed) return [];
  const by = probe.system.family === 'textbook' ? 'promotion' : kind;
  return [{ event: { kind: 'takeover', by, node }, at, shownAt: at + WAIT_MS / 2, messages: [] }];
}

function leaderChanges({ trace, changes }: Observations): Takeover[] {
  return trace.takeovers.filter(({ at, node }) =>
    changes.some((one) => one.at <= at && one.after.leads && one.node !== node),
  );
}

function isInCharge({ probe }: Observations, { leads, values }: Holding): boolean {
  return leads || (hasMovingCopy(probe) && values !== null);
}

/** A mark does not say which keys have a new owner, but the copies do. A move without a fault only balances the load. */
function ownerChanges(observed: Observations): Takeover[] {
  const { probe, changes, networks } = observed;
  const kind = probe.system.family === 'majority' ? 'election' : 'failover';
  return changes.flatMap(({ at, node, before, after }): Takeover[] => {
    if (before === null || isInCharge(observed, before) || !isInCharge(observed, after)) return [];
    const network = networks.findLast((one) => one.at <= at);
    const hadOtherOwner = changes.some(
      (one) => one.at < at && one.node !== node && isInCharge(observed, one.after),
    );
    return hadOtherOwner && network !== undefined && isFaulty(network) ? [{ at, node, kind }] : [];
  });
}

function hintsStep(observed: Observations): PlannedStep[] {
  const writes = [observed.own, observed.rival].filter((one) => one !== null);
  const [first, ...others] =
    writes.map((write) => hintsFor(observed, write)).find(({ length }) => length > 0) ?? [];
  if (first === undefined) return [];
  const stored = [first, ...others.filter(({ at }) => at <= first.at + SPREAD_MS)];
  const at = stored.at(-1)?.at ?? first.at;
  const holders = [...new Set(stored.map(({ node }) => node))];
  return [{ event: { kind: 'hints', holders }, at, shownAt: at, messages: [] }];
}

/** Whether a node's copy got other values. A copy that only moves to another node has not. */
function isUpdate({ before, after }: Change): boolean {
  return (
    before !== null && before.values !== null && after.values !== null && !equal(before.values, after.values)
  );
}

/** Whether a change only spreads a write that was sent after `since`, and has nothing to do with a repair. */
function isFresh(observed: Observations, { at, after, transfer }: Change, since: number): boolean {
  const isCause = (write: OperationRecord): boolean =>
    write.invoked >= Math.max(since, at - WAIT_MS / 2) &&
    write.invoked <= at &&
    recognise(observed, write)(after);
  // A key's only copy has no other to catch up with.
  return transfer === 'catch-up' && (hasMovingCopy(observed.probe) || observed.writes.some(isCause));
}

/** The repair that followed the request, with the messages by which the copies then changed. */
function recoveryStep(observed: Observations, late: readonly Change[], since: number): PlannedStep[] {
  const { own, changes, fate } = observed;
  const repair = networkChanges(observed).find(
    ({ before, after }) => after.at > since && isWorse(before, after),
  );
  const metFault = repair !== undefined && isFaulty(repair.before);
  const from = metFault ? repair.after.at : (own.returned ?? Infinity) + SPREAD_MS;
  const moved = changes.filter(
    (one) => one.at >= from && isUpdate(one) && !isFresh(observed, one, from) && !late.includes(one),
  );
  const removals = removalsOf(observed).filter(({ at }) => at >= from);
  const decisive = fate === 'lost' && removals.length > 0 ? removals : moved;
  const transfer = TRANSFERS.find((kind) => decisive.some((one) => one.transfer === kind)) ?? null;
  const first = decisive.find((one) => one.transfer === transfer);
  const isAwaited =
    metFault &&
    ((late[0]?.at ?? own.returned ?? Infinity) >= from || fate === 'conflicting' || fate === 'lost');
  if (first === undefined ? !isAwaited : !metFault && transfer === 'catch-up') return [];
  const at = metFault ? from : (first?.at ?? from) - 1;
  const burst = moved.filter((one) => Math.abs(one.at - (first?.at ?? Infinity)) <= 2 * SPREAD_MS);
  const endsAt = burst.at(-1)?.at ?? at;
  return [
    {
      event: { kind: 'recovery', isRepair: metFault, transfer },
      at,
      // Where two writes meet, the last step shows what comes of it.
      shownAt: fate === 'lost' || fate === 'conflicting' ? at : endsAt,
      messages: messagesOf(burst),
      endsAt,
    },
  ];
}

/** Later writes would hide how this one ended, so the last picture is taken as early as it can be. */
function endingStep(observed: Observations, late: readonly Change[], earliestAt: number): PlannedStep {
  const ending = endingOf(observed, late);
  const isOpen = ending.kind === 'conflicting' || ending.kind === 'siblings';
  const decisive = ending.kind === 'lost' ? removalsOf(observed) : late;
  const settledAt = isOpen ? observed.end : decisive.at(-1)?.at;
  const at = Math.max(earliestAt, settledAt ?? 0);
  return { event: { kind: 'ending', ending }, at, shownAt: at, messages: messagesOf(late) };
}
