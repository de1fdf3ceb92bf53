import type { Scene, SceneGroup, SceneNode, SceneRequest, VersionTable } from '#shared/scene/model.ts';
import { nodesOf, unbundled } from '#shared/scene/contents.ts';
import { describeNode, join } from './parts/describe-node.ts';
import { stageWords as words } from './words.ts';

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
      label === null ? null : words.link(names[from] ?? '', names[to] ?? '', label, cut),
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
  return nodes.length > NAMED_MAX ? words.nodes(nodes.length) : nodes.map(({ label }) => label).join(', ');
}

function describeGroup({ label, nodes, meter }: SceneGroup): string[] {
  const requests = nodes.flatMap((node) => node.requests);
  return [join([label, meter?.text], ', '), ...nodes.map(describeNode), ...requests.map(describeRequest)];
}

function describeMessages(scene: Scene): string | null {
  const labels = new Map(nodesOf(scene).map(({ ids, label }) => [ids[0], label]));
  const messages = (scene.story?.steps ?? []).flatMap((step) => {
    if (step.kind !== 'message') return [];
    const what = join([step.word, ...step.values.map(({ text }) => text)], ' ');
    const fate = step.isResumed && step.fate === 'delivered' ? words.resumed : words.fates[step.fate];
    return [words.message(what, labels.get(step.from) ?? step.from, labels.get(step.to) ?? step.to, fate)];
  });
  return messages.length === 0 ? null : `${words.messages} ${messages.join('; ')}`;
}

function describeVersions({ writers, rows }: VersionTable): string[] {
  return rows.map(({ value, counters, relation }) => {
    const clock = writers.map(({ label }, i) => `${label}:${counters[i]?.count}`).join(', ');
    return join([words.vectorClock(value.text, clock), relation?.text], ', ');
  });
}

function describeRequest({ sender, label, fate, outcome, got, anomaly, notes, meter }: SceneRequest): string {
  const result = join([outcome, words.siblings(got.map(({ text }) => text))], ' ');
  const facts = join([result, anomaly, ...notes.map(({ text }) => text), meter?.text], ', ');
  return join([(fate === 'planned' ? words.willSend : words.sends)(sender, label), facts], ': ');
}
