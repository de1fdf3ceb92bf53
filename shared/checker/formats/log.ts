// Reads a history from text logs: Jepsen's history.txt, jepsen.log or console output, and the logs of Porcupine's
// tests. An event is a line such as `0 :invoke :write 1`, which gives the process, the type, the operation (f) and the
// value.

import type { Json } from '#shared/base/json.ts';
import { HistoryError } from '../history.ts';
import { EdnReader } from './edn.ts';
import type { TimeDoubt } from './event-order.ts';
import { eventOf, type Failures } from './events.ts';
import type { HistoryEvent } from './history-event.ts';
import { LOG_COLUMN } from './ignored-times.ts';
import { checkItemCount } from './limits.ts';

/**
 * The start of a line of Jepsen's history.txt: process, type and f. The value and the error, if any, follow. Fields are
 * separated by tabs, or by spaces in a copy from a terminal.
 */
const EVENT = /^\s*:?([\w-]+)\s+:(invoke|ok|fail|info)\s+(?::(\S+)|nil\b)/;
/** A line that starts like a numbered process's event is never skipped: a verdict without it could be wrong. */
const EVENT_START = /^\d+(?:\t| +:)/;
/** In jepsen.log and on the console, an event follows the name of the logger. */
const LOGGER = /\bjepsen\.(?:util|print)(?: -|:)?\s+/;
/** The beginning of the lines in the logs of Porcupine's tests. */
const PORCUPINE = /^INFO\s+jepsen\.util\s+-\s/;
/** When the logger wrote a line. */
const LOGGED_AT = /\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(?:[.,]\d+)?(?:Z|[+-]\d\d:?\d\d)?/;
/** Terminal colours, which start with the control character ESC. */
const COLOUR = /\p{Cc}\[[\d;]*m/gu;

/** A line without its logger prefix. */
type Message = { readonly text: string; readonly isLogged: boolean; readonly time: string | null };

/** True if any line of the text is an event. */
export function isLog(text: string): boolean {
  return text.split('\n').some((line) => EVENT.test(messageOf(line).text));
}

type Log = { readonly events: HistoryEvent[]; readonly failures: Failures; readonly doubt: TimeDoubt | null };

const TIME_COLUMN =
  'has a number after its value: a log has no column of times, so use EDN or JSON with a time field';

/** The events of a log, and how it reports failures. Throws HistoryError. */
export function readLog(file: string): Log {
  const messages = file.split('\n').map(messageOf);
  // If events come with a logger prefix, this is a full log, and lines that are not events are expected.
  const hasOtherOutput = messages.some(({ text, isLogged }) => isLogged && EVENT.test(text));
  const events: HistoryEvent[] = [];
  const times = new Set(
    messages.flatMap(({ text, time }) => (time !== null && EVENT.test(text) ? time : [])),
  );
  // Jepsen prints an error as it is, so it may continue on the following lines.
  let isInError = false;
  let doubt: TimeDoubt | null = null;
  for (const [index, { text, time }] of messages.entries()) {
    const at = index + 1;
    const [start = '', process, type, f] = EVENT.exec(text) ?? [];
    if (process === undefined || type === undefined) {
      if (text.trim() === '' || ((hasOtherOutput || isInError) && !EVENT_START.test(text))) continue;
      throw new HistoryError(
        at,
        'is not an event: expected tab-separated fields such as `0 :invoke :write 1`',
      );
    }
    // The nemesis injects faults. Its events are skipped, along with any lines on which they continue.
    isInError = true;
    if (process === 'nemesis') continue;
    const { value, error, column } = contentOf(text.slice(start.length), type, at);
    // A call has no error, so a number after its value is a column of times.
    if (type === 'invoke' && column !== null) doubt ??= { kind: 'unusable', at, reason: TIME_COLUMN };
    isInError = error !== null;
    // Line order serves as the index. If all lines have the same time, that time is of no use.
    const timing = times.size > 1 ? { index: at, time } : {};
    const columns = doubt === null ? {} : { [LOG_COLUMN]: column };
    const event = eventOf(
      {
        type,
        f,
        process: /^\d+$/.test(process) ? Number(process) : process,
        value,
        error,
        ...timing,
        ...columns,
      },
      at,
    );
    if (event !== null) checkItemCount(events.push(event));
  }
  return { events, failures: PORCUPINE.test(file) ? 'by type' : 'by error', doubt };
}

function messageOf(line: string): Message {
  const text = line.replace(COLOUR, '');
  const logger = EVENT.test(text) ? null : LOGGER.exec(text);
  if (logger === null) return { text, isLogged: false, time: null };
  const time = LOGGED_AT.exec(text.slice(0, logger.index))?.[0] ?? null;
  return { text: text.slice(logger.index + logger[0].length), isLogged: true, time };
}

/** `column`: the last field after the value, if it begins with a digit. */
type Content = { readonly value: Json; readonly error: Json; readonly column: string | null };

/** The value and the error of an event. In a `fail` or `info` with no error, a keyword value is also the error. */
function contentOf(rest: string, type: string, at: number): Content {
  const [value, error] = rest.startsWith('\t') ? splitAtTab(rest.slice(1)) : splitAtSpace(rest.trim(), type);
  const column = /(?:^|\t)(\d[^\t]*)$/.exec(error)?.[1] ?? null;
  const isFailure = type === 'fail' || type === 'info';
  const reason = isFailure && error === '' && value.startsWith(':') ? value : error;
  return { value: valueIn(value, at), error: reasonIn(reason), column };
}

function splitAtTab(text: string): [value: string, error: string] {
  const tab = text.indexOf('\t');
  return tab < 0 ? [text.trim(), ''] : [text.slice(0, tab).trim(), text.slice(tab).trim()];
}

/** Without tabs, further words are the error in a `fail` or `info`, or in an `ok` if they look like Jepsen's errors. */
function splitAtSpace(text: string, type: string): [value: string, error: string] {
  const first = firstValue(text);
  if (first instanceof HistoryError) return [text, ''];
  const isError = type === 'ok' ? /^[:[{]/.test(first.rest) : type !== 'invoke';
  return isError ? [text.slice(0, text.length - first.rest.length).trim(), first.rest] : [text, ''];
}

/** One EDN value, or else a string that was printed without quotes. Throws for a malformed string or collection. */
function valueIn(text: string, at: number): Json {
  if (text === '') return null;
  const first = firstValue(text);
  if (!(first instanceof HistoryError)) return first.rest === '' ? first.value : text;
  if (/^(?:["([{]|#\{)/.test(text)) throw new HistoryError(at, first.reason);
  return text;
}

function firstValue(text: string): { readonly value: Json; readonly rest: string } | HistoryError {
  try {
    const reader = new EdnReader(text);
    return { value: reader.value(), rest: reader.rest() };
  } catch (error) {
    if (error instanceof HistoryError) return error;
    throw error;
  }
}

/** An error's leading name or code, as in `[:precondition-failed expected 1]`, or else all of it. Null if empty. */
function reasonIn(text: string): Json {
  if (text === '') return null;
  const name = /^\[?(:[\w-]+)/.exec(text)?.[1];
  if (name !== undefined) return name;
  const code = /^\[(\d+)\b/.exec(text)?.[1];
  if (code !== undefined) return Number(code);
  const first = firstValue(text);
  return first instanceof HistoryError || first.rest !== '' ? text : first.value;
}
