import { isWrite, type NodeId, type OperationRecord } from '#shared/sim/operation.ts';
import { isServed, WAIT_MS } from './choose.ts';
import type { Detour, Stall } from './model.ts';
import { faultSpanAt, networkAt, type Observations, type SentMessage } from './observations.ts';
import { SLOW_MESSAGE_MS, type Route } from './route.ts';

/* What a request's own messages show. Times are virtual milliseconds. */

/** No client gives up on a node sooner. */
export const SHORTEST_TIMEOUT_MS = 250;

/** The messages that a picture of a moment shows: those sent by then, but answers only once they have arrived. */
export function sentBy(messages: readonly SentMessage[], until: number): SentMessage[] {
  return messages.filter(
    ({ at, arrivesAt = at, kind, isStopped }) => (kind === 'data' || isStopped ? at : arrivesAt) <= until,
  );
}

/** A message that has been resent is no longer stopped. */
export function stateAt(message: SentMessage, at: number): SentMessage {
  return message.isResent && (message.queuedUntil ?? 0) <= at ? { ...message, isStopped: false } : message;
}

export function isSlow({ at, arrivesAt = at }: SentMessage): boolean {
  return arrivesAt - at >= SLOW_MESSAGE_MS;
}

/** Whether a write has sent nothing but reads. */
export function hasOnlyRead(request: OperationRecord, sent: readonly SentMessage[]): boolean {
  const questions = sent.filter(({ kind }) => kind === 'data');
  return isWrite(request) && questions.length > 0 && questions.every(({ isRead }) => isRead);
}

/** The nodes that `asker` has asked, where the last message to or from them was stopped. */
export function unansweredBy(messages: readonly SentMessage[], asker: NodeId, until: number): NodeId[] {
  const sent = sentBy(messages, until).map((message) => stateAt(message, until));
  const asked = new Set(sent.flatMap(({ from, to, kind }) => (from === asker && kind === 'data' ? to : [])));
  const lastWith = (node: NodeId): SentMessage | undefined =>
    sent.findLast(({ from, to }) => (from === asker && to === node) || (from === node && to === asker));
  return [...asked].filter((node) => lastWith(node)?.isStopped);
}

/** The connection that keeps a request's messages from arriving by some time, although its link is up. */
export function stallIn(messages: readonly SentMessage[], client: NodeId, until: number): Stall | undefined {
  const stalls = messages.flatMap((one) =>
    one.at <= until && stateAt(one, until).isStopped ? (one.stall ?? []) : [],
  );
  const first = stalls.find(({ to }) => to === client) ?? stalls[0];
  return first && { ...first, others: countLinks(stalls) - 1 };
}

/** A connection in which one of the followed request's messages still waits well after a repair. */
export function stallAfter(observed: Observations, repairedAt: number): Stall | undefined {
  const { own, messages } = observed;
  const { isCut, down, links } = networkAt(observed, repairedAt);
  // On a lossy link, a connection may have stalled only after the repair.
  const isLossy = links.some(({ forward, backward }) => forward.loss > 0 || backward.loss > 0);
  const later = repairedAt + WAIT_MS;
  if (isCut || isLossy || (own.returned ?? Infinity) <= later) return undefined;
  const waiting = (messages.get(own.id) ?? []).filter(
    ({ at, to, stall, queuedUntil = 0 }) =>
      (at <= repairedAt || stall !== undefined) && queuedUntil > later && !down.includes(to),
  );
  // It has waited for the one that went on just before its answer, or else for its latest attempt.
  const isDecisive = ({ queuedUntil = 0 }: SentMessage): boolean =>
    Math.abs((own.returned ?? -Infinity) - queuedUntil) <= WAIT_MS;
  const found = waiting.find(isDecisive) ?? waiting.at(-1);
  return found && { from: found.from, to: found.to, isOneWay: false, others: countLinks(waiting) - 1 };
}

function countLinks(links: readonly Pick<Stall, 'from' | 'to'>[]): number {
  return new Set(links.map(({ from, to }) => `${from} ${to}`)).size;
}

/** How a request that was served got past a stopped message. Only a node that served it can be the way round. */
export function detourOf(
  messages: readonly SentMessage[],
  { node: client, returned }: OperationRecord,
  { server, service: { rule } }: Route,
): Detour | undefined {
  const isGranted = ({ at, from, to }: SentMessage): boolean =>
    messages.find((reply) => reply.from === to && reply.to === from && reply.at >= at)?.kind === 'answer';
  // The node that decided has served it, and so has one that it or the client asked with success.
  const hasServed = (question: SentMessage): boolean =>
    [client, rule?.node].includes(question.to) ||
    ((question.to === server || question.from === rule?.node) && isGranted(question));
  const questions = messages.filter(({ kind }) => kind === 'data');
  const served = questions.filter(hasServed);
  const lastResent = served.filter(
    ({ isResent, queuedUntil = 0 }) =>
      isResent && returned !== null && queuedUntil <= returned && queuedUntil > returned - WAIT_MS,
  );
  const resent = lastResent.find(({ to }) => to === client) ?? lastResent[0];
  if (resent !== undefined) return { silent: resent.to, next: resent.to };
  const first = questions.find(({ isStopped }) => isStopped);
  // A node that has become the leader replicates the request, and no longer looks for somebody to take it.
  const hasTakenOver =
    rule !== undefined && rule.node === first?.from && (rule.kind !== 'count' || rule.step === 'commit');
  if (first === undefined || hasTakenOver) return undefined;
  const next = served.find(
    ({ at, from, isStopped }) => from === first.from && !isStopped && at >= first.at + SHORTEST_TIMEOUT_MS,
  );
  const wasAskedBefore = questions.some(({ at, to }) => to === next?.to && to !== first.to && at <= first.at);
  return next === undefined || wasAskedBefore ? undefined : { silent: first.to, next: next.to };
}

/** Whether the followed request's message was stopped, and nothing was sent for it after a repair that it outlasted. */
export function isNotResent({ own, networks, messages, end }: Observations): boolean {
  const sent = messages.get(own.id) ?? [];
  const repairedAt = faultSpanAt(networks, own.invoked).until;
  const hadTime = !isServed(own) && repairedAt < (own.returned ?? end);
  const isOver = ({ at, queuedUntil = at }: SentMessage): boolean => queuedUntil < repairedAt;
  // A server that has the request may go on asking others, in messages that serve many requests.
  const last = sent.findLast(({ from, to }) => from === own.node || to === own.node);
  return hadTime && last?.isStopped === true && sent.every(isOver);
}
