import { outcomeLabel } from '#shared/describe/causes/outcome-label.ts';
import { isInStep, outcomeOf, returnsValue, type OutcomeKind } from '#shared/describe/outcome.ts';
import { requestLabel } from '#shared/describe/requests/request-label.ts';
import { keyName } from '#shared/describe/story-names.ts';
import { t as sceneText } from '#shared/scene/messages.ts';
import type { Meter, SceneOutcome } from '#shared/scene/model.ts';
import { t as viewText } from '#shared/scene/views/messages.ts';
import { quorumRule } from '#shared/scene/views/quorum-rules.ts';
import { isAdministration, type OperationRecord, type OperationRequest } from '#shared/sim/operation.ts';
import { operationText } from '#client/src/text/operations.ts';
import type { SeenOperation } from '../../node/reasons.ts';
import { isAnswer, isDuring } from './exchanges.ts';
import type { KnowledgeSource, KnownRequest, Subject } from './model.ts';
import { drawnValues } from './values.ts';

/** The latest request at the student's node. */
export type LatestRequest = {
  /** In the words of its card, where this page has seen one. */
  readonly label: string;
  /** Null until the node has taken it. */
  readonly record: SeenOperation | null;
};

/** How many copies a request needs, and whether the node's own is one of those that can count. */
export type Quorum = { readonly need: number; readonly of: number; readonly hasOwnCopy: boolean };

const FATES: Readonly<Record<OutcomeKind, SceneOutcome>> = {
  pending: 'waiting',
  ok: 'ok',
  'not-applied': 'refused',
  failed: 'refused',
  abandoned: 'unanswered',
  unknown: 'unanswered',
};

/** Null once the lesson has moved on from it, for the script's own set-up, and while a card is being sent. */
export function latestRequest({ nodeView, activity, cards }: KnowledgeSource): LatestRequest | null {
  const { tap, lastCard, progress } = cards;
  const { step } = activity;
  const [record] = nodeView.operations;
  if (progress !== null) return null;
  const isOnItsWay = tap !== null && tap.slide === step?.slide && tap.state !== 'retrying';
  if (isOnItsWay && record?.id === tap.previous) return { label: tap.card.button, record: null };
  const stepStart = (step?.nodeSince ?? 0) - (step?.leadInMs ?? 0);
  if (record === undefined || !isInStep(record, stepStart)) return null;
  const card = [lastCard, tap?.card].find(
    (known) => known && operationText(known.request) === operationText(record),
  );
  if (card) return { label: card.button, record };
  if (isAdministration(record.kind)) return null;
  const [key = '', to = ''] = [record.key, record.to ?? ''].map((name) => keyName(nodeView.labels, name));
  return { label: requestLabel({ ...record, key, to }), record };
}

/** The request's card, as on the wall, but without what only the whole cluster shows: that a read was stale, say. */
export function drawnRequest(subject: Subject, { label, record }: LatestRequest): KnownRequest {
  const { id, now, workload } = subject.nodeView;
  const outcome = record === null ? ({ kind: 'pending', waitedMs: 0 } as const) : outcomeOf(record, now);
  const hasRead = record !== null && outcome.kind === 'ok' && returnsValue(record.kind);
  return {
    id: record?.id ?? '',
    sender: id,
    label,
    order: null,
    isRead: record?.kind === 'read',
    fate: FATES[outcome.kind],
    outcomeKind: outcome.kind,
    outcome: hasRead ? sceneText('request.got') : outcomeLabel(outcome),
    got: hasRead ? drawnValues(workload, record.key, outcome.values) : [],
    anomaly: null,
    notes: [],
    meter: record && meterOf(subject, record),
    waitedMs: outcome.kind === 'pending' ? outcome.waitedMs : null,
  };
}

/** Null in a system that counts no replicas, and on a slide that is about something else. */
export function quorumFor(
  { nodeView, view: slideView }: Subject,
  { kind, key, options }: OperationRequest | OperationRecord,
): Quorum | null {
  const isCounted = !isAdministration(kind) && kind !== 'sync' && kind !== 'watch';
  if (!isCounted || (slideView.kind ?? 'quorum') !== 'quorum') return null;
  const { id, choice, system, knobs, view } = nodeView;
  const cluster = { simulation: { header: choice, plan: { system, knobs } }, views: new Map([[id, view]]) };
  const rule = quorumRule(cluster, key);
  if (rule === null) return null;
  const { replicas } = rule;
  return {
    need: rule.need(kind === 'read', options ?? {}),
    of: replicas.length,
    hasOwnCopy: replicas.includes(id),
  };
}

function meterOf(subject: Subject, record: OperationRecord): Meter | null {
  const quorum = quorumFor(subject, record);
  if (quorum === null) return null;
  const { need, of } = quorum;
  const { kind } = outcomeOf(record);
  // A request is answered as soon as it has the replies that it needs.
  if (kind === 'ok')
    return {
      kind: 'count',
      have: need,
      need,
      of,
      text: viewText('quorum.waitedFor', { need }),
      tone: 'good',
    };
  const have = repliesTo(subject, record, quorum);
  if (have === null || have >= need) return null;
  const tone = kind === 'pending' ? 'plain' : 'bad';
  return { kind: 'count', have, need, of, text: viewText('quorum.request', { have, need }), tone };
}

/** Null if the node cannot count them: it left the request to another node, or the phone has missed some messages. */
function repliesTo({ nodeView: { log } }: Subject, record: OperationRecord, quorum: Quorum): number | null {
  if (log.completeSince > record.invoked || !quorum.hasOwnCopy) return null;
  const during = log.exchanges.filter((exchange) => isDuring(exchange, record));
  const asked = new Set(
    during
      .filter(
        ({ direction, label }) => direction === 'sent' && !isAnswer(label) && label.isForwarded !== true,
      )
      .filter(({ label }) => label.key === record.key || label.word === 'leader?')
      .map(({ peer }) => peer),
  );
  if (asked.size < quorum.of - 1) return null;
  const replies = during.filter(
    ({ direction, label, peer }) =>
      direction === 'received' && asked.has(peer) && isAnswer(label) && label.role !== 'refusal',
  );
  return 1 + new Set(replies.map(({ peer }) => peer)).size;
}
