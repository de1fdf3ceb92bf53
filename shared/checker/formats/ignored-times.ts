// A file's events may carry times that were not used to order them: unreadable ones, ones under another name, or ones
// that an index overrules. If those contradict the order that was used, a verdict holds only if they lead to it too.

import { groupBy } from '#shared/base/group-by.ts';
import type { Json } from '#shared/base/json.ts';
import { keysOf } from '#shared/base/table.ts';
import { canonicalText } from '../history.ts';
import {
  byTime,
  firstBackwards,
  millisecondsOf,
  sharedTimes,
  type Timed,
  type Timeline,
} from './event-order.ts';
import type { HistoryEvent } from './history-event.ts';
import { parseTimestamp, UNITS_PER_NANOSECOND } from './timestamps.ts';

/** Each event's time in milliseconds. */
export type EventTimes = Map<HistoryEvent, number>;

/** The history as an ignored field orders it. Where the field leaves an event's time open, it has two readings. */
export type OtherOrder<Reading> = {
  readonly field: string;
  /** The first event that is out of order. */
  readonly at: number;
  /** False if the readings give only the order of events, and not the time between them. */
  readonly hasDurations: boolean;
  /** Every operation lasts as long as it may have. What is violated here is violated whatever the true times were. */
  readonly loosest: Reading;
  /** Every operation is as short as it may have been. Null if some operation cannot be placed at all. */
  readonly strictest: Reading | null;
};

/** The field in which log.ts puts a log's column of numbers. */
export const LOG_COLUMN = 'the last column';
/** Field names that suggest a time, such as `ts` or `timestamp`. These count even if only some events have them. */
const OTHER_TIME_FIELD =
  /^(?:t|ts|date|clock|when)$|(?:time(?:[-_]?(?:stamp|[nmu]?s|nanos?|millis))?|[-_](?:ts|at))$/i;
/** The fields that describe an operation. `index` has a rule of its own. */
const OPERATION_FIELDS: readonly string[] = ['type', 'process', 'f', 'key', 'value', 'out', 'error', 'index'];
/** One word, such as `n1` or a UUID, unless it is a number with its unit, such as `35ms`. */
const NAME = /^:?[\w-]+$/;
const DURATION = /^\d+[a-z]{1,3}$/i;
const NUMBERS = /\d+(?:\.\d+)?/g;

/** One order for each ignored field that contradicts the timeline. */
export function otherOrdersOf(timeline: Timeline): OtherOrder<EventTimes>[] {
  const events = [...timeline.times.keys()];
  return ignoredFields(events, timeline).flatMap((field) => orderBy(field, events, timeline) ?? []);
}

function ignoredFields(
  events: readonly HistoryEvent[],
  { orderedBy, hasDurations, doubt }: Timeline,
): string[] {
  const fields = new Set<string>();
  if (doubt !== null && doubt.kind !== 'missing') fields.add('time');
  if (orderedBy !== 'index') fields.add('index');
  if (hasDurations) return [...fields];
  // A field that only returns have is more likely the database's version than a time.
  const calls = events.filter(({ type }) => type === 'invoke');
  const timedEvents = calls.length > 0 ? calls : events.filter(({ type }) => type !== 'info');
  for (const event of timedEvents)
    for (const name of keysOf(event.fields))
      if (name === LOG_COLUMN || OTHER_TIME_FIELD.test(name)) fields.add(name);
  // No list of names is complete, so any field that all of them have could hold their times.
  for (const name of keysOf(timedEvents[0]?.fields ?? {})) {
    if (OPERATION_FIELDS.includes(name)) continue;
    if (timedEvents.every((event) => couldBeTime(event.fields[name] ?? null))) fields.add(name);
  }
  return [...fields];
}

function couldBeTime(value: Json): boolean {
  const isName = typeof value === 'string' && NAME.test(value) && !DURATION.test(value);
  return parseTimestamp(value) !== null || (!isName && readTime(value) !== null);
}

function orderBy(
  field: string,
  events: readonly HistoryEvent[],
  timeline: Timeline,
): OtherOrder<EventTimes> | null {
  const timed = comparableTimes(field, events);
  if (timed.length === 0) return null;
  const timedByProcess = groupBy(timed, ({ event }) => event.process);
  // Without an index, nothing says where a process belongs whose times are all written in another way.
  const isUnplaced = ({ process, type, fields }: HistoryEvent): boolean =>
    type !== 'info' && (fields[field] ?? null) !== null && !timedByProcess.has(process);
  const outOfOrder =
    firstBackwards(timed) ?? (timeline.orderedBy === 'file' ? events.find(isUnplaced) : undefined);
  if (outOfOrder === undefined) return null;

  const inOrder = timed.toSorted(byTime);
  const hasDurations = field === 'time' && timeline.hasDurations;
  const sorted = hasDurations ? inOrder : ranked(inOrder);
  const concurrent = timeline.orderedBy === 'index' ? new Set<bigint>() : sharedTimes(sorted);
  const processes = [...groupBy(events, ({ process }) => process).values()];
  return {
    field,
    at: outOfOrder.at,
    hasDurations,
    loosest: widened(processes, millisecondsOf(sorted, concurrent)),
    strictest: narrowed(processes, millisecondsOf(sorted, new Set())),
  };
}

/** The events whose field is written in the most common way. The time of an `info` event is never used. */
function comparableTimes(field: string, events: readonly HistoryEvent[]): Timed[] {
  const readings = events.flatMap((event) => {
    const reading = event.type === 'info' ? null : readTime(event.fields[field] ?? null);
    return reading === null ? [] : [{ event, ...reading }];
  });
  const groups = [...groupBy(readings, ({ notation }) => notation).values()];
  return groups.reduce((largest, group) => (group.length > largest.length ? group : largest), []);
}

/** Times in an unknown notation, such as `10:00:01` or `3.5ms`, are compared by their numbers from left to right. */
function readTime(value: Json): { readonly notation: string; readonly time: bigint } | null {
  if (value === null) return null;
  const timestamp = parseTimestamp(value);
  if (timestamp !== null) return { notation: timestamp.kind, time: timestamp.units };
  const text = canonicalText(value).slice(0, 80);
  const numbers = text.match(NUMBERS)?.map((digits) => parseTimestamp(digits)?.units ?? 0n);
  if (numbers === undefined) return null;
  // 256 bits hold the largest number that `parseTimestamp` returns for plain digits.
  return { notation: text.replace(NUMBERS, '0'), time: numbers.reduce((all, each) => (all << 256n) + each) };
}

/** Replaces sorted times of an unknown unit with their ranks, in seconds. */
function ranked(sorted: readonly Timed[]): Timed[] {
  let rank = 0n;
  return sorted.map(({ event, time }, position) => {
    if (time !== sorted[position - 1]?.time) rank++;
    return { event, time: rank * 10n ** 9n * UNITS_PER_NANOSECOND };
  });
}

/**
 * Gives a call without a time the previous known time of its process, and a return the next one. Where a process's clock
 * runs backwards, its operations span both times.
 */
function widened(processes: readonly HistoryEvent[][], known: EventTimes): EventTimes {
  const [first = 0, ...later] = known.values();
  const last = later.at(-1) ?? first;
  const times: EventTimes = new Map();
  for (const own of processes) {
    let latest = first - 1;
    for (const event of own) {
      latest = Math.max(latest, known.get(event) ?? latest);
      times.set(event, latest);
    }
    let earliest = last + 1;
    for (const event of own.toReversed()) {
      earliest = Math.min(earliest, known.get(event) ?? earliest);
      const bounds = [earliest, times.get(event) ?? earliest];
      times.set(event, event.type === 'invoke' ? Math.min(...bounds) : Math.max(...bounds));
    }
  }
  return times;
}

/** Gives a call without a time that of its return, and the reverse. Null if an operation has neither. */
function narrowed(processes: readonly HistoryEvent[][], known: EventTimes): EventTimes | null {
  const times = widened(processes, known);
  for (const own of processes)
    for (const [position, event] of own.entries()) {
      if (known.has(event) || event.type === 'info') continue;
      const isCall = event.type === 'invoke';
      const partner = own[isCall ? position + 1 : position - 1];
      const isPair = partner !== undefined && (partner.type === 'invoke') !== isCall;
      const time = isPair ? known.get(partner) : undefined;
      if (time === undefined) return null;
      times.set(event, time);
    }
  return times;
}
