import { lookUp } from '../../base/table.ts';
import type { Note } from '../model.ts';
import type { Overlay } from '../overlay.ts';
import type { Subject } from '../subject.ts';
import { shownValues, textOf } from '../values.ts';
import { sceneWords } from '../words.ts';

const words = sceneWords.siblings;

/** Longer version vectors cannot be read from a distance. */
const VECTOR = /^[^\s:]+:\d+( [^\s:]+:\d+){0,2}$/;

export function siblings(subject: Subject): Overlay {
  return {
    tag: (node, key, sibling) => {
      const { values = [], version = '' } = lookUp(subject.view(node).data, key) ?? {};
      const versions = version.split(' | ');
      const text = versions[sibling] ?? '';
      // A cart fills its card already.
      const hasRoom = !values.some((value) => Array.isArray(value));
      return hasRoom && versions.length === values.length && VECTOR.test(text)
        ? { text, tone: 'plain' }
        : null;
    },
    summary: subject.isQuestion
      ? []
      : subject.keys.flatMap((key) => describeConflict(subject, key)).slice(0, 1),
  };
}

function describeConflict(subject: Subject, key: string): Note[] {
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
