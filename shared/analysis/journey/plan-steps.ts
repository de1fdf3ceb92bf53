import { equal } from '../../base/json.ts';
import { lookUp } from '../../base/table.ts';
import type { NodeId, OperationRecord } from '../../sim/operation.ts';
import type { Fate } from '../fates/model.ts';
import type { Reason } from '../review/model.ts';
import { hasWaited, isConfirmedWrite, isServed, showsWrite, WAIT_MS } from './choose.ts';
import type { Change } from './copy-history.ts';
import type { KeyProbe } from './key-probe.ts';
import { STEPS_MAX, type Ending, type Hop, type JourneyStep, type Role, type StepEvent, type Transfer } from './model.ts';
import type { Trace } from './route.ts';

/* Chooses the few moments that explain a request, from all that a replay has observed. Times are virtual milliseconds. */

export type SentMessage = Omit<Hop, 'wave'> & { readonly at: number };

/** The network from `at` on. */
export type NetworkState = Pick<JourneyStep, 'at' | 'links' | 'isCut'> & { readonly down: readonly NodeId[] };

export type Observations = {
  readonly own: OperationRecord;
  readonly rival: OperationRecord | null;
  /** Null for a read. */
  readonly fate: Fate | null;
  readonly isStale: boolean;
  readonly probe: KeyProbe;
  readonly changes: readonly Change[];
  readonly trace: Trace;
  readonly networks: readonly NetworkState[];
  /** By request ID. */
  readonly messages: ReadonlyMap<string, readonly SentMessage[]>;
  readonly end: number;
};

/** `at` orders the steps, and `shownAt` is the moment of the picture. */
export type PlannedStep = {
  readonly event: StepEvent;
  readonly at: number;
  readonly shownAt: number;
  readonly messages: readonly SentMessage[];
};

/** A write has spread as far as it can within this time of its answer. */
const SPREAD_MS = 1500;
/** The most specific first. */
const TRANSFERS: readonly Transfer[] = ['rollback', 'handoff', 'read-repair', 'anti-entropy', 'catch-up'];
/** If there are too many steps, these are left out, in this order. */
const OPTIONAL_STEPS: readonly StepEvent['kind'][] = ['answer', 'hints', 'fault'];

export function planSteps(observed: Observations): PlannedStep[] {
  const { own, rival } = observed;
  const requests = [...requestSteps(observed, own, 'own'), ...(rival ? requestSteps(observed, rival, 'rival') : [])];
  const firstAt = Math.min(own.invoked, rival?.invoked ?? Infinity);
  const fault = laterFault(observed, firstAt);
  const recovery = recoveryStep(observed, Math.max(own.invoked, fault[0]?.at ?? 0));
  const lastAt = Math.max(...[...requests, ...recovery].map(({ shownAt }) => shownAt));
  const takeover = takeoverStep(observed, lastAt);
  const middle = [...requests, ...fault, ...takeover, ...hintsStep(observed), ...recovery].sort((a, b) => a.at - b.at);
  // A picture must not run ahead of the next step.
  const steps = middle.map((step, index) => {
    const nextAt = middle[index + 1]?.at ?? Infinity;
    return { ...step, shownAt: Math.max(step.at, Math.min(step.shownAt, nextAt - 1)) };
  });
  const startAt = (steps[0]?.at ?? firstAt) - 1;
  const start: PlannedStep = { event: { kind: 'start' }, at: startAt, shownAt: startAt, messages: [] };
  return shortened([start, ...steps, endingStep(observed, Math.max(lastAt, recovery[0]?.messages.at(-1)?.at ?? 0))]);
}

function shortened(steps: readonly PlannedStep[]): PlannedStep[] {
  const present = OPTIONAL_STEPS.filter((kind) => steps.some(({ event }) => event.kind === kind));
  const dropped = present.slice(0, Math.max(0, steps.length - STEPS_MAX));
  return steps.filter(({ event }) => !dropped.includes(event.kind));
}

/** The changes by which copies came to show a write. */
function arrivalsOf({ changes }: Observations, write: OperationRecord): Change[] {
  return changes.filter(
    ({ at, before, after }) =>
      at >= write.invoked && before !== null && !showsWrite(before.values, write) && showsWrite(after.values, write),
  );
}

function messagesOf(changes: readonly Change[]): SentMessage[] {
  return changes.flatMap(({ at, from, node }) => (from === null ? [] : { at, from, to: node, kind: 'data', isStopped: false }));
}

/** One step for a request that is answered at once, and for the rival. Otherwise the answer has its own. */
function requestSteps(observed: Observations, request: OperationRecord, of: Role): PlannedStep[] {
  const { invoked, returned } = request;
  const route = lookUp(observed.trace.routes, request.id);
  const service: Reason = route?.service ?? { kind: 'untouched' };
  const obstacle: Reason = route?.obstacle ?? { kind: 'unexplained' };
  const answeredAt = returned ?? invoked;
  // Another request may write the same value, so only changes around the answer count.
  const spread = isConfirmedWrite(request)
    ? arrivalsOf(observed, request).filter(({ at }) => Math.abs(at - answeredAt) <= SPREAD_MS)
    : [];
  const messages = [...(observed.messages.get(request.id) ?? []), ...messagesOf(spread)];
  const shownAt = Math.max(answeredAt, spread.at(-1)?.at ?? 0);
  const reason = isServed(request) ? service : obstacle;
  const isQuick = !hasWaited(request) || (isServed(request) && service.kind === 'stand-in');
  if (isQuick || (of === 'rival' && returned !== null))
    return [{ event: { kind: 'request', of, isAnswered: true, reason }, at: invoked, shownAt, messages }];

  const lastTryAt = isServed(request) ? (returned ?? Infinity) - WAIT_MS : Infinity;
  const waiting: PlannedStep = {
    event: { kind: 'request', of, isAnswered: false, reason: obstacle },
    at: invoked,
    shownAt: invoked + WAIT_MS / 2,
    messages: messages.filter(({ at }) => at < Math.max(lastTryAt, invoked + WAIT_MS / 2)),
  };
  if (returned === null) return [waiting];
  const lastTry = messages.filter((message) => !waiting.messages.includes(message));
  return [waiting, { event: { kind: 'answer', reason }, at: returned, shownAt, messages: lastTry }];
}

function isFaulty({ links, isCut, down }: NetworkState): boolean {
  return isCut || links.length > 0 || down.length > 0;
}

/** Whether `after` has a fault that `before` lacks. */
function isWorse(after: NetworkState, before: NetworkState): boolean {
  return (after.isCut && !before.isCut) || after.links.length > before.links.length || after.down.length > before.down.length;
}

function networkChanges({ networks }: Observations): { readonly before: NetworkState; readonly after: NetworkState }[] {
  return networks.slice(1).flatMap((after, index) => {
    const before = networks[index];
    return before === undefined ? [] : { before, after };
  });
}

/** The first fault that came after the first request, if the followed one can have met it. */
function laterFault(observed: Observations, firstAt: number): PlannedStep[] {
  const { own, rival, fate } = observed;
  const isUndone = fate === 'lost' || fate === 'conflicting';
  const until = isUndone ? Infinity : Math.max(own.returned ?? Infinity, rival?.invoked ?? 0);
  const found = networkChanges(observed).find(({ before, after }) => after.at > firstAt && after.at <= until && isWorse(after, before));
  if (found === undefined) return [];
  const { at } = found.after;
  return [{ event: { kind: 'fault' }, at, shownAt: at, messages: [] }];
}

/** The last time that another node took the key over. */
function takeoverStep({ trace, probe, changes, own }: Observations, until: number): PlannedStep[] {
  const takeover = trace.takeovers.findLast(({ at, node, kind }) => {
    if (at > until) return false;
    if (kind === 'election') return probe.hasSingleLeader && hadOtherLeader(changes, node, at);
    // Without a fixed placement, the new owner shows by getting a copy.
    return probe.owners?.includes(node) ?? changes.some((one) => one.node === node && one.at >= at && one.before?.values === null);
  });
  if (takeover === undefined) return [];
  const { at, node, kind } = takeover;
  const hasStayed = lookUp(trace.routes, own.id)?.leader === node && at > (own.returned ?? Infinity);
  if (hasStayed) return [];
  return [{ event: { kind: 'takeover', by: kind, node }, at, shownAt: at + WAIT_MS / 2, messages: [] }];
}

function hadOtherLeader(changes: readonly Change[], node: NodeId, until: number): boolean {
  return changes.some((one) => one.at <= until && one.after.leads && one.node !== node);
}

function hintsStep({ changes, own, rival }: Observations): PlannedStep[] {
  const storedFor = (write: OperationRecord | null): Change[] =>
    changes.filter(
      ({ at, before, after }) =>
        write !== null && at >= write.invoked && showsWrite(after.hint, write) && !showsWrite(before?.hint ?? null, write),
    );
  const [first, ...others] = [storedFor(own), storedFor(rival)].find(({ length }) => length > 0) ?? [];
  if (first === undefined) return [];
  const stored = [first, ...others.filter(({ at }) => at <= first.at + SPREAD_MS)];
  const at = stored.at(-1)?.at ?? first.at;
  const holders = [...new Set(stored.map(({ node }) => node))];
  return [{ event: { kind: 'hints', holders }, at, shownAt: at, messages: [] }];
}

/** The repair that followed the request, with the messages by which the copies then changed. */
function recoveryStep(observed: Observations, since: number): PlannedStep[] {
  const { own, changes, fate } = observed;
  const repair = networkChanges(observed).find(({ before, after }) => after.at > since && isWorse(before, after));
  const metFault = repair !== undefined && isFaulty(repair.before);
  const from = metFault ? repair.after.at : (own.returned ?? Infinity) + SPREAD_MS;
  const moved = changes.filter(({ at, before, after }) => at >= from && before !== null && !equal(before.values, after.values));
  const removals = removalsOf(observed).filter(({ at }) => at >= from);
  const decisive = fate === 'lost' && removals.length > 0 ? removals : moved;
  const transfer = TRANSFERS.find((kind) => decisive.some((one) => one.transfer === kind)) ?? null;
  const first = decisive.find((one) => one.transfer === transfer);
  const endedWait = metFault && (own.returned ?? Infinity) >= from;
  if (first === undefined ? !endedWait : !metFault && transfer === 'catch-up') return [];
  const at = metFault ? from : (first?.at ?? from) - 1;
  const burst = moved.filter((one) => Math.abs(one.at - (first?.at ?? Infinity)) <= 2 * SPREAD_MS);
  return [{ event: { kind: 'recovery', isRepair: metFault, transfer }, at, shownAt: at, messages: messagesOf(burst) }];
}

/** Later writes would hide how this one ended, so the last picture is taken as early as it can be. */
function endingStep(observed: Observations, earliestAt: number): PlannedStep {
  const ending = endingOf(observed);
  const isOpen = ending.kind === 'conflicting' || ending.kind === 'siblings' || ending.kind === 'replaced';
  const settledAt = isOpen ? observed.end : ending.kind === 'lost' ? removalsOf(observed).at(-1)?.at : undefined;
  const at = Math.max(earliestAt, settledAt ?? 0);
  return { event: { kind: 'ending', ending }, at, shownAt: at, messages: [] };
}

/** The changes by which copies ceased to show the followed write. */
function removalsOf({ own, changes }: Observations): Change[] {
  return changes.filter(
    ({ at, before, after }) => at >= own.invoked && showsWrite(before?.values ?? null, own) && !showsWrite(after.values, own),
  );
}

function endingOf(observed: Observations): Ending {
  const { own, rival, fate, isStale, changes } = observed;
  if (fate === null) return { kind: isStale ? 'stale' : 'read' };
  const hasSiblings = changes.some(({ after: { values } }) => (values?.length ?? 0) > 1 && showsWrite(values, own));
  if (fate === 'conflicting' && hasSiblings) return { kind: 'siblings' };
  const wouldShow = own.kind === 'write' || own.kind === 'reserve';
  const wasShown = changes.some(({ at, after }) => at >= own.invoked && showsWrite(after.values ?? after.hint, own));
  if (fate === 'unknown' && wouldShow && !wasShown) return { kind: 'never-stored' };
  if (fate !== 'lost') return { kind: fate };
  const removals = removalsOf(observed);
  if (removals.some(({ transfer }) => transfer === 'rollback')) return { kind: fate, rule: 'rollback' };
  const timestampOf = (write: OperationRecord): number | undefined =>
    write.result?.timestamp ?? changes.find(({ at, after }) => at >= write.invoked && showsWrite(after.values, write))?.after.timestamp;
  const isOlder = rival !== null && (timestampOf(own) ?? Infinity) < (timestampOf(rival) ?? -Infinity);
  return { kind: fate, rule: isOlder ? 'timestamp' : 'other' };
}
