import type { Note } from '../model.ts';
import type { Overlay } from '../overlay.ts';
import type { SceneContext } from '../subject.ts';
import { shownValues, textOf } from '../values.ts';
import { sceneWords } from '../words.ts';
import { versionTable } from './versions.ts';

const words = sceneWords.siblings;

export function siblings(subject: SceneContext): Overlay {
  if (subject.isQuestion) return {};
  const tables = subject.keys.flatMap((key) => versionTable(subject, key) ?? []);
  const [versions = null] = tables.sort((a, b) => b.rows.length - a.rows.length);
  const others = subject.keys.filter((key) => key !== versions?.key);
  return { versions, summary: others.flatMap((key) => describeConflict(subject, key)).slice(0, 1) };
}

function describeConflict(subject: SceneContext, key: string): Note[] {
  const copies = [...subject.copies(key).values()];
  const count = Math.max(0, ...copies.map(({ values }) => values.length));
  if (count > 1) return [{ text: words.conflict(count), tone: 'warning' }];
  const before = subject.options.earlier
    ?.at(-1)
    ?.groups.flatMap(({ nodes }) => nodes.flatMap(({ holdings }) => holdings))
    .find((holding) => holding.key === key && holding.values.length > 1);
  const [merged, ...others] = new Set(copies.map(({ values }) => textOf(shownValues(subject, key, values))));
  if (before === undefined || merged === undefined || others.length > 0) return [];
  const versions = before.values.map(({ text }) => text);
  return [{ text: words.merged(versions, merged), tone: 'plain' }];
}
