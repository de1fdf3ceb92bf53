import type { Scene, SceneGroup, SceneRequest, VersionTable } from '../../../../../shared/scene/model.ts';
import { describeNode, describeValue, join } from '../parts/describe-node.ts';
import { pictureWords as words } from './words.ts';

/** Everything that a picture shows, as sentences for a screen reader. */
export function describeScene({ groups, links, summary, meter, versions }: Scene): string {
  const names = groups.map(({ label, nodes }) => label ?? nodes.map((node) => node.label).join(', '));
  const sentences = [
    ...groups.flatMap(describeGroup),
    ...links.map(({ from, to, label, cut }) =>
      label === null ? null : words.link(names[from] ?? '', names[to] ?? '', label, cut),
    ),
    ...(versions === null ? [] : describeVersions(versions)),
    meter?.text,
    ...summary.map(({ text }) => text),
  ];
  return `${join(sentences, '. ')}.`;
}

function describeGroup({ label, nodes, meter }: SceneGroup): string[] {
  const requests = nodes.flatMap((node) => node.requests);
  return [join([label, meter?.text], ', '), ...nodes.map(describeNode), ...requests.map(describeRequest)];
}

function describeVersions({ writers, rows }: VersionTable): string[] {
  return rows.map(({ value, counters, relation }) => {
    const clock = writers.map(({ label }, i) => `${label}:${counters[i]?.count}`).join(', ');
    return join([words.vectorClock(value.text, clock), relation?.text], ', ');
  });
}

function describeRequest({ sender, label, fate, outcome, got, anomaly, notes, meter }: SceneRequest): string {
  const result = join([outcome, words.siblings(got.map(describeValue))], ' ');
  const facts = join([result, anomaly, ...notes.map(({ text }) => text), meter?.text], ', ');
  return join([(fate === 'planned' ? words.willSend : words.sends)(sender, label), facts], ': ');
}
