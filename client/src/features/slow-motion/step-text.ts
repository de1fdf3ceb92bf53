import type { Journey, Role, StepEvent } from '#shared/analysis/journey/model.ts';
import { isServing, type Reason } from '#shared/analysis/review/model.ts';
import { isReading, isUnmet } from '#shared/analysis/rules/model.ts';
import { authorOf, parseKey } from '#shared/boards/canvas/picture.ts';
import { valuesOf, valuesText, valueText } from '#shared/describe/values.ts';
import { isWrite, type NodeId, type OperationRecord } from '#shared/sim/operation.ts';
import { answerOf } from '../../diagrams/journey/request-states.ts';
import {
  boardKeyText,
  boardRequestText,
  boardValueText,
  isInAuction,
} from '../../diagrams/journey/board-text.ts';
import { keyName } from '../../text/canvas-names.ts';
import { capitalize } from '../../text/format.ts';
import { formatList } from '#shared/text/lists.ts';
import { displayName } from '#shared/text/catalogue.ts';
import { operationText, optionText } from '../../text/operations.ts';
import { isCommitted, isVote } from '../../text/reasons/rule-text.ts';
import { reasonText, type ReasonText } from '../../text/reasons/steps/step-reason.ts';
import type { HeadlineText } from '../round/headline.ts';
import { endingText } from './ending-text.ts';
import { t } from './messages.ts';
import { faultSentences, pastFaultText, stallText } from './network-text.ts';
import { showsOtherWrite } from './other-writes.ts';
import { recoveryText } from './recovery-text.ts';
import { join, NAMES_MAX, nodesText, secondsOf, type Context } from './step-context.ts';
import { leaderReadText, systemTextOf } from './system-text.ts';

/** `label`: a word or two for the track of steps. */
export type StepText = HeadlineText & { readonly label: string };

/** After this long, the system may have reacted to the fault, so the two requests are not alike. */
const LONG_GAP_MS = 10_000;
const HTTP_ACCEPTED = 202;
/** Further faults are named below the headline. */
const HEADLINE_FAULTS_MAX = 2;

/** What each step of a journey says. `reader`: the node of the student who is reading. */
export function stepTextsOf(journey: Journey, reader: NodeId | null = null): StepText[] {
  const nameOf = (node: NodeId): string => (node === reader ? t('you', { node }) : node);
  return journey.steps.map((step, index) => {
    const context = { journey, step, before: journey.steps[index - 1], nameOf };
    const text = textOf(step.event, context);
    return {
      ...text,
      detail: join(networkNews(context), text.detail, showsOtherWrite(context) && t('otherWrites')),
    };
  });
}

/** What has changed in the network since the step before, unless the step itself is about that. */
function networkNews({ step, before = step }: Context): string {
  const { event } = step;
  const isAboutNetwork = event.kind === 'fault' || (event.kind === 'recovery' && event.isRepair);
  const faults = join(...faultSentences(step));
  if (isAboutNetwork || event.kind === 'ending' || faults === join(...faultSentences(before))) return '';
  return faults === '' ? t('network.over') : t('network.now', { faults });
}

/** What the journey is about, such as a cell. */
export function keyTextOf({ requests: { own } }: Journey): string {
  const name = boardKeyText(own) ?? keyName(own.key);
  return name === own.key ? displayName(name) : capitalize(name);
}

function textOf(event: StepEvent, context: Context): StepText {
  const { journey, nameOf } = context;
  switch (event.kind) {
    case 'start':
    case 'fault':
      return networkText(event, context);
    case 'takeover': {
      const { by } = event;
      const text = t(`${by}.text`, { node: nameOf(event.node) });
      return {
        label: t(`${by}.label`),
        text,
        tone: 'info',
        term: t(`${by}.term`),
        detail: t(`${by}.detail`),
        ...systemTextOf(journey.system).takeover,
      };
    }
    case 'request':
      return requestText(event, context);
    case 'answer':
      return answerText(journey.requests.own, event, context);
    case 'hints': {
      const { holders, of } = event;
      const { node } = journey.requests[of] ?? journey.requests.own;
      return {
        label: t('label.hints'),
        text: t(of === 'own' ? 'hints.text' : 'hints.rival', {
          count: holders.length,
          nodes: nodesText(holders, context),
          node: nameOf(node),
        }),
        tone: 'info',
        term: t('hints.term'),
        detail: t('hints.detail'),
        ...systemTextOf(journey.system).hints,
      };
    }
    case 'recovery':
      return recoveryText(event, context);
    case 'ending': {
      const text = endingText(event, context);
      const reason = untoldText(event.reason, context);
      return {
        label: t('label.ending'),
        ...text,
        detail: join(
          whichRequestText(context),
          text.detail,
          event.isRivalLost && t('stale.rivalLost'),
          event.hasOnlyRead && t('neverWrote'),
          event.isNotResent && t('notResent'),
          reason !== '' && t('atEnd', { reason }),
        ),
      };
    }
  }
}

/** Where one node has sent both requests, its name does not say which is meant. */
function whichRequestText({ journey: { requests, steps } }: Context): string {
  const { own, rival } = requests;
  const isShown = steps.some(({ event }) => event.kind === 'request' && event.of === 'rival');
  if (!isShown || rival?.node !== own.node || !isWrite(own)) return '';
  return t('whichRequest', { isFirst: own.invoked < rival.invoked });
}

/** The faults in force. The new ones come first. */
function networkText(event: Extract<StepEvent, { kind: 'start' | 'fault' }>, context: Context): StepText {
  const { journey, step, before } = context;
  const known = before === undefined ? [] : faultSentences(before);
  const faults = faultSentences(step);
  const added = faults.filter((sentence) => !known.includes(sentence));
  const headline = (added.length > 0 ? added : faults).slice(0, HEADLINE_FAULTS_MAX);
  const reason = event.kind === 'fault' ? event.reason : undefined;
  return {
    label: t(step.isCut ? 'label.cut' : faults.length > 0 ? 'label.fault' : 'label.start'),
    text: faults.length === 0 ? t('network.healthy') : join(...headline),
    tone: 'info',
    detail: join(
      ...faults.filter((sentence) => !headline.includes(sentence)),
      ...(event.kind === 'start' ? (event.past ?? []).map((fault) => pastFaultText(fault, context)) : []),
      event.kind === 'start' && placementText(context),
      reason !== undefined && join(t('heldUp'), explanationOf(journey.requests.own, reason, context).detail),
    ),
  };
}

/** Where the key is stored, who leads, and how the system works. */
function placementText(context: Context): string {
  const { journey, step, nameOf } = context;
  const { nonVoters = [], arbiters = [] } = journey;
  const shown = journey.groups.flatMap(({ nodes }) => nodes);
  const leaders = shown.filter((node) => step.nodes[node]?.leads);
  const [leader = ''] = leaders.map(nameOf);
  return join(
    replicasText(shown, context),
    leaders.length === 1 &&
      t(journey.system === 'redis-cluster' ? 'stored.owner' : 'stored.leader', { node: leader }),
    leaders.length > 1 && t('stored.leaders', { nodes: nodesText(leaders, context) }),
    nonVoters.length > 0 && t('nonVoters', { count: nonVoters.length, nodes: nodesText(nonVoters, context) }),
    arbiters.length > 0 && t('arbiters', { count: arbiters.length, nodes: nodesText(arbiters, context) }),
    systemTextOf(journey.system).design,
  );
}

function replicasText(shown: readonly NodeId[], context: Context): string {
  const { journey, step } = context;
  const { regions, owners, versions } = journey;
  if (regions !== undefined)
    return t('stored.regions', { regions: regions.map((nodes) => nodesText(nodes, context)).join('; ') });
  const holders = [...new Set([...(owners ?? []), ...shown])].filter(
    (node) => step.nodes[node]?.copy !== undefined,
  );
  if (holders.length === shown.length) return t('stored.everywhere');
  const isCounted = holders.length <= NAMES_MAX || holders.length === owners?.length;
  if (holders.length === 0 || !isCounted) return '';
  const hasEmpty = holders.some((node) => versions[step.nodes[node]?.copy ?? -1]?.values.length === 0);
  return t(hasEmpty ? 'stored.belongs' : 'stored.on', { nodes: nodesText(holders, context) });
}

function verbOf({ kind, key }: OperationRecord): 'paint' | 'write' | 'read' | 'other' {
  if (kind === 'reserve' && parseKey(key) !== null) return 'paint';
  return kind === 'write' || kind === 'read' ? kind : 'other';
}

function valueIn(request: OperationRecord): string {
  const { key, result } = request;
  const values = valuesOf(result);
  const onBoard = boardValueText(request, values[0] ?? null);
  if (onBoard !== null) return onBoard;
  // A stroke's value names a person, whom the class knows only by their group.
  return valuesText(parseKey(key) === null ? values : values.map((value) => value && authorOf(value).group));
}

/** A client that is cut off goes on sending to a node that may no longer lead. */
function withoutDeposedLeader(reason: Reason, { step }: Context): Reason {
  const { leader, ...rest } = reason;
  const isDeposed = leader !== undefined && step.nodes[leader]?.leads !== true && !step.nodes[leader]?.isDown;
  return reason.kind === 'no-majority' && isDeposed ? rest : reason;
}

/** A reason in the system's own words, and what follows from a rule that a request was served without. */
function explanationOf(request: OperationRecord, reason: Reason, context: Context): ReasonText {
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
    detail: join(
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
function countNotes({ rule }: Reason, request: OperationRecord, { step, journey }: Context): string {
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
function ownStandInText({ rule }: Reason, { step, journey, nameOf }: Context): string {
  if (rule?.kind !== 'count' || rule.step !== 'read' || isUnmet(rule)) return '';
  const { copy, hint } = step.nodes[rule.node] ?? {};
  const answers = step.hops.filter(
    ({ to, kind, isStopped }) => to === rule.node && kind === 'answer' && !isStopped,
  );
  const isStandIn = systemTextOf(journey.system).standIn !== undefined && copy === undefined;
  if (!isStandIn || answers.length >= rule.needed) return '';
  return t(hint === undefined ? 'ownEmptyStore' : 'ownHints', { node: nameOf(rule.node) });
}

/** The database's own words for an error or a refusal. */
function errorText({ error }: OperationRecord, answer: ReturnType<typeof answerOf>): string {
  const hasFailed = answer === 'error' || (answer === 'refused' && error !== null);
  return hasFailed ? t('error', { error: error ?? '' }) : '';
}

/** The nodes in the picture that have voted against a request. */
function refusalsText({ rule }: Reason, context: Context): string {
  if (rule?.kind !== 'count' || !isVote(rule) || !isUnmet(rule)) return '';
  const nodes = context.step.hops.flatMap(({ from, to, kind, isStopped }) =>
    kind === 'refusal' && to === rule.node && !isStopped ? from : [],
  );
  return nodes.length === 0 ? '' : t('saidNo', { count: nodes.length, nodes: nodesText(nodes, context) });
}

/** What the system adds to the reason for an error. */
function failureText(request: OperationRecord, { kind, rule }: Reason, { journey }: Context): string {
  if (answerOf(request) !== 'error') return '';
  const { slowFailure, refusal } = systemTextOf(journey.system);
  const wasSlow = journey.steps.some(
    ({ event }) => event.kind === 'request' && event.of === 'own' && event.isUnderWay,
  );
  const isOnlySlow =
    (kind === 'delayed' && rule?.kind !== 'state') ||
    (wasSlow && rule?.kind === 'role' && rule.role === 'replicating');
  return join(isOnlySlow && slowFailure, rule?.kind === 'count' && refusal?.(request));
}

function attemptsText(attempts: readonly NodeId[] | undefined, context: Context): string {
  return attempts === undefined ? '' : t('attempts', { nodes: nodesText(attempts, context) });
}

function requestText(
  {
    of,
    isAnswered,
    reason,
    stalled,
    isUnderWay,
    isBehindAnother,
    hasOnlyRead,
    isSkipped,
    isUndisturbed,
    attempts,
  }: Extract<StepEvent, { kind: 'request' }>,
  context: Context,
): StepText {
  const { journey, step, nameOf } = context;
  const request = journey.requests[of] ?? journey.requests.own;
  const [verb, node] = [verbOf(request), nameOf(request.node)];
  const isSecond = (role: Role): boolean =>
    journey.steps.some(({ event, at }) => event.kind === 'request' && event.of !== role && at < step.at);
  const sends =
    boardRequestText(request, node) ??
    t(`sends.${verb}`, {
      node,
      isSame: isSecond(of),
      value: valueText(request.value),
      key: displayName(keyName(request.key)),
      request: operationText(request),
    });
  const answer = isAnswered ? answerOf(request) : 'waiting';
  const { term, detail } = explanationOf(request, isUndisturbed ? { kind: 'unexplained' } : reason, context);
  const { own } = journey.requests;
  const gapMs = request.invoked - own.invoked;
  const options = Object.entries(request.options ?? {}).map(
    ([name, chosen]) => `${name} ${optionText(chosen)}`,
  );
  const hasStopped = answer === 'confirmed' && step.hops.some(({ isStopped }) => isStopped);
  return {
    label: t(`label.${verb}`, { node: request.node }),
    text: join(sends, t(`told.${answer}`, { value: valueIn(request) })),
    tone: answer === 'waiting' || answer === 'error' ? 'fail' : 'info',
    ...(term !== undefined && { term }),
    detail: join(
      gapMs >= LONG_GAP_MS && t('later', { seconds: Math.round(gapMs / 1000), node: nameOf(own.node) }),
      options.length > 0 && !isInAuction(request) && t('options', { options: formatList(options) }),
      systemTextOf(journey.system).optionsNote?.(request),
      isAnswered && attemptsText(attempts, context),
      hasOnlyRead && !(reason.rule !== undefined && isReading(reason.rule)) && t('readsFirst'),
      isSkipped && answer === 'confirmed' ? t('skipped') : join(detail, countNotes(reason, request, context)),
      answer === 'answered' && ownStandInText(reason, context),
      refusalsText(reason, context),
      isAnswered && failureText(request, reason, context),
      isBehindAnother && systemTextOf(journey.system).queue,
      hasStopped && t('stopped'),
      isUnderWay && reason.kind !== 'delayed' && t('underWay'),
      stalled !== undefined && stallText(stalled),
      !isAnswered && attemptsText(attempts, context),
      errorText(request, answer),
    ),
  };
}

/** A reason of the followed request, unless an earlier step has given it. */
function untoldText(reason: Reason | undefined, context: Context): string {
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

function isFirstWithStops({ journey, step }: Context): boolean {
  return journey.steps.find(({ hops }) => hops.some(({ isStopped }) => isStopped)) === step;
}

function answerText(
  request: OperationRecord,
  {
    reason,
    missedNewLeader,
    isRetried,
    detour,
    attempts,
    obstacle,
    replacedOn,
    repairedOn,
    isNotResent,
  }: Extract<StepEvent, { kind: 'answer' }>,
  context: Context,
): StepText {
  const found = answerOf(request);
  const answer = found === 'waiting' ? 'error' : found;
  const node = context.nameOf(request.node);
  const seconds = secondsOf((request.returned ?? request.invoked) - request.invoked);
  const longest = untoldText(obstacle, context);
  const detourText = detour && t(detour.silent === detour.next ? 'detour.retry' : 'detour.other', detour);
  const delay = longest === '' ? detourText : t('longest', { reason: longest });
  return {
    label: t('label.answer'),
    text: t(`late.${answer}`, { seconds, node, value: valueIn(request) }),
    tone: 'info',
    detail: join(
      isRetried ? t('retried') : missedNewLeader && t('missedNewLeader'),
      delay,
      attemptsText(attempts, context),
      untoldText(reason, context),
      isServing(reason.kind) && countNotes(reason, request, context),
      repairedOn && t('repairedOn', { nodes: nodesText(repairedOn, context) }),
      replacedOn && t('replacedOn', { nodes: nodesText(replacedOn, context) }),
      answer === 'error' && isFirstWithStops(context) && t('stopped'),
      failureText(request, reason, context),
      isNotResent && t('notResent'),
      errorText(request, answer),
    ),
  };
}
