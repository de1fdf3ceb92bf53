import { storesItsValue } from '#shared/analysis/journey/choose.ts';
import type { Journey, JourneyStep, Role, StepEvent, Version } from '#shared/analysis/journey/model.ts';
import { isServing, type Reason } from '#shared/analysis/review/model.ts';
import { isUnmet } from '#shared/analysis/rules/model.ts';
import { equal } from '#shared/base/json.ts';
import { authorOf, parseKey } from '#shared/boards/canvas/picture.ts';
import { valuesOf, valuesText, valueText } from '#shared/describe/values.ts';
import { isWrite, type NodeId, type OperationRecord } from '#shared/sim/operation.ts';
import { answerOf } from '../../diagrams/journey/request-states.ts';
import { shopKeyText, shopRequestText, shopValueText } from '../../diagrams/journey/shop-text.ts';
import { keyName } from '../../text/canvas-names.ts';
import { capitalize } from '../../text/format.ts';
import { formatList } from '../../text/lists.ts';
import { operationText, optionText } from '../../text/operations.ts';
import { reasonText, type ReasonText } from '../../text/reasons/steps/step-reason.ts';
import type { HeadlineText } from '../round/headline.ts';
import { endingText } from './ending-text.ts';
import { t } from './messages.ts';
import { join, NAMES_MAX, type Context } from './step-context.ts';
import { systemTextOf } from './system-text.ts';

/** `label`: a word or two for the track of steps. */
export type StepText = HeadlineText & { readonly label: string };

/** After this long, the system may have reacted to the fault, so the two requests are not alike. */
const LONG_GAP_MS = 10_000;
const HTTP_ACCEPTED = 202;

/** What each step of a journey says. `reader`: the node of the student who is reading. */
export function stepTextsOf(journey: Journey, reader: NodeId | null = null): StepText[] {
  const nameOf = (node: NodeId): string => (node === reader ? t('you', { node }) : node);
  const otherWriteAt = firstStepWithOtherWrite(journey);
  return journey.steps.map((step, index) => {
    const text = textOf(step.event, { journey, step, before: journey.steps[index - 1], nameOf });
    return index === otherWriteAt ? { ...text, detail: join(text.detail, t('otherWrites')) } : text;
  });
}

/** Unless it is mentioned, a new value from a request that is not followed seems to come from nowhere. -1 if there is none. */
function firstStepWithOtherWrite({ steps, versions, requests, otherWritesFrom }: Journey): number {
  const versionsIn = ({ nodes }: JourneyStep): Version[] =>
    Object.values(nodes).flatMap((node) => versions[node?.copy ?? -1] ?? []);
  const initial = steps.slice(0, 1).flatMap(versionsIn);
  const followed = versions.filter(({ isFollowed }) => isFollowed.includes(true));
  // A sum may have another version at each node.
  const isFollowedSum = ({ values }: Version): boolean =>
    !storesItsValue(requests.own) && followed.some((version) => equal(version.values, values));
  const isOther = (version: Version): boolean =>
    version.values.length > 0 &&
    !followed.includes(version) &&
    !isFollowedSum(version) &&
    !initial.includes(version);
  return steps.findIndex(
    (step) => step.at >= (otherWritesFrom ?? Infinity) && versionsIn(step).some(isOther),
  );
}

/** What the journey is about, such as a cell. */
export function keyTextOf({ requests: { own } }: Journey): string {
  const name = shopKeyText(own) ?? keyName(own.key);
  return name === own.key ? name : capitalize(name);
}

function textOf(event: StepEvent, context: Context): StepText {
  const { journey, step, before, nameOf } = context;
  switch (event.kind) {
    case 'start':
    case 'fault': {
      const { text, isFaulty } = networkText(step);
      const label = t(step.isCut ? 'label.cut' : isFaulty ? 'label.fault' : 'label.start');
      return { label, text, tone: 'info', detail: event.kind === 'start' ? placementText(context) : '' };
    }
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
      const nodes = formatList(event.holders.slice(0, NAMES_MAX).map(nameOf));
      const text = t('hints.text', { count: event.holders.length, nodes });
      return {
        label: t('label.hints'),
        text,
        tone: 'info',
        term: t('hints.term'),
        detail: t('hints.detail'),
        ...systemTextOf(journey.system).hints,
      };
    }
    case 'recovery': {
      const { isRepair, handoffAfterMs } = event;
      const transfer = event.isWipe ? 'wipe' : event.transfer;
      const isHeal = isRepair && before?.isCut === true && !step.isCut;
      return {
        label: t(isHeal ? 'label.heal' : 'label.repair'),
        text: t(isHeal ? 'recovery.heal' : isRepair ? 'recovery.repair' : 'recovery.meet'),
        tone: 'info',
        ...(transfer !== null && { term: t(`${transfer}.term`) }),
        detail: join(
          transfer !== null && t(`${transfer}.detail`),
          handoffAfterMs !== undefined && t('handoffAfter', { seconds: Math.round(handoffAfterMs / 1000) }),
        ),
      };
    }
    case 'ending':
      return { label: t('label.ending'), ...endingText(event.ending, context) };
  }
}

function networkText({ links, isCut, isolated, nodes }: JourneyStep): {
  readonly text: string;
  readonly isFaulty: boolean;
} {
  const cuts = links.filter((link) =>
    [link.forward, link.backward].some(({ state }) => state === 'cut' || state === 'flapping'),
  );
  const down = Object.keys(nodes).filter((node) => nodes[node]?.isDown);
  const [first] = cuts;
  const cutText = (): string => {
    if (first === undefined)
      return isolated === null ? t('network.inner') : t('network.isolated', { node: isolated });
    if (cuts.length === 1) return t('network.cut', { a: first.from, b: first.to });
    return t('network.cuts', { links: formatList(cuts.map(({ from, to }) => `${from}–${to}`)) });
  };
  const text = join(
    isCut ? cutText() : links.length > 0 && t('network.slow'),
    down.length > 0 && t('network.down', { count: down.length, node: down[0] ?? '' }),
  );
  return { text: text === '' ? t('network.healthy') : text, isFaulty: text !== '' };
}

/** Where the key is stored, who leads, and how the system works. */
function placementText({ journey, step, nameOf }: Context): string {
  const shown = journey.groups.flatMap(({ nodes }) => nodes);
  const holders = journey.owners ?? shown.filter((node) => step.nodes[node]?.copy !== undefined);
  const leaders = shown.filter((node) => step.nodes[node]?.leads);
  const isNamed = holders.length > 0 && holders.length <= NAMES_MAX && holders.length < shown.length;
  const isEverywhere = journey.owners === null && holders.length === shown.length;
  return join(
    isNamed
      ? t('stored.on', { nodes: formatList(holders.map(nameOf)) })
      : isEverywhere && t('stored.everywhere'),
    leaders.length === 1 &&
      t(journey.system === 'redis-cluster' ? 'stored.owner' : 'stored.leader', {
        node: nameOf(leaders[0] ?? ''),
      }),
    systemTextOf(journey.system).design,
  );
}

function verbOf({ kind, key }: OperationRecord): 'paint' | 'write' | 'read' | 'other' {
  if (kind === 'reserve' && parseKey(key) !== null) return 'paint';
  return kind === 'write' || kind === 'read' ? kind : 'other';
}

function valueIn(request: OperationRecord): string {
  const { key, result } = request;
  const values = valuesOf(result);
  const inShop = shopValueText(request, values[0] ?? null);
  if (inShop !== null) return inShop;
  // A stroke's value names a person, whom the class knows only by their group.
  return valuesText(parseKey(key) === null ? values : values.map((value) => value && authorOf(value).group));
}

/** A reason in the system's own words, and what follows from a rule that a request was served without. */
function explanationOf(request: OperationRecord, reason: Reason, { journey, nameOf }: Context): ReasonText {
  const { standIn } = systemTextOf(journey.system);
  const { kind, rule } = reason;
  const isInOwnWords = kind === 'stand-in' && standIn !== undefined;
  const text = reasonText(isInOwnWords && rule ? { kind: 'reached', rule } : reason, nameOf(request.node));
  const isCount = rule?.kind === 'count';
  return {
    ...text,
    detail: join(
      isCount && rule.step === 'read' && isWrite(request) && t('readsFirst'),
      text.detail,
      isInOwnWords && standIn.detail,
      isCount && isServing(kind) && isUnmet(rule) && shortfallText(request),
    ),
  };
}

function shortfallText({ result }: OperationRecord): string {
  if (result?.replicas !== undefined) return t('waitReturned', { count: result.replicas });
  return t(result?.status === HTTP_ACCEPTED ? 'accepted' : 'answeredAnyway');
}

function requestText(
  { of, isAnswered, reason }: Extract<StepEvent, { kind: 'request' }>,
  context: Context,
): StepText {
  const { journey, step, nameOf } = context;
  const request = journey.requests[of] ?? journey.requests.own;
  const [verb, node] = [verbOf(request), nameOf(request.node)];
  const isSecond = (role: Role): boolean =>
    journey.steps.some(({ event, at }) => event.kind === 'request' && event.of !== role && at < step.at);
  const sends =
    shopRequestText(request, node) ??
    t(`sends.${verb}`, {
      node,
      isSame: isSecond(of),
      value: valueText(request.value),
      key: keyName(request.key),
      request: operationText(request),
    });
  const answer = isAnswered ? answerOf(request) : 'waiting';
  const { term, detail } = explanationOf(request, reason, context);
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
      options.length > 0 && t('options', { options: formatList(options) }),
      detail,
      hasStopped && t('stopped'),
      answer === 'error' && t('error', { error: request.error ?? '' }),
    ),
  };
}

function answerText(
  request: OperationRecord,
  { reason, missedNewLeader, isRetried }: Extract<StepEvent, { kind: 'answer' }>,
  context: Context,
): StepText {
  const found = answerOf(request);
  const answer = found === 'waiting' ? 'error' : found;
  const node = context.nameOf(request.node);
  const seconds = Math.round(((request.returned ?? request.invoked) - request.invoked) / 1000);
  const { detail } = explanationOf(request, reason, context);
  const isRepeated = context.journey.steps.some(
    ({ event }) =>
      event.kind === 'request' &&
      event.of === 'own' &&
      explanationOf(request, event.reason, context).detail === detail,
  );
  return {
    label: t('label.answer'),
    text: t(`late.${answer}`, { seconds, node, value: valueIn(request) }),
    tone: 'info',
    detail: join(
      isRetried ? t('retried') : missedNewLeader && t('missedNewLeader'),
      !isRepeated && detail,
      answer === 'error' && t('error', { error: request.error ?? '' }),
    ),
  };
}
