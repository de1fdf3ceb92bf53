// Converts Jepsen-style events into our history lines. Jepsen records an operation as two events of one process: an
// `invoke`, then `ok`, `fail` (it had no effect) or `info` (its outcome is unknown). `f` names the operation. `linesOf`
// orders the events, pairs them, infers the file's conventions (`View`), and builds one line per pair.

import type { Json } from '#shared/base/json.ts';
import { HistoryError, canonicalText, type HistoryLine, type Label } from '../history.ts';
import { hasSameSteps, isTransaction } from '../models/transactions.ts';
import type { NumberedLine } from '../prepare.ts';
import { timelineOf, type EventOrder, type TimeDoubt } from './event-order.ts';
import type { Fields, HistoryEvent } from './history-event.ts';
import { otherOrdersOf, type EventTimes, type OtherOrder } from './ignored-times.ts';

/** How a file reports a compare-and-set that found another value. */
export type Failures =
  /** With an `error` that says so. Any other failed operation had no effect. */
  | 'by error'
  /** With the type `fail` alone, as in the logs of Porcupine's tests. */
  | 'by type';

const TYPES = ['invoke', 'ok', 'fail', 'info'] as const;

/** Null for an event of the nemesis, which injects faults. Throws HistoryError. */
export function eventOf(fields: Fields, at: number): HistoryEvent | null {
  const { type, process, value = null } = fields;
  const knownType = TYPES.find((each) => each === word(type));
  if (knownType === undefined)
    throw new HistoryError(at, `type must be invoke, ok, fail or info, not ${JSON.stringify(type ?? null)}`);
  if (process === undefined || process === null) throw new HistoryError(at, 'process is missing');
  if (word(process) === 'nemesis') return null;
  // Elle's histories may leave out f, since all their operations are transactions.
  const couldBeTxn = value === null ? knownType !== 'invoke' : isTransaction(valueOf('txn', value));
  const f = fields['f'] ?? (couldBeTxn ? 'txn' : null);
  if (typeof f !== 'string') throw new HistoryError(at, 'f is missing: read, write, cas …');
  return { at, type: knownType, process: canonicalText(process), f: word(f), fields };
}

export type EventLines = {
  readonly lines: readonly NumberedLine[];
  readonly orderedBy: EventOrder;
  /** False if the file has no usable times, so that line numbers stand in for them. */
  readonly hasDurations: boolean;
  /** A warning if the file's times are incomplete or unusable, or contradict its indexes. */
  readonly doubt: TimeDoubt | null;
  /** The same operations with the times of each ignored field that contradicts `lines`, built on demand. */
  readonly otherOrders: readonly OtherOrder<() => readonly NumberedLine[]>[];
};

/** Pairs each call with its return. An operation has the line number of its call. Throws HistoryError. */
export function linesOf(events: readonly HistoryEvent[], failures: Failures): EventLines {
  const timeline = timelineOf(events);
  const { times, hasDurations } = timeline;
  // A file whose times never run backwards is in the order of both.
  const orderedBy = timeline.orderedBy === 'file' && hasDurations ? 'time' : timeline.orderedBy;
  const ordered = [...times.keys()];
  const linesAt = (other: EventTimes) => () => pairedLines(ordered, other, failures);
  const otherOrders = otherOrdersOf(timeline).map(({ loosest, strictest, ...order }) => ({
    ...order,
    loosest: linesAt(loosest),
    strictest: strictest === null ? null : linesAt(strictest),
  }));
  const doubt = timeline.doubt ?? otherFieldDoubt(otherOrders);
  return { lines: pairedLines(ordered, times, failures), orderedBy, hasDurations, doubt, otherOrders };
}

function otherFieldDoubt([order]: readonly OtherOrder<unknown>[]): TimeDoubt | null {
  if (order === undefined) return null;
  return { kind: 'unusable', at: order.at, reason: `the events are not in the order of ${order.field}` };
}

function pairedLines(
  ordered: readonly HistoryEvent[],
  times: EventTimes,
  failures: Failures,
): NumberedLine[] {
  const hasCalls = ordered.some(({ type, f }) => type === 'invoke' || f !== 'txn');
  // `opening` marks the initial writes that our own export adds for Knossos (to-edn.ts), which are dropped again.
  const pairs = (hasCalls ? pair(ordered) : withEarliestCalls(ordered, times)).filter(
    ({ call }) => call.fields['opening'] !== true,
  );
  const calls = pairs.map(({ call }) => call);
  const view: View = {
    isKeyed: isKeyed(calls),
    isPorcupine: isPorcupine(calls),
    isRegisters: calls.every(({ f }) => REGISTER_OPS.includes(f)),
    failures,
  };
  const lines = countersNamed(pairs.map((each) => ({ at: each.call.at, line: lineOf(each, times, view) })));
  for (const [index, { line }] of lines.entries()) checkReturn(pairs[index] as Pair, line, view);
  return lines;
}

type Pair = { readonly call: HistoryEvent; readonly end: HistoryEvent | null };
/** The conventions that a file follows. All but `failures` are inferred from its calls. */
type View = {
  /** Values are `[key value]` pairs. */
  readonly isKeyed: boolean;
  readonly isPorcupine: boolean;
  /** Every operation is one of `REGISTER_OPS`. */
  readonly isRegisters: boolean;
  readonly failures: Failures;
};

const REGISTER_OPS: readonly string[] = ['read', 'get', 'write', 'put', 'delete', 'cas'];
/** Operations whose return may repeat the value of the call. */
const ECHOED_OPS: readonly string[] = ['write', 'put', 'cas', 'append', 'add', 'remove'];

function pair(events: readonly HistoryEvent[]): Pair[] {
  const open = new Map<string, HistoryEvent>();
  const ends = new Map<HistoryEvent, HistoryEvent>();
  for (const event of events) {
    const { at, type, process } = event;
    const call = open.get(process);
    if (type === 'invoke') {
      if (call !== undefined) {
        throw new HistoryError(
          at,
          `process ${process} invokes again before its call at ${call.at} has returned`,
        );
      }
      open.set(process, event);
      continue;
    }
    open.delete(process);
    if (call !== undefined) ends.set(call, event);
    // An info event without a call is only a log message.
    else if (type !== 'info')
      throw new HistoryError(at, `process ${process} returns without a matching call`);
  }
  return events.flatMap((call) => (call.type === 'invoke' ? [{ call, end: ends.get(call) ?? null }] : []));
}

/** Elle allows returns without calls. Adds a call for each to `times`, as early as its process allows. */
function withEarliestCalls(ends: readonly HistoryEvent[], times: Map<HistoryEvent, number>): Pair[] {
  const returned = new Map<string, number>();
  const start = ends.reduce((time, end) => Math.min(time, times.get(end) ?? 0), 0);
  return ends.map((end) => {
    const call: HistoryEvent = { ...end, type: 'invoke' };
    const previous = returned.get(end.process);
    const time = times.get(end) ?? 0;
    times.set(call, previous === undefined ? start : Math.min(time, previous + NANOSECOND));
    returned.set(end.process, time);
    return { call, end };
  });
}

/** In milliseconds. */
const NANOSECOND = 1e-6;

/** True if non-txn values are all `[key value]` (jepsen.independent) and a call `provesKeys`. Throws HistoryError. */
function isKeyed(calls: readonly HistoryEvent[]): boolean {
  const isTuple = ({ f, fields: { value } }: HistoryEvent) =>
    isPair(value) && (f !== 'cas' || isPair(value[1]));
  const others = calls.filter(({ f }) => f !== 'txn');
  const keyless = others.find((call) => !isTuple(call));
  // A written pair may be a plain value, except in our own exports, which have `client`.
  const provesKeys = ({ f, fields }: HistoryEvent) =>
    f === 'read' || f === 'cas' || fields['client'] !== undefined;
  if (keyless === undefined) return others.some(provesKeys);
  const keyed = others.find(
    ({ f, fields: { value } }) => f === 'read' && isPair(value) && value[0] !== null && value[1] === null,
  );
  if (keyed === undefined) return false;
  const { f, fields } = keyless;
  if (f === 'cas' && Array.isArray(fields['value']) && fields['value'].length === 3)
    throw new HistoryError(keyless.at, 'the value of a cas must be [from to], or [key [from to]] with a key');
  throw new HistoryError(
    keyless.at,
    `the value must be [key value], as in the read at ${keyed.at}; put a value of several words in quotes`,
  );
}

function isPair(value: Json | undefined): value is readonly [Json, Json] {
  return Array.isArray(value) && value.length === 2;
}

/** True for the form of Porcupine's key-value tests, where a key that is absent holds an empty text. */
function isPorcupine(calls: readonly HistoryEvent[]): boolean {
  return calls.every(({ f, fields }) => fields['key'] !== undefined && ['get', 'put', 'append'].includes(f));
}

function lineOf({ call, end }: Pair, times: ReadonlyMap<HistoryEvent, number>, view: View): HistoryLine {
  const { f, fields } = call;
  const asked = contentOf(f, fields, view);
  const op = NAMES.get(f) ?? f;
  const status = end?.type === 'ok' || end?.type === 'fail' ? end.type : 'info';
  const ret = end === null || status === 'info' ? null : (times.get(end) ?? null);
  const own = end?.fields ?? {};
  const { order, version } = own;
  // A client may choose what to write only after the call was recorded.
  const chosen = status === 'ok' && op === 'write' ? contentOf(f, own, view).value : null;
  const base = {
    client: labelOf(fields['client'] === undefined ? fields['process'] : fields['client']),
    op,
    key: asked.key,
    value: op === 'read' || op === 'get' ? null : valueOf(op, asked.value ?? chosen),
    call: times.get(call) ?? 0,
    ret,
    ...(typeof order === 'number' ? { order } : {}),
    ...(typeof version === 'string' ? { version } : {}),
    ...(own['siblings'] === true ? { siblings: true as const } : {}),
    ...(fields['judged'] === false ? { judged: false as const } : {}),
  };
  if (status === 'ok') {
    const out = answerOf(op, own, view);
    const isNil = view.isRegisters && op === 'read' && out === null && fields['client'] === undefined;
    return { ...base, out, status, ...(isNil ? { inferredFrom: 'nil' } : {}) };
  }
  // Some failures reveal the state, so they become successful observations: an absent key, or a different value.
  const error = status === 'fail' ? errorOf(own['error']) : 'other';
  if (error === 'key-does-not-exist' && view.isRegisters && op !== 'write' && op !== 'put')
    return { ...base, op: 'read', value: null, out: null, status: 'ok', inferredFrom: error };
  if (op === 'cas' && error === 'precondition-failed')
    return { ...base, out: false, status: 'ok', inferredFrom: error };
  if (op === 'cas' && error === null && view.failures === 'by type')
    return { ...base, out: false, status: 'ok' };
  return { ...base, out: null, status };
}

/** Throws HistoryError if a return does not match its call, because checking either version would be a guess. */
function checkReturn({ call, end }: Pair, line: HistoryLine, view: View): void {
  if (end === null || end.type === 'info') return;
  const mismatch = (what: string) =>
    new HistoryError(end.at, `the response has ${what} from its call at ${call.at}`);
  if ((NAMES.get(end.f) ?? end.f) !== (NAMES.get(call.f) ?? call.f)) throw mismatch('a different f');
  const { key, value } = contentOf(end.f, end.fields, view);
  if (key !== null && key !== line.key) throw mismatch('a different key');
  if (end.type === 'fail') return;
  const { value: whole } = end.fields;
  if (view.isKeyed && end.f !== 'txn' && Array.isArray(whole) && !isPair(whole))
    throw new HistoryError(end.at, 'the value must be [key value]; put a value of several words in quotes');
  checkResult(end, value, line);
  // `prepare` refuses a malformed transaction.
  const isWellFormed =
    line.op === 'txn' && isTransaction(line.value) && (line.out === null || isTransaction(line.out));
  if (isWellFormed && !hasSameSteps(line.value, line.out)) throw mismatch('different steps');
  // A value of another type is an acknowledgement, such as `true`.
  const isEcho = ECHOED_OPS.includes(line.op) && value !== null && typeof value === typeof line.value;
  if (isEcho && canonicalText(value) !== canonicalText(line.value)) throw mismatch('a different value');
}

/** Names under which other harnesses record a result. */
const RESULT_FIELDS: readonly string[] = ['result', 'output', 'response', 'return', 'returned'];
const COUNTING_OPS: readonly string[] = ['incr', 'inc', 'increment', 'decr', 'decrement', 'take'];

/** Throws HistoryError if a successful return has a result that `line` leaves out. `value` is the return's own. */
function checkResult({ at, f, fields }: HistoryEvent, value: Json, line: HistoryLine): void {
  if (line.op === 'read' || line.op === 'get') {
    if (value !== null && canonicalText(value) !== canonicalText(line.out))
      throw new HistoryError(at, `value and out differ: put the result of ${f} in value, and remove out`);
    const field =
      line.out === null ? RESULT_FIELDS.find((name) => (fields[name] ?? null) !== null) : undefined;
    if (field !== undefined)
      throw new HistoryError(at, `${f} has no value: if ${field} is its result, rename it to value`);
  } else if (line.out === null) {
    if (value === false && line.value !== false && line.op !== 'cas')
      throw new HistoryError(at, `${f} is ok, but returns false: use the type fail if it had no effect`);
    // Jepsen's counters repeat the amount, so only another number can be a result.
    const isNewCount = COUNTING_OPS.includes(f) && typeof value === 'number' && value !== (line.value ?? 1);
    if (isNewCount)
      throw new HistoryError(at, `${f} returns another value than its amount: put the new count in out`);
  }
}

/** Operations that we know by another name. Maelstrom's `broadcast` adds a message to a set. */
const NAMES: ReadonlyMap<string, string> = new Map([['broadcast', 'add']]);

function answerOf(op: string, fields: Fields, view: View): Json {
  if (fields['out'] !== undefined) return fields['out'];
  if (op === 'cas') return contentOf(op, fields, view).value !== false;
  const isAnswered = op === 'read' || op === 'get' || op === 'txn';
  return isAnswered ? valueOf(op, contentOf(op, fields, view).value) : null;
}

/** The errors of Maelstrom's protocol that say something about the key, by their code or name; null for no error. */
function errorOf(error: Json | undefined): 'key-does-not-exist' | 'precondition-failed' | 'other' | null {
  const [first] = Array.isArray(error) ? (error as readonly Json[]) : [error];
  if (first === undefined || first === null) return null;
  const { code, name = null, type = null } = typeof first === 'object' ? (first as Fields) : { code: first };
  const is = (number: number, text: string) => code === number || [code, name, type].map(word).includes(text);
  if (is(20, 'key-does-not-exist')) return 'key-does-not-exist';
  return is(22, 'precondition-failed') ? 'precondition-failed' : 'other';
}

function contentOf(f: string, fields: Fields, { isKeyed, isPorcupine }: View): { key: Label; value: Json } {
  const { key, value = null } = fields;
  if (isKeyed && f !== 'txn' && Array.isArray(value))
    return { key: labelOf(value[0] as Json), value: (value[1] ?? null) as Json };
  return { key: labelOf(key), value: isPorcupine && value === '' ? null : value };
}

/** Strips the colon from the names of a transaction's steps. */
function valueOf(op: string, value: Json): Json {
  if (op !== 'txn' || !Array.isArray(value)) return value;
  return value.map((each: Json) =>
    Array.isArray(each) && typeof each[0] === 'string' ? [word(each[0]), ...(each.slice(1) as Json[])] : each,
  );
}

function labelOf(value: Json | undefined): Label {
  if (value === undefined || value === null) return null;
  return typeof value === 'string' || typeof value === 'number' ? value : canonicalText(value);
}

/** Strips the colon from an EDN keyword. Empty for anything but a string. */
function word(value: Json | undefined): string {
  if (typeof value !== 'string') return '';
  return value.startsWith(':') ? value.slice(1) : value;
}

/** An `add` is an increment if any `read` of its key returns a number. Otherwise it adds to a set. */
function countersNamed(lines: readonly NumberedLine[]): NumberedLine[] {
  const counters = new Set(
    lines.flatMap(({ line }) =>
      line.op === 'read' && typeof line.out === 'number' ? [canonicalText(line.key)] : [],
    ),
  );
  return lines.map(({ at, line }) => {
    const isCount = line.op === 'add' && counters.has(canonicalText(line.key));
    return { at, line: isCount ? { ...line, op: 'increment' } : line };
  });
}
