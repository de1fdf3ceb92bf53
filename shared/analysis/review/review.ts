import { canonical } from '../../base/json.ts';
import { groupBy } from '../../checker/history.ts';
import type { OperationRecord } from '../../sim/operation.ts';
import type { Cause } from '../control/controls.ts';
import { isFaulty, periodAt, periodsBetween, type FaultLog, type FaultPeriod } from '../network/fault-log.ts';
import { isServing, isBrokenPromise, type Finding, type Reason, type RoundReview } from './model.ts';
import { longestOf, reasonForHarm, usualStateOf, type Harm } from './reasons.ts';

/** A request as its board has judged it. `sender`: a person, or else the request's node. */
export type JudgedRequest = {
  readonly operation: OperationRecord;
  readonly sender: string;
  readonly harm: { readonly kind: Harm; readonly cause: Cause } | null;
};

type Explained = JudgedRequest & { readonly reason: Reason | null };

/** A phone has room for this many reasons. */
const REASONS_MAX = 2;

/** Explains a round on any board, from its account and its judged requests. */
export function reviewRound(log: FaultLog, requests: readonly JudgedRequest[]): RoundReview {
  const explained = requests.map((request): Explained => {
    const { operation, harm } = request;
    return { ...request, reason: harm && reasonForHarm(log, operation, harm.kind, harm.cause) };
  });
  const usual = new Map(
    log.groups.flatMap(({ nodes }) => nodes).map((node) => [node, usualStateOf(log, node)] as const),
  );
  const bySender = new Map([...usual].map(([node, reason]) => [node, reason === null ? [] : [reason]]));
  for (const [sender, own] of groupBy(explained, (one) => one.sender)) {
    const reasons = reasonsOf(log, own);
    bySender.set(sender, reasons.length > 0 ? reasons : (bySender.get(own[0]?.operation.node ?? '') ?? []));
  }
  const pairs = [...bySender].flatMap(([id, reasons]) => reasons.map((reason) => ({ id, reason })));
  const reasons = [...groupBy(pairs, ({ reason }) => canonical(reason)).values()].flatMap((alike) =>
    alike[0] === undefined ? [] : { reason: alike[0].reason, who: alike.map(({ id }) => id) },
  );
  return { finding: findingOf(log, explained, usual), reasons };
}

/** The reasons for the harm that one sender suffered, or else why their requests got through. */
function reasonsOf(log: FaultLog, own: readonly Explained[]): Reason[] {
  const byKind = [
    ...groupBy(
      own.flatMap(({ reason }) => reason ?? []),
      ({ kind }) => (kind === 'ignored-votes' ? 'no-route-to-leader' : kind),
    ).values(),
  ];
  // Harm that a fault did comes first, and a broken promise before an error.
  const rankOf = ([first]: readonly Reason[]): number =>
    first?.cause === undefined ? 0 : isBrokenPromise(first.kind) ? 2 : 1;
  const harms = byKind
    .sort((a, b) => rankOf(b) - rankOf(a) || b.length - a.length)
    .flatMap(([first]) => first ?? []);
  if (harms.length > 0) return harms.slice(0, REASONS_MAX);
  const states = own.flatMap(({ operation: { node, invoked, returned } }) => {
    const reason = usualStateOf(log, node, invoked, returned ?? invoked);
    return reason === null || !isServing(reason.kind) ? [] : { reason, ms: 1 };
  });
  const served = longestOf(states);
  return served === null ? [] : [served];
}

function findingOf(
  log: FaultLog,
  requests: readonly Explained[],
  usual: ReadonlyMap<string, Reason | null>,
): Finding {
  const main = mainPeriodOf(log, requests);
  const countDueTo = (cause: Cause): number => requests.filter(({ harm }) => harm?.cause === cause).length;
  const commonestOf = (reasons: readonly (Reason | null | undefined)[]): Reason | null =>
    longestOf(reasons.flatMap((reason) => (reason ? { reason, ms: 1 } : [])));
  const metFault = ({ operation: { invoked, returned }, reason }: Explained): boolean =>
    reason?.cause !== undefined ||
    periodsBetween(log, invoked, returned ?? Infinity).some(({ period }) => isFaulty(period));
  const groups = log.groups.map(({ name, nodes }) => {
    const members = new Set(nodes);
    const harmed = requests.filter(
      ({ operation, reason }) => members.has(operation.node) && reason?.cause !== undefined,
    );
    const states = nodes.map((node) => usual.get(node));
    const reasons = harmed.flatMap((one) => one.reason ?? []);
    // What stood in a group's way says more than that its copies went wrong.
    const reason =
      commonestOf(reasons.filter(({ kind }) => kind === 'deposed-leader' || !isBrokenPromise(kind))) ??
      commonestOf(reasons) ??
      commonestOf(states.filter((state) => state?.kind !== 'down')) ??
      commonestOf(states);
    const leaders = (main?.leaders ?? []).filter((node) => members.has(node));
    return {
      name,
      reason: reason?.kind ?? 'reached',
      requests: requests.filter((one) => members.has(one.operation.node) && metFault(one)).length,
      harmed: harmed.length,
      ...(leaders.length > 0 && { leaders }),
    };
  });
  return {
    partition: main?.fault.partition ?? null,
    isFlapping: main?.fault.isFlapping ?? false,
    brokenLinks: [...(main?.brokenLinks ?? [])],
    leaders: [...(main?.leaders ?? [])],
    down: main?.down.length ?? 0,
    hasCrashes: log.hasCrashes,
    requests: requests.filter(metFault).length,
    harmed: { cuts: countDueTo('cuts'), crashes: countDueTo('crashes'), neither: countDueTo('neither') },
    groups,
  };
}

/** The period in which most requests were sent, or else the longest. A partition counts before crashes alone. */
function mainPeriodOf(log: FaultLog, requests: readonly Explained[]): FaultPeriod | undefined {
  const sent = groupBy(requests, ({ operation }) => periodAt(log, operation.invoked));
  const countIn = (period: FaultPeriod): number => sent.get(period)?.length ?? 0;
  return periodsBetween(log, 0, Infinity)
    .filter(({ period }) => (log.hasCuts ? period.fault.partition !== null : isFaulty(period)))
    .sort((a, b) => countIn(b.period) - countIn(a.period) || b.ms - a.ms)[0]?.period;
}
