import type { Journey, StepEvent } from '#shared/analysis/journey/model.ts';
import { isWrite, type NodeId } from '#shared/sim/operation.ts';
import { joinSentences } from '#shared/text/lists.ts';
import { boardKeyText } from '../../diagrams/journey/board-text.ts';
import { keyName } from '../../text/canvas-names.ts';
import { capitalize } from '../../text/format.ts';
import { displayName } from '#shared/text/catalogue.ts';
import { endingText } from './ending-text.ts';
import { t } from './messages.ts';
import { faultSentences, pastFaultText } from './network-text.ts';
import { showsOtherWrite } from './other-writes.ts';
import { recoveryText } from './recovery-text.ts';
import { explanationOf, untoldText } from './request-reasons.ts';
import { answerText, requestText } from './request-text.ts';
import { NAMES_MAX, nodesText, type Context, type StepText } from './step-context.ts';
import { systemTextOf } from './system-text.ts';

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
      detail: joinSentences(networkNews(context), text.detail, showsOtherWrite(context) && t('otherWrites')),
    };
  });
}

/** What has changed in the network since the step before, unless the step itself is about that. */
function networkNews({ step, before = step }: Context): string {
  const { event } = step;
  const isAboutNetwork = event.kind === 'fault' || (event.kind === 'recovery' && event.isRepair);
  const faults = joinSentences(...faultSentences(step));
  if (isAboutNetwork || event.kind === 'ending' || faults === joinSentences(...faultSentences(before)))
    return '';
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
        detail: joinSentences(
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
    text: faults.length === 0 ? t('network.healthy') : joinSentences(...headline),
    tone: 'info',
    detail: joinSentences(
      ...faults.filter((sentence) => !headline.includes(sentence)),
      ...(event.kind === 'start' ? (event.past ?? []).map((fault) => pastFaultText(fault, context)) : []),
      event.kind === 'start' && placementText(context),
      reason !== undefined &&
        joinSentences(t('heldUp'), explanationOf(journey.requests.own, reason, context).detail),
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
  return joinSentences(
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
