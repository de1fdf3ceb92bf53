import type { Role, StepEvent } from '#shared/analysis/journey/model.ts';
import { isServing } from '#shared/analysis/review/model.ts';
import { isReading } from '#shared/analysis/rules/model.ts';
import { authorOf, parseKey } from '#shared/boards/canvas/picture.ts';
import { valuesOf, valuesText, valueText } from '#shared/describe/values.ts';
import type { NodeId, OperationRecord } from '#shared/sim/operation.ts';
import { answerOf } from '../../diagrams/journey/request-states.ts';
import { boardRequestText, boardValueText, isInAuction } from '../../diagrams/journey/board-text.ts';
import { keyName } from '../../text/canvas-names.ts';
import { formatList, joinSentences } from '#shared/text/lists.ts';
import { displayName } from '#shared/text/catalogue.ts';
import { operationText, optionText } from '../../text/operations.ts';
import { t } from './messages.ts';
import { stallText } from './network-text.ts';
import {
  countNotes,
  explanationOf,
  failureText,
  ownStandInText,
  refusalsText,
  untoldText,
} from './request-reasons.ts';
import { nodesText, secondsOf, type Context, type StepText } from './step-context.ts';
import { systemTextOf } from './system-text.ts';

/** After this long, the system may have reacted to the fault, so the two requests are not alike. */
const LONG_GAP_MS = 10_000;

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

/** The database's own words for an error or a refusal. */
function errorText({ error }: OperationRecord, answer: ReturnType<typeof answerOf>): string {
  const hasFailed = answer === 'error' || (answer === 'refused' && error !== null);
  return hasFailed ? t('error', { error: error ?? '' }) : '';
}

function attemptsText(attempts: readonly NodeId[] | undefined, context: Context): string {
  return attempts === undefined ? '' : t('attempts', { nodes: nodesText(attempts, context) });
}

export function requestText(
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
    text: joinSentences(sends, t(`told.${answer}`, { value: valueIn(request) })),
    tone: answer === 'waiting' || answer === 'error' ? 'fail' : 'info',
    ...(term !== undefined && { term }),
    detail: joinSentences(
      gapMs >= LONG_GAP_MS && t('later', { seconds: Math.round(gapMs / 1000), node: nameOf(own.node) }),
      options.length > 0 && !isInAuction(request) && t('options', { options: formatList(options) }),
      systemTextOf(journey.system).optionsNote?.(request),
      isAnswered && attemptsText(attempts, context),
      hasOnlyRead && !(reason.rule !== undefined && isReading(reason.rule)) && t('readsFirst'),
      isSkipped && answer === 'confirmed'
        ? t('skipped')
        : joinSentences(detail, countNotes(reason, request, context)),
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

function isFirstWithStops({ journey, step }: Context): boolean {
  return journey.steps.find(({ hops }) => hops.some(({ isStopped }) => isStopped)) === step;
}

export function answerText(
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
    detail: joinSentences(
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
