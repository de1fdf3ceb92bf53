import { isServing, type Reason } from '#shared/analysis/review/model.ts';
import { isReading, isUnmet } from '#shared/analysis/rules/model.ts';
import { isWrite, type NodeId, type OperationRecord } from '#shared/sim/operation.ts';
import { joinSentences } from '#shared/text/lists.ts';
import { answerOf } from '../../diagrams/journey/request-states.ts';
import { isCommitted, isVote } from '../../text/reasons/rule-text.ts';
import { reasonText, type ReasonText } from '../../text/reasons/steps/step-reason.ts';
import { t } from './messages.ts';
import { nodesText, type Context } from './step-context.ts';
import { leaderReadText, systemTextOf } from './system-text.ts';

const HTTP_ACCEPTED = 202;

/** A client that is cut off goes on sending to a node that may no longer lead. */
function withoutDeposedLeader(reason: Reason, { step }: Context): Reason {
  const { leader, ...rest } = reason;
  const isDeposed = leader !== undefined && step.nodes[leader]?.leads !== true && !step.nodes[leader]?.isDown;
  return reason.kind === 'no-majority' && isDeposed ? rest : reason;
}

/** A reason in the system's own words, and what follows from a rule that a request was served without. */
export function explanationOf(request: OperationRecord, reason: Reason, context: Context): ReasonText {
  const { journey, nameOf } = context;
  const { standIn, waits } = systemTextOf(journey.system);
  const { kind, rule } = reason;
  const isInOwnWords = kind === 'stand-in' && standIn !== undefined;
  const text = reasonText(
    isInOwnWords && rule ? { kind: 'reached', rule } : withoutDeposedLeader(reason, context),
    nameOf(request.node),
  );
  const isCount = rule?.kind === 'count';
  return {
    ...text,
    detail: joinSentences(
      rule !== undefined && isReading(rule) && isWrite(request) && t('readsFirst'),
      text.detail,
      isInOwnWords && standIn.detail,
      rule !== undefined && !isServing(kind) && (waits?.(rule, request) ?? leaderReadText(rule, request)),
      isCount && isServing(kind) && isUnmet(rule) && shortfallText(request),
    ),
  };
}

function shortfallText({ result }: OperationRecord): string {
  if (result?.replicas !== undefined) return t('waitReturned', { count: result.replicas });
  return t(result?.status === HTTP_ACCEPTED ? 'accepted' : 'answeredAnyway');
}

/** Why a count differs from the answers or the copies that are drawn. */
export function countNotes({ rule }: Reason, request: OperationRecord, { step, journey }: Context): string {
  if (rule?.kind !== 'count' || rule.key !== undefined) return '';
  const { nodes, hops } = step;
  const answers = hops.filter(
    ({ to, kind, isStopped }) => to === rule.node && kind === 'answer' && !isStopped,
  );
  if (isCommitted(rule)) {
    const hasWrite = (node: NodeId): boolean => nodes[node]?.hasWrite === true;
    const isLagging = answers.some(({ from }) => nodes[from]?.copy !== undefined && !hasWrite(from));
    return request.id === journey.requests.own.id && hasWrite(rule.node) && isLagging ? t('notApplied') : '';
  }
  const isCounted =
    rule.measure !== 'reachable' && !['prepare', 'backups', 'commit', 'confirm-leader'].includes(rule.step);
  const hasOneMore = nodes[rule.node]?.copy !== undefined && rule.have === answers.length + 1;
  return isCounted && hasOneMore ? t('ownCopy') : '';
}

/** Names a node that has served a read as a stand-in, because too few others had answered. */
export function ownStandInText({ rule }: Reason, { step, journey, nameOf }: Context): string {
  if (rule?.kind !== 'count' || rule.step !== 'read' || isUnmet(rule)) return '';
  const { copy, hint } = step.nodes[rule.node] ?? {};
  const answers = step.hops.filter(
    ({ to, kind, isStopped }) => to === rule.node && kind === 'answer' && !isStopped,
  );
  const isStandIn = systemTextOf(journey.system).standIn !== undefined && copy === undefined;
  if (!isStandIn || answers.length >= rule.needed) return '';
  return t(hint === undefined ? 'ownEmptyStore' : 'ownHints', { node: nameOf(rule.node) });
}

/** The nodes in the picture that have voted against a request. */
export function refusalsText({ rule }: Reason, context: Context): string {
  if (rule?.kind !== 'count' || !isVote(rule) || !isUnmet(rule)) return '';
  const nodes = context.step.hops.flatMap(({ from, to, kind, isStopped }) =>
    kind === 'refusal' && to === rule.node && !isStopped ? from : [],
  );
  return nodes.length === 0 ? '' : t('saidNo', { count: nodes.length, nodes: nodesText(nodes, context) });
}

/** What the system adds to the reason for an error. */
export function failureText(request: OperationRecord, { kind, rule }: Reason, { journey }: Context): string {
  if (answerOf(request) !== 'error') return '';
  const { slowFailure, refusal } = systemTextOf(journey.system);
  const wasSlow = journey.steps.some(
    ({ event }) => event.kind === 'request' && event.of === 'own' && event.isUnderWay,
  );
  const isOnlySlow =
    (kind === 'delayed' && rule?.kind !== 'state') ||
    (wasSlow && rule?.kind === 'role' && rule.role === 'replicating');
  return joinSentences(isOnlySlow && slowFailure, rule?.kind === 'count' && refusal?.(request));
}

/** A reason of the followed request, unless an earlier step has given it. */
export function untoldText(reason: Reason | undefined, context: Context): string {
  if (reason === undefined) return '';
  const { steps, requests } = context.journey;
  const textFor = (one: Reason): string => explanationOf(requests.own, one, context).detail;
  const told = steps.slice(0, steps.indexOf(context.step)).flatMap(({ event }) => {
    const isOwn = event.kind === 'fault' || (event.kind === 'request' && event.of === 'own');
    const isWithheld = event.kind === 'request' && event.isUndisturbed === true;
    return isOwn && !isWithheld && event.reason !== undefined ? textFor(event.reason) : [];
  });
  return told.includes(textFor(reason)) ? '' : textFor(reason);
}
