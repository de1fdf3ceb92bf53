import { lookUp } from '../../base/table.ts';
import type { NodeId } from '../../sim/operation.ts';
import { tookPlace } from '../anomalies.ts';
import type { Note } from '../model.ts';
import type { Overlay } from '../overlay.ts';
import type { Subject } from '../subject.ts';
import { shorten, shownValues, textOf } from '../values.ts';
import { sceneWords } from '../words.ts';

const words = sceneWords.siblings;

const VECTOR = /^[^\s:]+:\d+( [^\s:]+:\d+)*$/;
/** More counters than this on one card cannot be read from a distance. */
const COUNTERS_MAX = 6;

type Vector = ReadonlyMap<string, number>;

export function siblings(subject: Subject): Overlay {
  return {
    tag: (node, key, sibling) => {
      const vector = vectorsAt(subject, node, key)[sibling];
      return vector === undefined
        ? removalAt(subject, node, key)
        : { text: words.vector([...vector]), tone: 'plain' };
    },
    summary: subject.isQuestion
      ? []
      : subject.keys.flatMap((key) => describeConflict(subject, key)).slice(0, 1),
  };
}

/** The version vector of each sibling that a node holds; none if they do not fit on its card. */
function vectorsAt(subject: Subject, node: NodeId, key: string): Vector[] {
  const { values = [], version = '' } = lookUp(subject.view(node).data, key) ?? {};
  const versions = version.split(' | ');
  // A cart fills its card already.
  if (values.some((value) => Array.isArray(value))) return [];
  if (versions.length !== values.length || !versions.every((text) => VECTOR.test(text))) return [];
  const vectors = versions.map(
    (text) =>
      new Map(
        text.split(' ').map((counter): [string, number] => {
          const [writer = '', count] = counter.split(':');
          return [writer, Number(count)];
        }),
      ),
  );
  return vectors.reduce((sum, { size }) => sum + size, 0) <= COUNTERS_MAX ? vectors : [];
}

/** Riak's sets, which have no object version, can tell a removed item from one that they never had. */
function removalAt(subject: Subject, node: NodeId, key: string): Note | null {
  const held = lookUp(subject.view(node).data, key);
  if (subject.fold.plan.system.id !== 'riak' || held?.version !== '') return null;
  const removal = subject.history.findLast(
    (update) =>
      update.kind === 'remove' &&
      update.key === key &&
      tookPlace(update) &&
      subject.reaches(update.node, node) &&
      !held.values.flat().includes(update.value),
  );
  return removal === undefined
    ? null
    : { text: words.removed(shorten(String(removal.value))), tone: 'warning' };
}

/** Why neither of two siblings replaces the other: the counters in which each is ahead. */
function compareSiblings(subject: Subject, key: string): string | null {
  const pair = [...subject.copies(key)].find(([, { values }]) => values.length === 2);
  if (pair === undefined) return null;
  const [node, { values }] = pair;
  const names = shownValues(subject, key, values).map(({ text }) => text);
  const [one, other] = vectorsAt(subject, node, key);
  if (one === undefined || other === undefined)
    return values.some((value) => Array.isArray(value)) ? words.versions(names) : null;
  const ahead = (own: Vector, rival: Vector): string[] =>
    [...own]
      .filter(([writer, count]) => count > (rival.get(writer) ?? 0))
      .map(([writer, count]) => `${writer}:${count}`);
  const leads = [ahead(one, other), ahead(other, one)];
  if (leads.some(({ length }) => length === 0)) return null;
  return words.concurrent(leads.map((counters, i) => [names[i] ?? '', counters]));
}

function describeConflict(subject: Subject, key: string): Note[] {
  const copies = [...subject.copies(key).values()];
  const count = Math.max(0, ...copies.map(({ values }) => values.length));
  if (count > 1)
    return [
      {
        text: (count === 2 ? compareSiblings(subject, key) : null) ?? words.conflict(count),
        tone: 'warning',
      },
    ];
  const before = subject.options.earlier
    ?.at(-1)
    ?.groups.flatMap(({ nodes }) => nodes.flatMap(({ holdings }) => holdings))
    .find((holding) => holding.key === key && holding.values.length > 1);
  const [merged, ...others] = new Set(copies.map(({ values }) => textOf(shownValues(subject, key, values))));
  if (before === undefined || merged === undefined || others.length > 0) return [];
  const versions = before.values.map(({ text }) => text);
  return [{ text: words.merged(versions, merged), tone: 'plain' }];
}
