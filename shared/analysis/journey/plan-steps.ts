import { lookUp } from '../../base/table.ts';
import { hasWaited, isServed, wasHeldUp } from './choose.ts';
import type { Change } from './copy-history.ts';
import { endingOf, lateArrivalsOf, settledAt } from './ending.ts';
import { STEPS_MAX, type PastFault, type StepEvent } from './model.ts';
import { isWorse, networkChanges, type Observations } from './observations.ts';
import { messagesOf, SPREAD_MS, type PlannedStep } from './steps/planned-step.ts';
import { recoveryStep } from './steps/recovery-step.ts';
import { hasOnlyRead, isNotResent, obstacleFor, requestSteps } from './steps/request-steps.ts';
import { takeoverStep } from './steps/takeover-step.ts';
import { hintsFor, LOOK_DELAY_MS } from './write-trail.ts';

/*
 * Chooses the few moments that explain a request, from all that a replay has observed. Times are virtual milliseconds.
 *
 * For example, MongoDB's primary n1 is cut off at 10 s, and confirms a write with w: 1 at 12 s. n4 is elected at 21 s
 * and takes a rival write at 25 s. The network heals at 40 s, and n1 rolls back at 42 s. The steps are:
 *
 *   start (just before 12 s), request (12 s), takeover (21 s), rival's request (25 s), recovery (40 s), ending (42 s)
 *
 * Each function in steps/ finds one kind of step, or none. This file puts them in order, between a start and an ending.
 */

/** If there are too many steps, these are left out, in this order. */
const OPTIONAL_STEPS: readonly StepEvent['kind'][] = ['fault', 'answer', 'hints'];

/** Connections and clients may take this long to recover from a fault. */
const AFTERMATH_MS = 60_000;

export function planSteps(all: Observations): PlannedStep[] {
  const { own, halves, trace } = all;
  const { obstacle, lastObstacle } = lookUp(trace.routes, own.id) ?? {};
  // A request that dies with its node has competed with none.
  const observed = obstacle?.kind === 'down' && own.class === 'fail' ? { ...all, rival: null } : all;
  const late = lateArrivalsOf(observed);
  const found = middleSteps(observed, late);
  // A picture must not run ahead of the next step. A late arrival belongs to the last one.
  const steps = found.map((step, index) => {
    const next = found[index + 1];
    const beginsAt = step.event.kind === 'takeover' ? next?.beginsAt : undefined;
    const nextAt = beginsAt ?? next?.at ?? late[0]?.at ?? Infinity;
    return { ...step, shownAt: Math.max(step.at, Math.min(step.shownAt, nextAt - 1)) };
  });
  const overAt = Math.max(...found.map(({ shownAt, endsAt = 0 }) => Math.max(shownAt, endsAt)));
  const at = Math.max(readAt(observed) ?? Math.max(overAt, settledAt(observed, late)), steps.at(-1)?.at ?? 0);
  const hasFailed = all.fate === 'not-applied' && !isServed(own);
  const ending: StepEvent = {
    kind: 'ending',
    ending: endingOf(observed, late, at),
    ...(halves.length > 0 && { halves: halves.map(({ key, outcome }) => ({ key, outcome })) }),
    ...(all.verdict === 'stale' && all.rivalFate === 'lost' && { isRivalLost: true }),
    ...(own.returned === null && lastObstacle && { reason: lastObstacle }),
    ...(own.returned === null && isNotResent(observed, own) && { isNotResent: true }),
    ...(hasFailed && hasOnlyRead(own, all.messages.get(own.id) ?? []) && { hasOnlyRead: true }),
  };
  return shortened([
    startStep(observed, steps),
    ...steps.map((step) => ({ ...step, shownAt: Math.min(step.shownAt, at) })),
    { event: ending, at, shownAt: at, messages: messagesOf(late) },
  ]);
}

/** A read's journey ends with its answer, because later copies say nothing about it. Null for any other request. */
function readAt({ own, fate }: Observations): number | null {
  return fate === null && isServed(own) ? own.returned : null;
}

/** The steps between the start and the ending, in order. */
function middleSteps(observed: Observations, late: readonly Change[]): PlannedStep[] {
  const { own, rival } = observed;
  const requests = [
    ...requestSteps(observed, own, 'own'),
    ...(rival ? requestSteps(observed, rival, 'rival') : []),
  ];
  const firstAt = Math.min(own.invoked, rival?.invoked ?? Infinity);
  const fault = laterFault(observed, firstAt);
  const recovery = recoveryStep(observed, late, Math.max(own.invoked, fault[0]?.at ?? 0), requests);
  // A takeover after the repair matters only where it decides between two writes, which the last step shows.
  const lastAt =
    readAt(observed) ??
    Math.max(
      own.returned === null ? observed.end : 0,
      ...requests.map(({ shownAt }) => shownAt),
      ...recovery.map(({ at, shownAt, endsAt = at }) => (shownAt > at ? at : endsAt)),
    );
  const takeover = takeoverStep(observed, firstAt, lastAt);
  const surroundings = [
    ...fault,
    ...takeover,
    ...hintsStep(observed, requests),
    ...recovery.map((step) => withoutEarlyRollback(step, takeover[0])),
  ];
  const until = readAt(observed) ?? Infinity;
  return [...requests, ...surroundings].filter(({ at }) => at <= until).sort((a, b) => a.at - b.at);
}

/** A repair must not announce the rollback that follows from a later takeover. */
function withoutEarlyRollback(step: PlannedStep, takeover: PlannedStep | undefined): PlannedStep {
  const { event, at } = step;
  const isEarly = event.kind === 'recovery' && event.transfer === 'rollback' && at < (takeover?.at ?? 0);
  if (!isEarly || !event.isRepair) return step;
  return { ...step, event: { ...event, transfer: null, updated: [], afterMs: 0 }, shownAt: at, messages: [] };
}

function startStep(observed: Observations, steps: readonly PlannedStep[]): PlannedStep {
  const { own, fate, verdict, networks, trace } = observed;
  const justBefore = Math.min(own.invoked, ...steps.map(({ at, beginsAt = at }) => beginsAt)) - 1;
  // Just before a takeover, the old leader may have stepped down already.
  const faultAt = networks.findLast(({ at }) => at <= justBefore)?.at ?? justBefore;
  const at = steps[0]?.event.kind === 'takeover' ? faultAt : justBefore;
  const isOnlySlow =
    lookUp(trace.routes, own.id)?.obstacle?.kind === 'delayed' && hintsFor(observed, own).length === 0;
  const isHarmed =
    (wasHeldUp(own) && !isOnlySlow) || verdict === 'stale' || fate === 'lost' || fate === 'conflicting';
  const past = isHarmed ? pastFaults(observed, at) : [];
  return { event: { kind: 'start', ...(past.length > 0 && { past }) }, at, shownAt: at, messages: [] };
}

/** The last cut and the last crash that ended shortly before a moment. */
function pastFaults(observed: Observations, at: number): PastFault[] {
  const recent = networkChanges(observed).filter(
    ({ after }) => after.at <= at && after.at > at - AFTERMATH_MS,
  );
  const heal = recent.findLast(({ before, after }) => before.isCut && !after.isCut);
  const restarts = recent.map(({ before, after }) => ({
    nodes: before.down.filter((node) => !after.down.includes(node)),
    agoMs: at - after.at,
  }));
  const restart = restarts.findLast(({ nodes }) => nodes.length > 0);
  return [...(heal ? [{ nodes: [], agoMs: at - heal.after.at }] : []), ...(restart ? [restart] : [])];
}

function shortened(steps: readonly PlannedStep[]): PlannedStep[] {
  const present = OPTIONAL_STEPS.filter((kind) => steps.some(({ event }) => event.kind === kind));
  const dropped = present.slice(0, Math.max(0, steps.length - STEPS_MAX));
  return steps.filter(({ event }) => !dropped.includes(event.kind));
}

/** The first fault that came after the first request, if the followed one can have met it. */
function laterFault(observed: Observations, firstAt: number): PlannedStep[] {
  const { own, fate, trace } = observed;
  const isUndone = fate === 'lost' || fate === 'conflicting';
  const until = isUndone ? Infinity : (own.returned ?? Infinity);
  const found = networkChanges(observed).find(
    ({ before, after }) => after.at > firstAt && after.at <= until && isWorse(after, before),
  );
  if (found === undefined) return [];
  const { at } = found.after;
  const { obstacle, firstObstacle } = lookUp(trace.routes, own.id) ?? {};
  const isHit = own.invoked < at && hasWaited(own) && at < (own.returned ?? Infinity);
  const isNewObstacle = isHit && firstObstacle?.kind === 'unexplained' && obstacle?.kind !== 'unexplained';
  const reason = isNewObstacle && obstacle ? { reason: obstacleFor(observed, own, obstacle) } : {};
  return [{ event: { kind: 'fault', ...reason }, at, shownAt: at, messages: [] }];
}

/** The hints of the followed write, or else of its rival. They are shown after that write's own step. */
function hintsStep(observed: Observations, requests: readonly PlannedStep[]): PlannedStep[] {
  for (const of of ['own', 'rival'] as const) {
    const write = observed[of];
    const [first, ...others] = write === null ? [] : hintsFor(observed, write);
    if (first === undefined) continue;
    const stored = [first, ...others.filter(({ at }) => at <= first.at + SPREAD_MS)];
    const storedAt = stored.at(-1)?.at ?? first.at;
    const earlier = requests.filter(({ event, at }) =>
      event.kind === 'request' ? event.of === of : of === 'own' && at <= storedAt,
    );
    const at = Math.max(storedAt, ...earlier.map((step) => step.at + LOOK_DELAY_MS + 1));
    const holders = [...new Set(stored.map(({ node }) => node))];
    return [{ event: { kind: 'hints', of, holders }, at, shownAt: at, messages: [] }];
  }
  return [];
}
