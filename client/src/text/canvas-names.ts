import { authorOf, KEY_IN_TEXT, parseKey, positionOf } from '#shared/boards/canvas/picture.ts';
import type { OperationRecord } from '#shared/sim/operation.ts';
import { t } from './operations/messages.ts';

/** Replaces the canvas's keys and values in a sentence by what the class called them. */
export type CanvasNamer = (text: string) => string;

const AS_IT_IS: CanvasNamer = (text) => text;

/** A cell by its row and column; any other key as it is. */
export function keyName(key: string): string {
  const parsed = parseKey(key);
  if (parsed === null) return key;
  const { row, column } = positionOf(parsed.cell, parsed.size);
  return t('cell', { row: row + 1, column: column + 1 });
}

/** To the engine, a stroke is a request to reserve a key. The sentences that say so are in English. */
const RESERVE_CELL = new RegExp(`Reserve (?=${KEY_IN_TEXT.source})`, 'g');

export function nameCells(text: string): string {
  return text.replace(RESERVE_CELL, 'Paint ').replace(KEY_IN_TEXT, keyName);
}

/**
 * For sentences that the checker and the engine write, which know only keys and values. A painter is called by their
 * node, because recordings have no names. `reader`: the painter who is called “you”.
 */
export function canvasNamer(operations: readonly OperationRecord[], reader: string | null): CanvasNamer {
  const names = new Map<string, string>();
  for (const { kind, key, value, node } of operations) {
    if (kind !== 'reserve' || names.has(String(value)) || parseKey(key) === null) continue;
    const { painter } = authorOf(value);
    const who = painter === reader ? 'you' : painter === node ? 'bot' : 'student';
    names.set(String(value), t(`painter.${who}`, { node }));
  }
  if (names.size === 0) return AS_IT_IS;
  const groups = new Set([...names.keys()].map((value) => authorOf(value).group.replace(/\W/g, '\\$&')));
  const values = new RegExp(`(?:${[...groups].join('|')}) [\\w-]+`, 'g');
  return (text) => nameCells(text.replace(values, (value) => names.get(value) ?? value));
}

/** Plain data, such as an operation or a scene, with names in all its texts. */
export function withNames<T extends object>(data: T, name: CanvasNamer): T {
  if (name === AS_IT_IS) return data;
  const named = (_key: string, value: unknown): unknown => (typeof value === 'string' ? name(value) : value);
  return JSON.parse(JSON.stringify(data), named) as T;
}
