import type { Json } from '#shared/base/json.ts';
import { EdnReader } from './formats/edn.ts';
import { eventOf, linesOf, type EventLines } from './formats/events.ts';
import type { Fields, HistoryEvent } from './formats/history-event.ts';
import { readJson } from './formats/json-items.ts';
import { isLog, readLog } from './formats/log.ts';
import { parseNativeLines } from './formats/own-line.ts';
import { HistoryError, type Unit } from './history.ts';

export type ReadHistory = EventLines & {
  /** What each operation's `at` counts. */
  readonly unit: Unit;
};

/** Our own format requires times, and has no other order. */
const NATIVE_TIMES = { orderedBy: 'time', hasDurations: true, doubt: null, otherOrders: [] } as const;

/**
 * Reads a history in any format of docs/reference/formats.md, which it detects from the content: our own, or the events
 * of Jepsen, Knossos, Elle, Maelstrom and Porcupine as JSON, EDN or a log. Throws HistoryError with the faulty line, or
 * with what kind of file this is instead.
 */
export function readHistory(file: string): ReadHistory {
  const text = file.includes('\r') ? file.replace(/\r\n?/g, '\n') : file;
  if (text.trim() === '') return { lines: [], unit: 'line', ...NATIVE_TIMES };
  // JSON starts with an object, or a list of objects, whose first key is quoted. EDN maps start with a keyword.
  if (/^\s*(\{\s*["}]|\[\s*([{\]]\s*["}]|$))/.test(text)) return readItems(readJson(text));
  // A string in an EDN map may quote a log.
  if (!/^[\s[(]*(?:#[\w.]+\s*)?\{/.test(text) && isLog(text)) {
    const log = readLog(text);
    const read = linesOf(log.events, log.failures);
    // A log's only indexes are its line numbers.
    const orderedBy = read.orderedBy === 'index' ? 'file' : read.orderedBy;
    return { ...read, orderedBy, unit: 'line', doubt: log.doubt ?? read.doubt };
  }
  const rows = text.split('\n');
  const firstObject = rows.findIndex((line) => /^\[?\{\s*[":]/.test(line));
  // A `#` begins EDN only as a tag, a set or a discard mark, and a `;` only if no JSON follows the comment.
  const isCommentedJson = /^\s*;/.test(text) && /^\[?\{\s*"[^"]*"\s*:[^a-z]/.test(rows[firstObject] ?? '');
  if (/^\s*(?:[;[({]|#[_{]|#[\w./:-]+[ \t]*[{[(])/.test(text) && !isCommentedJson)
    return readItems(new EdnReader(text).values());
  if (firstObject > 0)
    throw new HistoryError(1, `is not JSON or EDN: remove the text before line ${firstObject + 1}`);
  throw new HistoryError(null, otherFile(text));
}

type Item = { readonly line: number; readonly value: Json | Fields };

function readItems(items: readonly Item[]): ReadHistory {
  // Errors cite line numbers, unless several items share a line, in which case they count items.
  const isByLine = items.every(({ line }, index) => index === 0 || line > (items[index - 1]?.line ?? 0));
  const unit = isByLine ? 'line' : 'item';
  const placed = items.map(({ line, value }, index) => ({ at: isByLine ? line : index + 1, value }));
  return { ...withPositionUnit(unit, () => linesOfItems(placed)), unit };
}

/** Runs `work`, and rewords a HistoryError to count in the file's unit. */
export function withPositionUnit<T>(unit: Unit, work: () => T): T {
  try {
    return work();
  } catch (error) {
    throw error instanceof HistoryError ? new HistoryError(error.at, error.reason, unit) : error;
  }
}

function linesOfItems(items: readonly { readonly at: number; readonly value: Json | Fields }[]): EventLines {
  const all = items.map(({ at, value }) => {
    if (typeof value === 'object' && value !== null && !Array.isArray(value))
      return { at, fields: value as Fields };
    throw new HistoryError(at, 'is not an operation: expected a map with type, process, f and value');
  });
  const [first] = all;
  const help = first === undefined ? null : otherThanHistory(first.fields);
  if (help !== null) throw new HistoryError(null, help);
  // Our own lines name the operation `op`; events have a `type`, and most have an `f`.
  const { op, type, f } = first?.fields ?? {};
  const isOwn = op !== undefined || (type === undefined && f === undefined);
  if (isOwn) return { lines: parseNativeLines(all), ...NATIVE_TIMES };
  const events = all.flatMap(({ at, fields }): HistoryEvent[] => {
    const event = eventOf(fields, at);
    return event === null ? [] : [event];
  });
  return linesOf(events, 'by error');
}

/** Advice for a file that is often mistaken for a history. */
function otherThanHistory(fields: Fields): string | null {
  const has = (...names: string[]) => names.every((name) => fields[name] !== undefined);
  if (has('chain', 'line')) return 'is a recording: export its history with `replay --history FILE`';
  if (has('steps')) return 'is a script: export the history of its run with `simulate --history FILE`';
  if (has('operations', 'hash')) return 'is the outcome of a run: export its history with `--history FILE`';
  return has('valid?') ? 'is a Jepsen result: use history.edn from the same folder' : null;
}

function otherFile(text: string): string {
  const [first = '', second = ''] = text.trimStart().split('\n', 2);
  if (/^\S+ \{".*\}\s*$/.test(first) && second !== '') {
    return 'is a ShiViz log, which has messages but no results: export the history without `--format shiviz`';
  }
  if (/^["\w ]+[,;\t]["\w ,;\t]*$/.test(first)) {
    return 'is a table: a history has one JSON object per line, such as {"client":1,"op":"write","key":"x","value":1,"call":10,"ret":20}';
  }
  if (first.startsWith('JEPSEN')) return 'is a Jepsen test store: use history.edn from the same folder';
  return 'is not in a supported history format: use JSON objects, Jepsen EDN, or a Jepsen or Porcupine log';
}
