import type { NodeId, OperationRecord } from '../../sim/operation.ts';
import type { Cause } from '../control/controls.ts';
import {
  isFaulty,
  periodAt,
  periodsBetween,
  type FaultLog,
  type FaultPeriod,
  type LoggedSide,
} from '../network/fault-log.ts';
import { isServing, type Reason } from './model.ts';

/** `unserved`: an error or a wait. `contradicted`: its answer is part of the proof that there was no single copy. */
export type Harm = 'lost' | 'conflicting' | 'stale' | 'unserved' | 'contradicted';

/** Why one request came to harm. */
export function reasonForHarm(log: FaultLog, operation: OperationRecord, harm: Harm, cause: Cause): Reason {
  if (cause === 'neither') return { kind: 'anyway' };
  const alone = log.answersAlone ? ({ isAlone: true } as const) : {};
  if (harm === 'stale') return { kind: 'stale', cause };
  if (harm === 'conflicting') return { kind: log.keepsSiblings ? 'conflict' : 'unsettled', cause, ...alone };
  if (harm === 'lost')
    return { ...(deposedLeaderOf(log, operation) ?? { kind: 'overwritten', ...alone }), cause };
  const { node, invoked, returned } = operation;
  const met = periodsBetween(log, invoked, returned ?? Infinity).map(({ period, ms }) => {
    return { reason: stateOf(log, period, node), ms };
  });
  // If the cuts are to blame, the request would have been answered before its node went down.
  const obstacles = met.filter(
    ({ reason: { kind } }) => !isServing(kind) && (kind !== 'down' || cause === 'crashes'),
  );
  // A request dies with its node, and an election is only the end of whatever else held it up.
  const reason =
    obstacles.find((one) => one.reason.kind === 'down')?.reason ??
    longestOf(obstacles.filter((one) => one.reason.kind !== 'electing')) ??
    longestOf(obstacles);
  return { ...(reason ?? { kind: 'interrupted' }), cause };
}

/** How a node fared for most of the faults between two moments. Null if there was none. */
export function usualStateOf(log: FaultLog, node: NodeId, from = 0, until = Infinity): Reason | null {
  const faulty = periodsBetween(log, from, until).filter(({ period }) => isFaulty(period));
  return longestOf(faulty.map(({ period, ms }) => ({ reason: stateOf(log, period, node), ms })));
}

/** Of the kind that lasted longest, the reason that lasted longest at a stretch. */
export function longestOf(spans: readonly { readonly reason: Reason; readonly ms: number }[]): Reason | null {
  const totals = new Map<Reason['kind'], number>();
  for (const { reason, ms } of spans) totals.set(reason.kind, (totals.get(reason.kind) ?? 0) + ms);
  const totalOf = ({ kind }: Reason): number => totals.get(kind) ?? 0;
  return spans.toSorted((a, b) => totalOf(b.reason) - totalOf(a.reason) || b.ms - a.ms)[0]?.reason ?? null;
}

const sideIndexes = new WeakMap<FaultPeriod, ReadonlyMap<NodeId, LoggedSide>>();

function sideOf(period: FaultPeriod, node: NodeId): LoggedSide | undefined {
  const index =
    sideIndexes.get(period) ??
    new Map(period.sides.flatMap((side) => side.nodes.map((one) => [one, side] as const)));
  sideIndexes.set(period, index);
  return index.get(node);
}

function stateOf(log: FaultLog, period: FaultPeriod, node: NodeId): Reason {
  const side = sideOf(period, node);
  if (side === undefined) return { kind: 'down' };
  const { obstacle, leader, votes } = side;
  const counted = votes === null ? {} : { votes };
  if (obstacle === null) {
    if (leader === node) return { kind: 'led', ...counted };
    if (leader !== null) return { kind: 'followed', leader };
    return { kind: log.answersAlone ? 'alone' : 'reached' };
  }
  if (obstacle === 'no-majority') {
    const hasLed = log.periods.some(({ from, leaders }) => from <= period.from && leaders.includes(node));
    return { kind: obstacle, ...counted, ...(hasLed && { hasLed }) };
  }
  if (obstacle !== 'no-route-to-leader' || leader === null) return { kind: obstacle };
  const isIgnored = log.ignoresCandidates && votes !== null && votes.areAllNodes && 2 * votes.here > votes.of;
  return isIgnored ? { kind: 'ignored-votes', leader, votes } : { kind: obstacle, leader };
}

/** Null unless the write was confirmed under a leader, and another node led then or later. */
function deposedLeaderOf(log: FaultLog, { node, invoked, returned }: OperationRecord): Reason | null {
  const at = returned ?? invoked;
  const period = periodAt(log, at) ?? log.periods[0];
  const side = period && sideOf(period, node);
  if (period === undefined || side === undefined) return null;
  // A leader without a majority may confirm writes until it steps down.
  const leader = side.leader ?? period.leaders.find((one) => side.nodes.includes(one));
  const hasRival = periodsBetween(log, at, Infinity).some((later) =>
    later.period.leaders.some((other) => other !== leader),
  );
  if (leader === undefined || !hasRival) return null;
  return { kind: 'deposed-leader', leader, ...(leader === node && { hasLed: true }) };
}
