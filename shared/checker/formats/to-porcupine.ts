import { canonical, type Json } from '../../base/json.ts';
import { textOf, type HistoryLine, type Label } from '../history.ts';
import { eventsOf } from './processes.ts';

/** A history for Porcupine, and the keys that it has no model for. */
export type ForPorcupine = { readonly text: string; readonly left: readonly Label[] };

/**
 * The history as the key-value tests of Porcupine read it (porcupine_test.go): calls and returns without times. Their store
 * has `get`, `put` and `append` of texts, and an absent key holds an empty one; they pass over a line whose value is no text
 * in quotes, and know no operation that failed. So every value is a text here, two values are two texts, and what did not
 * take place is left out, with keys that are asked for anything else.
 */
export function toPorcupine(lines: readonly HistoryLine[]): ForPorcupine {
  const byKey = new Map<string, HistoryLine[]>();
  for (const line of lines) {
    const part = byKey.get(textOf(line.key));
    if (part === undefined) byKey.set(textOf(line.key), [line]);
    else part.push(line);
  }
  const parts = [...byKey.values()];
  const isKnown = (part: readonly HistoryLine[]) =>
    part.every(({ op, judged }) => OPERATIONS.has(op) && judged !== false);
  const told = parts.filter(isKnown).flatMap((part) => {
    const describe = tellerFor(part);
    // A read without an answer would be taken for one that found nothing.
    const happened = part.filter(({ op, status }) => status === 'ok' || (status === 'info' && op !== 'read'));
    return happened.map((line) => ({
      ...line,
      value: describe(line.value, line),
      out: describe(line.out, line),
    }));
  });
  const text = eventsOf(told).map(({ line, type, process }) => {
    const f = OPERATIONS.get(line.op) ?? line.op;
    const value = f !== 'get' ? line.value : type === 'invoke' ? null : line.out;
    const key = JSON.stringify(line.key === null ? '' : String(line.key));
    const shown = value === null ? 'nil' : JSON.stringify(value);
    return `{:process ${process}, :type :${type}, :f :${f}, :key ${key}, :value ${shown}}\n`;
  });
  const left = parts.filter((part) => !isKnown(part)).map(([line]) => line?.key ?? null);
  return { text: text.join(''), left };
}

const OPERATIONS: ReadonlyMap<string, string> = new Map([
  ['read', 'get'],
  ['write', 'put'],
  ['delete', 'put'],
  ['append', 'append'],
]);

/** How the values of one key are told. */
function tellerFor(part: readonly HistoryLine[]): (value: Json, line: HistoryLine) => string {
  if (!part.some(({ op }) => op === 'append')) return textFor;
  const isText = (value: Json) => value === null || typeof value === 'string';
  const isGrownText = part.every(({ value, out }) => isText(value) && isText(out));
  return isGrownText ? (value) => (value as string | null) ?? '' : grownText;
}

/** A text as it is, unless it is empty or what another value looks like. */
function textFor(value: Json): string {
  if (value === null) return '';
  return typeof value === 'string' && value !== '' && !isJson(value) ? value : canonical(value);
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

/** A list as the text that grows when its items are appended: each with a space after it. */
function grownText(value: Json, { op }: HistoryLine): string {
  if (value === null) return '';
  if (op === 'append') return `${canonical(value)} `;
  return Array.isArray(value) ? value.map((item) => `${canonical(item)} `).join('') : canonical(value);
}
