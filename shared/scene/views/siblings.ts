import { lookUp } from '../../base/table.ts';
import type { NodeId } from '../../sim/operation.ts';
import { tookPlace } from '../anomalies.ts';
import type { Note } from '../model.ts';
import type { Overlay } from '../overlay.ts';
import type { Subject } from '../subject.ts';
import { shorten, shownValues, textOf } from '../values.ts';
import { sceneWords } from '../words.ts';
import { versionTable } from './versions.ts';

const words = sceneWords.siblings;

export function siblings(subject: Subject): Overlay {
  const tag = (node: NodeId, key: string): Note | null => removalAt(subject, node, key);
  if (subject.isQuestion) return { tag };
  const tables = subject.keys.flatMap((key) => versionTable(subject, key) ?? []);
  const [versions = null] = tables.sort((a, b) => b.rows.length - a.rows.length);
  const others = subject.keys.filter((key) => key !== versions?.key);
  return { tag, versions, summary: others.flatMap((key) => describeConflict(subject, key)).slice(0, 1) };
}

/** Riak's sets, which have no object version, can tell a removed item from one that they never had. */
function removalAt(subject: Subject, node: NodeId, key: string): Note | null {
  const held = lookUp(subject.view(node).data, key);
  if (subject.simulation.plan.system.id !== 'riak' || held?.version !== '') return null;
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

function describeConflict(subject: Subject, key: string): Note[] {
  const copies = [...subject.copies(key).values()];
  const count = Math.max(0, ...copies.map(({ values }) => values.length));
  if (count > 1) {
    const carts = copies.find(
      ({ values }) => values.length === 2 && values.some((value) => Array.isArray(value)),
    );
    const text =
      count === 2 && carts !== undefined
        ? words.versions(shownValues(subject, key, carts.values).map((value) => value.text))
        : words.conflict(count);
    return [{ text, tone: 'warning' }];
  }
  const before = subject.options.earlier
    ?.at(-1)
    ?.groups.flatMap(({ nodes }) => nodes.flatMap(({ holdings }) => holdings))
    .find((holding) => holding.key === key && holding.values.length > 1);
  const [merged, ...others] = new Set(copies.map(({ values }) => textOf(shownValues(subject, key, values))));
  if (before === undefined || merged === undefined || others.length > 0) return [];
  const versions = before.values.map(({ text }) => text);
  return [{ text: words.merged(versions, merged), tone: 'plain' }];
}
