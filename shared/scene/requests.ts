import { fatesOf } from '#shared/analysis/fates/fates.ts';
import { idsWith } from '#shared/analysis/fates/model.ts';
import { equal } from '#shared/base/json.ts';
import { isInStep, outcomeOf, type RequestOutcome } from '#shared/describe/outcome.ts';
import { outcomeLabel } from '#shared/describe/causes/outcome-label.ts';
import { requestLabel } from '#shared/describe/requests/request-label.ts';
import type { NodeId, OperationRecord, OperationRequest } from '#shared/sim/operation.ts';
import { readAnomaly, valuesRead } from './anomalies.ts';
import { followedRequests, isReplaced } from './live.ts';
import { t } from './messages.ts';
import type { SceneOutcome, SceneRequest } from './model.ts';
import type { Overlay } from './overlay.ts';
import type { SceneContext } from './subject.ts';
import { duration } from './units/units.ts';
import { keyLabel, nameOf, shownValues } from './values.ts';

/** How many of the latest operations a picture chooses from, and how many if its view asks for more requests. */
const CANDIDATES = { usual: 24, max: 100 };
const REQUESTS_MAX = 6;
/** Lines of text under one node. */
const LINES_MAX = 8;
/** A request that took this long says so, in any view. Milliseconds. */
export const SLOW = 5000;

type Sent = { readonly node: NodeId; readonly at: number; readonly request: SceneRequest };

/** The requests of the step and those that a question announces, by the node that sends them. */
export function requestsOf(subject: SceneContext, overlay: Overlay): Map<NodeId, SceneRequest[]> {
  if (subject.options.view?.requests === 0) return new Map();
  const all = [...pastRequests(subject, overlay), ...plannedRequests(subject)];
  // Live play has already chosen its requests, at most one for each node.
  const max = subject.options.isLive === true ? Infinity : REQUESTS_MAX;
  const chosen = choose(
    all.filter(({ node }) => subject.nodes.has(node)),
    Math.min(max, subject.options.view?.requests ?? max),
  );
  const byNode = new Map<NodeId, SceneRequest[]>();
  // Requests sent at the same instant share their place in the order.
  const times = [...new Set(chosen.map(({ at }) => at))];
  for (const { node, at, request } of chosen) {
    const order = times.length > 1 && subject.options.isLive !== true ? times.indexOf(at) + 1 : null;
    byNode.set(node, [...(byNode.get(node) ?? []), { ...request, order }]);
  }
  return byNode;
}

/** The most important requests that fit, the latest first among equals, in their original order. */
function choose(all: readonly Sent[], max: number): Sent[] {
  const kept: Sent[] = [];
  for (const sent of [...all].reverse().sort((a, b) => importanceOf(b.request) - importanceOf(a.request))) {
    const stack = [...kept.filter(({ node }) => node === sent.node), sent];
    const hasRoom =
      stack.length === 1 || stack.reduce((sum, { request }) => sum + linesOf(request), 0) <= LINES_MAX;
    if (hasRoom && kept.length < max) kept.push(sent);
  }
  return all.filter((sent) => kept.includes(sent));
}

/** Which requests give way first where there is no room for all: the lowest. */
export function importanceOf({ fate, anomaly, isRead }: SceneRequest): number {
  const surprise = anomaly !== null || fate === 'planned' ? 4 : fate === 'ok' ? 0 : 2;
  return surprise + (isRead ? 0 : 1);
}

/** Roughly: long labels wrap. */
function linesOf({ got, notes, meter, anomaly }: SceneRequest): number {
  const items = got.filter((value) => value.items !== null).length;
  return 2 + items + notes.length + (meter === null ? 0 : 2) + (anomaly === null ? 0 : 1);
}

export function pastRequests(subject: SceneContext, overlay: Overlay): Sent[] {
  const { simulation, options } = subject;
  const candidates =
    overlay.followed ??
    (overlay.hidesLoad === true
      ? subject.history.filter(
          (operation) => storyLabelOf(subject, operation.node, operation, []) !== undefined,
        )
      : simulation.world.operations);
  const isLive = options.isLive === true;
  const asked = Math.min(CANDIDATES.max, options.view?.requests ?? 0);
  const current = candidates
    .slice(-Math.max(CANDIDATES.usual, asked))
    .filter((operation) => operation.kind !== 'lead' && isInStep(operation, options.since));
  const hasUpdates = (isLive ? subject.history : current).some(
    ({ kind, class: outcome }) => kind !== 'read' && outcome === 'ok',
  );
  const lost = new Set(hasUpdates ? idsWith(fatesOf(simulation), 'lost') : []);
  const operations = isLive ? followedRequests(subject, lost) : current;
  const drawnBefore = (options.earlier ?? []).flatMap(({ groups }) =>
    groups.flatMap(({ nodes }) => nodes.flatMap(({ requests }) => requests)),
  );
  return operations.flatMap((operation): Sent[] => {
    const { id, node, kind } = operation;
    const before = subject.history.filter(({ invoked }) => invoked < operation.invoked);
    const story = storyLabelOf(subject, node, operation, before);
    const outcome = outcomeOf(operation);
    const hasRead = kind === 'read' && outcome.kind === 'ok';
    const detail = overlay.request?.(operation) ?? {};
    // After a heal only an earlier picture knows what the request could reach.
    const remembered = subject.sawCurrentNetwork(operation)
      ? undefined
      : drawnBefore.findLast((old) => old.id === id);
    const lossText = t(kind === 'delete' ? 'request.deleteLost' : 'request.lost');
    const anomaly = hasRead ? readAnomaly(subject, operation) : lost.has(id) ? lossText : null;
    // Background load repeats the story's reads all the time. Only those with an anomaly are worth drawing.
    if (overlay.hidesLoad === true && kind === 'read' && story?.isRepeat === true && anomaly === null)
      return [];
    const text = outcomeText(operation, outcome, detail.meter?.kind === 'bar');
    const isPlain = anomaly === null && detail.anomaly == null;
    const request: SceneRequest = {
      id,
      sender: subject.label(node),
      label: withSender(subject, operation, story?.label ?? detail.label ?? defaultLabel(subject, operation)),
      order: null,
      isRead: kind === 'read',
      timing: { sentAt: operation.invoked, ms: (operation.returned ?? simulation.now) - operation.invoked },
      fate: payloadFate(outcome),
      outcomeKind: outcome.kind,
      outcome: isPlain && isReplaced(subject, operation) ? t('request.replaced', { outcome: text }) : text,
      got: hasRead ? shownValues(subject, operation.key, valuesRead(operation)) : [],
      // It could give the answer away.
      anomaly: subject.isQuestion ? null : (anomaly ?? detail.anomaly ?? null),
      notes: detail.notes ?? [],
      meter: detail.meter ?? (remembered?.meter?.kind === 'count' ? remembered.meter : null),
    };
    return [{ node, at: operation.invoked, request }];
  });
}

export function plannedRequests(
  subject: SceneContext,
  isDrawn = (_: OperationRequest): boolean => true,
): Sent[] {
  const before: NodeRequest[] = [...subject.history];
  let isAfterHeal = false;
  return subject.options.planned.flatMap((command, i): Sent[] => {
    if (command.kind === 'heal') isAfterHeal = true;
    if (command.kind !== 'operate' || command.operation.kind === 'lead' || !isDrawn(command.operation))
      return [];
    const { node, operation } = command;
    const label = storyLabelOf(subject, node, operation, before)?.label ?? defaultLabel(subject, operation);
    before.push({ node, ...operation });
    const request: SceneRequest = {
      id: `planned-${i}`,
      sender: subject.label(node),
      label: withSender(subject, operation, label),
      order: null,
      isRead: operation.kind === 'read',
      fate: 'planned',
      outcomeKind: null,
      outcome: null,
      got: [],
      anomaly: null,
      notes: isAfterHeal ? [{ text: t('planned.afterHeal'), tone: 'plain' }] : [],
      meter: null,
    };
    return [{ node, at: subject.options.plannedAt?.[i] ?? subject.simulation.now + 1 + i, request }];
  });
}

function withSender(subject: SceneContext, { kind }: AnyRequest, request: string): string {
  const sender = subject.options.view?.sentBy;
  if (sender === undefined) return request;
  const client = subject.label(sender);
  // A chart of several reads has little room, and with one key it is clear what they read.
  const isPlainRead = kind === 'read' && subject.keys.length === 1;
  return isPlainRead ? t('request.readBy', { client }) : t('request.sentBy', { client, request });
}

function payloadFate(outcome: RequestOutcome): SceneOutcome {
  switch (outcome.kind) {
    case 'pending':
      return 'waiting';
    case 'ok':
      return 'ok';
    case 'not-applied':
    case 'failed':
      return 'refused';
    case 'abandoned':
    case 'unknown':
      return 'unanswered';
  }
}

/** `isTimed`: a bar already shows how long it took. */
function outcomeText(
  { kind, invoked, returned }: OperationRecord,
  outcome: RequestOutcome,
  isTimed: boolean,
): string {
  const label = outcomeLabel(outcome);
  if (outcome.kind !== 'ok') return label;
  if (kind === 'read') return t('request.got');
  const took = (returned ?? invoked) - invoked;
  return isTimed || took < SLOW ? label : t('request.after', { outcome: label, time: duration(took) });
}

type AnyRequest = OperationRequest | OperationRecord;
type NodeRequest = AnyRequest & { readonly node: NodeId };

function isSameRequest(one: AnyRequest, other: AnyRequest): boolean {
  return (
    one.kind === other.kind &&
    one.key === other.key &&
    (one.value ?? null) === (other.value ?? null) &&
    one.to === other.to &&
    equal(one.options ?? {}, other.options ?? {})
  );
}

/** `isRepeat`: the request has been sent more often than the story sends it. */
function storyLabelOf(
  { options }: SceneContext,
  node: NodeId,
  request: AnyRequest,
  before: readonly NodeRequest[],
): { label: string; isRepeat: boolean } | undefined {
  const labels = options.requests.filter(
    (named) => named.node === node && isSameRequest(named.request, request),
  );
  const repeats = before.filter((other) => other.node === node && isSameRequest(other, request)).length;
  const named = labels[repeats] ?? labels.at(-1);
  return named === undefined ? undefined : { label: named.label, isRepeat: repeats >= labels.length };
}

function defaultLabel(subject: SceneContext, { kind, key, value = null, to, options }: AnyRequest): string {
  if (kind === 'read' && options?.['from'] === 'primary') return t('request.readPrimary');
  // Only the value is shortened, so that it reads as it does in the copies.
  const shown = typeof value === 'string' ? nameOf(value, subject.valueTexts) : value;
  if (kind === 'write' && subject.keys.length > 1)
    return t('request.writeTo', { key: keyLabel(subject, key), value: nameOf(value, subject.valueTexts) });
  const target = to === undefined ? {} : { to: subject.label(to) };
  return requestLabel({ kind, key: keyLabel(subject, key), value: shown, ...target });
}
