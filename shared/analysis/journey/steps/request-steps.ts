import { lookUp } from '../../../base/table.ts';
import { isWrite, type NodeId, type OperationRecord } from '../../../sim/operation.ts';
import type { Reason } from '../../review/model.ts';
import { isUnmet } from '../../rules/model.ts';
import { hasWaited, isConfirmedWrite, isServed, WAIT_MS } from '../choose.ts';
import type { Change } from '../copy-history.ts';
import type { Detour, Role, Stall } from '../model.ts';
import {
  faultSpanAt,
  nextChangeAfter,
  observationsByKey,
  type Observations,
  type SentMessage,
} from '../observations.ts';
import { SLOW_MESSAGE_MS } from '../route.ts';
import { arrivalsOf, isSkipped, LOOK_DELAY_MS, receiversOf, recognise, removalsOf } from '../write-trail.ts';
import { messagesOf, SPREAD_MS, type PlannedStep } from './planned-step.ts';
import { isInCharge, ownerChanges } from './takeover-step.ts';

/** No client gives up on a node sooner. Virtual milliseconds. */
const SHORTEST_TIMEOUT_MS = 250;

/** What held a request up, in the light of what the copies and its answer show. */
export function obstacleFor(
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
  if (obstacle.kind === 'too-few-replicas' && hadEnough)
    return { kind: hasOnlySlowLinks(observed, request) ? 'delayed' : 'interrupted', ...rule };
  if (obstacle.kind !== 'no-route-to-owner' || obstacle.server === undefined) return obstacle;
  // Any replica may answer such a read, whoever leads.
  if (obstacle.rule?.kind === 'role' && obstacle.rule.role === 'own-copy') return obstacle;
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

/** Whether the messages from and to a request's own node were slow, but none was stopped. */
function hasOnlySlowLinks({ messages }: Observations, { id, node }: OperationRecord): boolean {
  const own = (messages.get(id) ?? []).filter(({ from, to }) => from === node || to === node);
  const isSlow = ({ at, arrivesAt = at }: SentMessage): boolean => arrivesAt - at >= SLOW_MESSAGE_MS;
  return own.some(isSlow) && !own.some(({ isStopped }) => isStopped);
}

/** The tracer first looks a moment after a request is sent, when a new leader may have been elected. */
function whenSent({ trace, probe }: Observations, { invoked }: OperationRecord, obstacle: Reason): Reason {
  const { kind, leader, server } = obstacle;
  if (!probe.hasSingleLeader || (kind !== 'old-leader' && kind !== 'leader-not-found')) return obstacle;
  const successor = kind === 'old-leader' ? server : leader;
  const isElectedLater = trace.takeovers.some(
    ({ at, node }) => node === successor && at > invoked && at <= invoked + WAIT_MS,
  );
  const old = kind === 'old-leader' && leader !== undefined && { leader };
  return isElectedLater ? { kind: 'electing', ...old, rule: { kind: 'role', role: 'leader' } } : obstacle;
}

/** What a request did after the first of its messages that was stopped. Undefined if it only waited. */
function detourOf(
  messages: readonly SentMessage[],
  client: NodeId,
  returned: number,
  { rule }: Reason,
): Detour | undefined {
  const questions = messages.filter(({ kind }) => kind === 'data');
  const lastResent = questions.filter(
    ({ isResent, queuedUntil = 0 }) =>
      isResent && queuedUntil <= returned && queuedUntil > returned - WAIT_MS,
  );
  const resent = lastResent.find(({ to }) => to === client) ?? lastResent[0];
  if (resent !== undefined) return { silent: resent.to, next: resent.to };
  const first = questions.find(({ isStopped }) => isStopped);
  // A node that has become the leader replicates the request, and no longer looks for somebody to take it.
  const hasTakenOver =
    rule !== undefined && rule.node === first?.from && (rule.kind !== 'count' || rule.step === 'commit');
  if (first === undefined || hasTakenOver) return undefined;
  const next = questions.find(
    ({ at, from, isStopped }) => from === first.from && !isStopped && at >= first.at + SHORTEST_TIMEOUT_MS,
  );
  const wasAskedBefore = questions.some(({ at, to }) => to === next?.to && to !== first.to && at <= first.at);
  if (wasAskedBefore) return undefined;
  // A node that has lost the key meanwhile only sends the client on.
  const server = rule?.kind === 'role' && next?.to === first.to ? rule.node : undefined;
  const isSentOn = questions.some(({ from, to }) => from === first.from && to === server);
  return next && { silent: first.to, next: isSentOn ? (server ?? next.to) : next.to };
}

/** The messages that a picture of a moment shows: those sent by then, but answers only once they have arrived. */
function sentBy(messages: readonly SentMessage[], until: number): SentMessage[] {
  return messages.filter(
    ({ at, arrivesAt = at, kind, isStopped }) => (kind === 'data' || isStopped ? at : arrivesAt) <= until,
  );
}

/** What keeps messages from arriving by some time, although their links are up. */
function delaysIn(
  messages: readonly SentMessage[],
  client: NodeId,
  until: number,
): { stalled?: Stall; isUnderWay?: true } {
  const sent = messages.filter(({ at }) => at <= until);
  const stalls = sent.flatMap((message) => (stateAt(message, until).isStopped ? (message.stall ?? []) : []));
  const first = stalls.find(({ to }) => to === client) ?? stalls[0];
  const others = new Set(stalls.map(({ from, to }) => `${from} ${to}`)).size - 1;
  const stalled = first && { ...first, others };
  const isUnderWay = sent.some(
    ({ at, arrivesAt = at, isStopped }) =>
      !isStopped && arrivesAt > until && arrivesAt - at >= SLOW_MESSAGE_MS,
  );
  return { ...(stalled && { stalled }), ...(isUnderWay && { isUnderWay }) };
}

/** A message that has been resent is no longer stopped. */
function stateAt(message: SentMessage, at: number): SentMessage {
  return message.isResent && (message.queuedUntil ?? 0) <= at ? { ...message, isStopped: false } : message;
}

/** A link counts as stopped if its latest message is, because that is the one that the request waits for. */
function latestOnEachLink(messages: readonly SentMessage[], at: number): SentMessage[] {
  return messages.map((message) => {
    const latest = messages.findLast(({ from, to }) => from === message.from && to === message.to) ?? message;
    return { ...message, isStopped: stateAt(latest, at).isStopped };
  });
}

/** On a link where a message got through in the end, the attempts before it are left out. */
function lastAttempts(messages: readonly SentMessage[], until: number): SentMessage[] {
  const attempts = messages.map((one) => stateAt(one, until));
  const getsThrough = ({ from, to, at }: SentMessage): boolean =>
    attempts.some((one) => one.from === from && one.to === to && one.at >= at && !one.isStopped);
  return attempts.filter((one) => !one.isStopped || !getsThrough(one));
}

/** Whether a request's message was stopped, and nothing was sent for it after a repair that it outlasted. */
export function isNotResent({ networks, messages, end }: Observations, request: OperationRecord): boolean {
  const sent = messages.get(request.id) ?? [];
  const repairedAt = faultSpanAt(networks, request.invoked).until;
  const hadTime = !isServed(request) && repairedAt < (request.returned ?? end);
  const isOver = ({ at, queuedUntil = at }: SentMessage): boolean => queuedUntil < repairedAt;
  // A server that has the request may go on asking others, in messages that serve many requests.
  const isOwnLink = ({ from, to }: SentMessage): boolean => from === request.node || to === request.node;
  const last = sent.findLast(isOwnLink);
  return hadTime && last?.isStopped === true && sent.every(isOver);
}

/** Whether a write has sent nothing but reads. */
export function hasOnlyRead(request: OperationRecord, sent: readonly SentMessage[]): boolean {
  const questions = sent.filter(({ kind }) => kind === 'data');
  return isWrite(request) && questions.length > 0 && questions.every(({ isRead }) => isRead);
}

/** What has happened to a write's copies while it waited, other than through its own messages. */
function copyNewsBy(
  observed: Observations,
  write: OperationRecord,
  until: number,
): { replacedOn?: NodeId[]; repairedOn?: NodeId[] } {
  if (write.kind !== 'write') return {};
  const holds = recognise(observed, write);
  const arrivals = arrivalsOf(observed, write).filter(({ at }) => at <= until);
  const latest = new Map(observed.changes.filter(({ at }) => at <= until).map((one) => [one.node, one]));
  const hasOtherWrite = ({ node }: Change): boolean => {
    const now = latest.get(node);
    if (now === undefined || now.transfer === 'rollback' || holds(now.after)) return false;
    return observed.writersIn(now.after).some((writer) => writer !== undefined);
  };
  const nodesOf = (some: readonly Change[]): NodeId[] => [...new Set(some.map(({ node }) => node))];
  const replacedOn = isConfirmedWrite(write) ? nodesOf(arrivals.filter(hasOtherWrite)) : [];
  const repairedOn = nodesOf(arrivals.filter(({ transfer }) => transfer === 'read-repair'));
  return { ...(replacedOn.length > 0 && { replacedOn }), ...(repairedOn.length > 0 && { repairedOn }) };
}

/** When the step of the journey's other request begins, if that is after a moment. */
function otherStepAfter({ own, rival }: Observations, request: OperationRecord, at: number): number {
  const other = request === own ? rival : own;
  if (other === null) return Infinity;
  const times = [
    ...(other === own && hasWaited(own) ? [other.invoked] : []),
    other.returned ?? other.invoked,
  ];
  return Math.min(...times.filter((time) => time > at + LOOK_DELAY_MS));
}

/** One step for a request that is answered at once, and for the rival. Otherwise the answer has its own. */
export function requestSteps(observed: Observations, request: OperationRecord, of: Role): PlannedStep[] {
  const { invoked, returned } = request;
  const route = lookUp(observed.trace.routes, request.id);
  const service: Reason = route?.service ?? { kind: 'untouched' };
  const obstacle = obstacleFor(observed, request, route?.obstacle);
  const answeredAt = returned ?? invoked;
  // Another request may write the same value, so only changes around the answer count.
  const arrivals = isConfirmedWrite(request)
    ? observationsByKey(observed)
        .flatMap((key) => arrivalsOf(key, request))
        .filter(({ at }) => Math.abs(at - answeredAt) <= SPREAD_MS)
    : [];
  const sent = observed.messages.get(request.id) ?? [];
  // The picture of a confirmation ends before the network changes, another write replaces this one, or the next step.
  const holds = recognise(observed, request);
  const replaced = observed.changes.find(
    ({ at, before, after }) => at > answeredAt && holds(before) && !holds(after),
  );
  const spreadsUntil = Math.min(
    nextChangeAfter(observed, answeredAt),
    replaced?.at ?? Infinity,
    otherStepAfter(observed, request, answeredAt),
  );
  const spread = arrivals.filter(({ at, transfer }) => transfer === 'catch-up' && at < spreadsUntil);
  // Only a node that has the write can have passed it on.
  const carriers = [request.node, ...receiversOf(observed, request), ...spread.map(({ node }) => node)];
  const messages = [...sent, ...messagesOf(spread).filter(({ from }) => carriers.includes(from))];
  const storedAt = Math.min(answeredAt + LOOK_DELAY_MS, (replaced?.at ?? Infinity) - 1);
  const shownAt = Math.max(isWrite(request) ? storedAt : answeredAt, ...spread.map(({ at }) => at));
  const reason = isServed(request) ? service : obstacle;
  const attempts = route !== undefined && route.attempts.length > 1 && { attempts: route.attempts };
  const changeAt = nextChangeAfter(observed, invoked);
  const isQuick = !hasWaited(request) || (isServed(request) && service.kind === 'stand-in');
  if ((isQuick && answeredAt < changeAt) || (of === 'rival' && returned !== null)) {
    const event = {
      kind: 'request',
      of,
      isAnswered: true,
      reason,
      ...attempts,
      ...delaysIn(sent, request.node, shownAt),
      ...(isSkipped(observed, request) && { isSkipped: true as const }),
    } as const;
    const drawn = lastAttempts(sentBy(messages, shownAt), shownAt);
    return [{ event, beginsAt: invoked, at: answeredAt, shownAt, messages: drawn }];
  }

  // The wait is shown as the tracer saw it, so that its count and its arrows agree.
  const seenAt = Math.min(
    route?.firstSeenAt ?? Infinity,
    (returned ?? Infinity) - 1,
    changeAt - 1,
    observed.end,
  );
  const firstTry = sentBy(sent, seenAt);
  const firstObstacle = whenSent(observed, request, obstacleFor(observed, request, route?.firstObstacle));
  const isUndisturbed =
    firstObstacle.kind === 'unexplained' &&
    firstObstacle.rule?.kind === 'count' &&
    changeAt - invoked < SHORTEST_TIMEOUT_MS;
  const waiting: PlannedStep = {
    event: {
      kind: 'request',
      of,
      isAnswered: false,
      reason: firstObstacle,
      ...(isUndisturbed && { isUndisturbed }),
      ...delaysIn(sent, request.node, seenAt),
      ...(hasOnlyRead(request, firstTry) && { hasOnlyRead: true }),
      ...(returned === null && attempts),
      ...(firstTry.length === 0 &&
        observed.probe.wasBusy(request.node, invoked) && { isBehindAnother: true }),
    },
    at: invoked,
    shownAt: seenAt,
    messages: latestOnEachLink(firstTry, seenAt),
  };
  if (returned === null) return [waiting];
  // What got through long before an error says nothing about the network at that moment.
  const isRecent = ({ at, queuedUntil = at, isStopped, isResent }: SentMessage): boolean =>
    isServed(request) || (isStopped && !isResent) || queuedUntil >= returned - SPREAD_MS;
  const lastTry = lastAttempts(
    sentBy(messages, shownAt).filter((one) => (!firstTry.includes(one) || one.isResent) && isRecent(one)),
    returned,
  );
  const missedNewLeader =
    obstacle.kind === 'old-leader' ||
    (obstacle.kind === 'leader-not-found' && obstacle.rule?.kind !== 'state');
  const isRetried =
    isConfirmedWrite(request) &&
    removalsOf(observed).some(({ at, transfer }) => transfer === 'rollback' && at < returned);
  const wasDelayed = isServed(request) && hasWaited(request);
  const detour = wasDelayed ? detourOf(sent, request.node, returned, service) : undefined;
  const isNotable = wasDelayed && !missedNewLeader && obstacle.rule !== undefined && isUnmet(obstacle.rule);
  return [
    waiting,
    {
      event: {
        kind: 'answer',
        reason,
        missedNewLeader,
        isRetried,
        ...(detour ? { detour } : attempts),
        ...(isNotable && { obstacle }),
        ...(!isRetried && copyNewsBy(observed, request, returned)),
        ...(isNotResent(observed, request) && { isNotResent: true }),
      },
      at: returned,
      shownAt,
      messages: lastTry,
    },
  ];
}
