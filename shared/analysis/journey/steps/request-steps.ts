import { lookUp } from '../../../base/table.ts';
import type { OperationRecord } from '../../../sim/operation.ts';
import type { Reason } from '../../review/model.ts';
import { hasWaited, isConfirmedWrite, isServed, WAIT_MS } from '../choose.ts';
import type { Role } from '../model.ts';
import { faultSpanAt, type Observations } from '../observations.ts';
import { arrivalsOf, removalsOf } from '../write-trail.ts';
import { messagesOf, SPREAD_MS, type PlannedStep } from './planned-step.ts';
import { isInCharge, ownerChanges } from './takeover-step.ts';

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
  const rule = obstacle.rule && { rule: obstacle.rule };
  if (obstacle.kind === 'too-few-replicas' && hadEnough) return { kind: 'interrupted', ...rule };
  if (obstacle.kind !== 'no-route-to-owner' || obstacle.server === undefined) return obstacle;
  const successor = ownerChanges(observed).findLast(({ at }) => at <= invoked)?.node;
  const holding = changes.findLast(({ at, node }) => at <= invoked && node === successor)?.after;
  const isSuperseded =
    successor !== undefined &&
    successor !== obstacle.server &&
    holding !== undefined &&
    isInCharge(observed, holding);
  const successorRole = obstacle.rule?.kind === 'role' ? obstacle.rule.role : 'leader';
  return isSuperseded
    ? {
        kind: 'old-leader',
        leader: obstacle.server,
        server: successor,
        rule: { kind: 'role', role: successorRole, node: successor },
      }
    : obstacle;
}

/** The tracer first looks a moment after a request is sent, when a new leader may have been elected. */
function whenSent({ trace, probe }: Observations, { invoked }: OperationRecord, obstacle: Reason): Reason {
  const { kind, leader, server } = obstacle;
  if (kind !== 'old-leader' || leader === undefined || !probe.hasSingleLeader) return obstacle;
  const isElectedLater = trace.takeovers.some(
    ({ at, node }) => node === server && at > invoked && at <= invoked + WAIT_MS,
  );
  return isElectedLater ? { kind: 'electing', leader, rule: { kind: 'role', role: 'leader' } } : obstacle;
}

/** One step for a request that is answered at once, and for the rival. Otherwise the answer has its own. */
export function requestSteps(observed: Observations, request: OperationRecord, of: Role): PlannedStep[] {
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
