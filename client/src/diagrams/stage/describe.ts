import type {
  Scene,
  SceneGroup,
  SceneLink,
  SceneNode,
  SceneRequest,
  VersionTable,
} from '#shared/scene/model.ts';
import { nodesOf, shownText, unbundled } from '#shared/scene/contents.ts';
import { t } from './messages.ts';
import { describeNode, join, joinWithAnd } from './parts/describe-node.ts';

/** More nodes are counted instead of named. */
const NAMED_MAX = 7;

/** Everything that a picture shows, as sentences for a screen reader. */
export function describeScene(scene: Scene): string {
  const { groups, links, summary, meter, versions, sets = [] } = scene;
  const names = groups.map(({ label, nodes }) => label ?? namesOf(unbundled(nodes)));
  const nodes = nodesOf(scene);
  const sentences = [
    ...groups.flatMap(describeGroup),
    ...links.map(({ from, to, label, cut }) =>
      label === null ? null : describeLink(names[from] ?? '', names[to] ?? '', label, cut),
    ),
    describeMessages(scene),
    ...sets.map(
      (set) => `${set.label}: ${namesOf(nodes.filter(({ ids }) => set.nodes.includes(ids[0] ?? '')))}`,
    ),
    ...(versions === null ? [] : describeVersions(versions)),
    meter?.text,
    ...summary.map(({ text }) => text),
  ];
  return `${join(sentences, '. ')}.`;
}

function namesOf(nodes: readonly SceneNode[]): string {
  return nodes.length > NAMED_MAX
    ? t('nodes', { count: nodes.length })
    : nodes.map(({ label }) => label).join(', ');
}

function describeLink(from: string, to: string, label: string, cut: SceneLink['cut']): string {
  if (cut !== 'forward' && cut !== 'backward') return t('link', { from, to, label });
  const [sender, receiver] = cut === 'forward' ? [from, to] : [to, from];
  return t('oneWayLink', { from, to, label, sender, receiver });
}

function describeGroup({ label, nodes, meter }: SceneGroup): string[] {
  const requests = nodes.flatMap((node) => node.requests);
  return [join([label, meter?.text], ', '), ...nodes.map(describeNode), ...requests.map(describeRequest)];
}

function describeMessages(scene: Scene): string | null {
  const labels = new Map(nodesOf(scene).map(({ ids, label }) => [ids[0], label]));
  const messages = (scene.story?.steps ?? []).flatMap((step) => {
    if (step.kind !== 'message') return [];
    const what = join([step.wordLabel ?? step.word, ...step.values.map(shownText)], ' ');
    const fate = step.isResumed && step.fate === 'delivered' ? 'resumed' : step.fate;
    return [
      t(`message.${fate}`, {
        what,
        from: labels.get(step.from) ?? step.from,
        to: labels.get(step.to) ?? step.to,
      }),
    ];
  });
  return messages.length === 0 ? null : t('messages', { list: messages.join('; ') });
}

function describeVersions({ writers, rows }: VersionTable): string[] {
  return rows.map(({ value, counters, relation }) => {
    const clock = writers.map(({ label }, i) => `${label}:${counters[i]?.count}`).join(', ');
    return join([t('vectorClock', { value: shownText(value), clock }), relation?.text], ', ');
  });
}

function describeRequest({ sender, label, fate, outcome, got, anomaly, notes, meter }: SceneRequest): string {
  const result = join([outcome, joinWithAnd(got.map(shownText))], ' ');
  const facts = join([result, anomaly, ...notes.map(({ text }) => text), meter?.text], ', ');
  return join([t(fate === 'planned' ? 'willSend' : 'sends', { sender, label }), facts], ': ');
}
