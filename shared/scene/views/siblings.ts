import { shownText } from '../contents.ts';
import type { Note } from '../model.ts';
import type { Overlay } from '../overlay.ts';
import { ROW_NODES_MAX } from '../row/plan.ts';
import type { SceneContext } from '../subject.ts';
import { shownValues, shownTextOf } from '../values.ts';
import { t } from './messages.ts';
import { clockAt, versionTable } from './versions.ts';

export function siblings(subject: SceneContext): Overlay {
  if (subject.isQuestion) return {};
  const tables = subject.keys.flatMap((key) => versionTable(subject, key) ?? []);
  const [versions = null] = tables.sort((a, b) => b.rows.length - a.rows.length);
  const others = subject.keys.filter((key) => key !== versions?.key);
  const summary = others.flatMap((key) => describeConflict(subject, key)).slice(0, 1);
  // A crowd has no copy for each node, and live play has no room in them, so there the clocks stay in their table.
  const hasRoom = subject.options.isLive !== true && subject.nodes.size <= ROW_NODES_MAX;
  if (versions === null || !hasRoom) return { versions, summary };
  const clock: Overlay['clock'] = (node, key, index) =>
    key === versions.key ? clockAt(subject, versions, node, index) : undefined;
  return { versions, summary, clock };
}

function describeConflict(subject: SceneContext, key: string): Note[] {
  const copies = [...subject.copies(key).values()];
  const count = Math.max(0, ...copies.map(({ values }) => values.length));
  if (count > 1) return [{ text: t('siblings.conflict', { count }), tone: 'warning' }];
  const before = subject.options.earlier
    ?.at(-1)
    ?.groups.flatMap(({ nodes }) => nodes.flatMap(({ holdings }) => holdings))
    .find((holding) => holding.key === key && holding.values.length > 1);
  const [merged, ...others] = new Set(
    copies.map(({ values }) => shownTextOf(shownValues(subject, key, values))),
  );
  if (before === undefined || merged === undefined || others.length > 0) return [];
  const versions = before.values.map((value) => `[${shownText(value)}]`).join(' + ');
  return [{ text: t('siblings.merged', { versions, result: merged }), tone: 'plain' }];
}
