import type {
  Holding,
  Scene,
  SceneGroup,
  SceneNode,
  SceneRequest,
  VersionTable,
} from '../../../../../shared/scene/model.ts';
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

type Part = string | null | undefined;

function join(parts: readonly Part[], separator: string): string {
  return parts.filter((part) => typeof part === 'string' && part !== '').join(separator);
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

function describeNode({ label, role, holdings: nodeValues, log, notes, meter }: SceneNode): string {
  const entries = log.map((entry) => join([entry.label, entry.text, words.log[entry.state]], ' '));
  const facts = [
    role,
    ...nodeValues.map(describeHolding),
    ...entries,
    ...notes.map(({ text }) => text),
    meter?.text,
  ];
  return join([label, join(facts, ', ')], ': ');
}

function describeHolding({ label, values, isChanged, was }: Holding): string {
  if (values.length === 0) return words.noCopy;
  const texts = values.map(({ text, tag }) => (tag === null ? text : `${text} (${tag.text})`));
  const change = was === null ? isChanged && words.changed : words.was(was);
  return join([words.holds(join([label, words.siblings(texts)], ' ')), change || null], ', ');
}

function describeRequest({ sender, label, fate, outcome, got, anomaly, notes, meter }: SceneRequest): string {
  const result = join([outcome, words.siblings(got.map(({ text }) => text))], ' ');
  const facts = join([result, anomaly, ...notes.map(({ text }) => text), meter?.text], ', ');
  return join([(fate === 'planned' ? words.willSend : words.sends)(sender, label), facts], ': ');
}
