import { keysOf, type Table } from '../../base/table.ts';
import type { Lesson } from '../lesson.ts';

/** A text of a lesson that can be translated. */
export type Line = {
  readonly text: string;
  /** Where it first occurs, such as `words.slides.heal.caption`. For a key, value or group of a script: `script`. */
  readonly place: string;
};

/** The fields of scripts and slides whose text appears in pictures. */
const NAME_FIELDS = ['key', 'keys', 'value', 'values', 'expected', 'to'];
/** `n1`, `A` or `A7` reads the same in every language. */
const HAS_WORD = /\p{L}{2}/u;

/** Each distinct text of a lesson once: its words, and then the names in its scripts. */
export function linesOf(lesson: Lesson): Line[] {
  const lines = new Map<string, Line>();
  const add = (text: string, place: string): string => {
    if (/\p{L}/u.test(text) && !lines.has(text)) lines.set(text, { text, place });
    return text;
  };
  mapTexts(lesson.words, add, 'words');
  for (const name of scriptNames(lesson)) add(name, 'script');
  return [...lines.values()];
}

/** The keys, values and groups that a lesson's pictures can show. */
export function scriptNames({ script, runs = {}, slides, view }: Lesson): string[] {
  const names = new Set<string>();
  mapTexts(
    { script, runs, slides, view },
    (text, place) => {
      const field = place.replace(/\[\d+\]$/, '').replace(/^.*\./, '');
      if (NAME_FIELDS.includes(field)) names.add(text);
      return text;
    },
    '',
  );
  for (const run of [script, ...keysOf(runs).map((name) => runs[name])])
    for (const group of keysOf(run?.groups ?? {})) names.add(group);
  return [...names].filter((name) => HAS_WORD.test(name));
}

/** A copy of JSON data in which `change` has replaced every string. */
export function mapTexts<T>(data: T, change: (text: string, place: string) => string, place: string): T {
  if (typeof data === 'string') return change(data, place) as T;
  if (Array.isArray(data))
    return data.map((item: unknown, index) => mapTexts(item, change, `${place}[${index}]`)) as T;
  if (typeof data !== 'object' || data === null) return data;
  const copy = { ...data } as Table<unknown>;
  for (const key of keysOf(copy)) copy[key] = mapTexts(copy[key], change, `${place}.${key}`);
  return copy as T;
}
