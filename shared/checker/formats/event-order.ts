// Puts the calls and returns of an imported Jepsen-style history in order and gives each a time. The checker infers "a
// finished before b began" from those times alone, so they must preserve the order of the events.

import { groupBy } from '#shared/base/group-by.ts';
import { canonicalText, HistoryError } from '../history.ts';
import type { HistoryEvent } from './history-event.ts';
import { parseTimestamp, UNITS_PER_NANOSECOND, type Timestamp } from './timestamps.ts';

/** A reason to doubt the order of a file's events. `at` is the first event that shows it. */
export type TimeDoubt =
  /** Some times are missing, or they contradict the indexes. */
  | { readonly kind: 'missing' | 'against-index'; readonly at: number }
  /** The file seems to have times, but they cannot be used. `reason` says why, and what to change. */
  | { readonly kind: 'unusable'; readonly at: number; readonly reason: string };

/** What puts a history's events in order. */
export type EventOrder = 'index' | 'time' | 'file';

export type Timeline = {
  /** Every event in order, with its time in milliseconds. */
  readonly times: Map<HistoryEvent, number>;
  readonly orderedBy: EventOrder;
  /** False if the file has no usable times, so that line numbers stand in for them. */
  readonly hasDurations: boolean;
  readonly doubt: TimeDoubt | null;
};

/** `time`: null if the event has none. */
export type Timed = { readonly event: HistoryEvent; readonly time: bigint | null };

/** About 11 days. A first time further from 0 is taken for a date, and all times are shown relative to it. */
const UPTIME_MAX = 10n ** 15n * UNITS_PER_NANOSECOND;

/**
 * Orders events by `index` (if all have one), else by `time` (if usable), else as in the file. Throws HistoryError if
 * only repeated indexes give the order.
 */
export function timelineOf(events: readonly HistoryEvent[]): Timeline {
  const timed = withTimes(events);
  if (!Array.isArray(timed)) return untimedTimeline(events, timed);
  const untimed = timed.find(({ time }) => time === null);
  if (timed.every(({ time }) => time === null)) return untimedTimeline(events, null);
  const indexed = inIndexOrder(timed);
  const backwards = firstBackwards(indexed ?? timed);
  if (backwards === null) {
    const doubt: TimeDoubt | null = untimed === undefined ? null : { kind: 'missing', at: untimed.event.at };
    const times = millisecondsOf(indexed ?? timed, new Set());
    return { times, orderedBy: indexed === null ? 'file' : 'index', hasDurations: true, doubt };
  }
  if (indexed !== null) {
    const doubt: TimeDoubt = { kind: 'against-index', at: backwards.at };
    return { times: millisecondsOf(indexed, new Set()), orderedBy: 'index', hasDurations: true, doubt };
  }

  // No indexes are in use and the file is not in time order, so it has to be sorted by time.
  if (untimed !== undefined) {
    const reason = 'time is missing, and the other events are not in time order: give every event a time';
    return untimedTimeline(events, unusable(untimed.event, reason));
  }
  const sorted = timed.toSorted(byTime);
  const unpaired = isNumeric('time', timed) ? null : firstUnpaired(sorted);
  if (unpaired !== null) {
    const reason =
      'in time order, this process does not alternate between calls and returns: check its clock';
    return untimedTimeline(events, unusable(unpaired, reason));
  }
  return {
    times: millisecondsOf(sorted, sharedTimes(sorted)),
    orderedBy: 'time',
    hasDurations: true,
    doubt: null,
  };
}

function untimedTimeline(events: readonly HistoryEvent[], doubt: TimeDoubt | null): Timeline {
  const untimed = events.map((event): Timed => ({ event, time: null }));
  const indexed = inIndexOrder(untimed);
  if (indexed?.some((timed, position) => timed !== untimed[position]) === true) refuseRepeatedIndex(indexed);
  const times = millisecondsOf(indexed ?? untimed, new Set());
  return { times, orderedBy: indexed === null ? 'file' : 'index', hasDurations: false, doubt };
}

/** In the concatenated files of clients that each count from 0, sorting by index would invent an order. */
function refuseRepeatedIndex(sorted: readonly Timed[]): void {
  for (const [position, { event }] of sorted.entries()) {
    const previous = sorted[position - 1]?.event;
    if (previous !== undefined && previous.fields['index'] === event.fields['index'])
      throw new HistoryError(
        event.at,
        `has the same index as the event at ${previous.at}: number the events of all processes together, or give them times instead`,
      );
  }
}

function unusable({ at }: HistoryEvent, reason: string): TimeDoubt {
  return { kind: 'unusable', at, reason };
}

/** The events with their times, or a doubt if a time is unreadable or cannot be compared with the others. */
function withTimes(events: readonly HistoryEvent[]): Timed[] | TimeDoubt {
  let first: { readonly kind: Timestamp['kind']; readonly at: number } | null = null;
  const timed: Timed[] = [];
  for (const event of events) {
    const value = event.fields['time'] ?? null;
    if (value === null) {
      timed.push({ event, time: null });
      continue;
    }
    const timestamp = parseTimestamp(value);
    if (timestamp === null)
      return unusable(
        event,
        `time must be a number of nanoseconds or a date such as "2026-02-19T17:00:00.5Z", not ${canonicalText(value).slice(0, 60)}`,
      );
    first ??= { kind: timestamp.kind, at: event.at };
    if (timestamp.kind !== first.kind)
      return unusable(
        event,
        `time is a ${timestamp.kind}, but a ${first.kind} at ${first.at}: write all times in the same way`,
      );
    timed.push({ event, time: timestamp.units });
  }
  return timed;
}

/** Null if the indexes do not number the events. */
function inIndexOrder(events: readonly Timed[]): Timed[] | null {
  const sorted = sortedBy('index', events);
  return sorted !== null && (isNumeric('index', events) || firstUnpaired(sorted) === null) ? sorted : null;
}

/** A field of plain numbers always decides the order. One with strings does so only if its order is possible. */
function isNumeric(field: string, events: readonly Timed[]): boolean {
  return events.every(({ event }) => typeof event.fields[field] === 'number');
}

/** The first second call in flight, or return without a call. A history of returns alone has none. */
function firstUnpaired(events: readonly Timed[]): HistoryEvent | null {
  if (!events.some(({ event }) => event.type === 'invoke')) return null;
  const waiting = new Set<string>();
  for (const { event } of events) {
    const wasWaiting = waiting.delete(event.process);
    if (event.type === 'invoke' ? wasWaiting : !wasWaiting && event.type !== 'info') return event;
    if (event.type === 'invoke') waiting.add(event.process);
  }
  return null;
}

/** Sorts the events by a field. Null unless every event has a number or date in it. */
function sortedBy(field: string, events: readonly Timed[]): Timed[] | null {
  const ranked: { readonly timed: Timed; readonly rank: bigint }[] = [];
  for (const timed of events) {
    const rank = parseTimestamp(timed.event.fields[field] ?? null)?.units;
    if (rank === undefined) return null;
    ranked.push({ timed, rank });
  }
  return ranked.sort((a, b) => compare(a.rank, b.rank)).map(({ timed }) => timed);
}

/** The first event whose time is earlier than one before it. */
export function firstBackwards(events: readonly Timed[]): HistoryEvent | null {
  let latest: bigint | null = null;
  for (const { event, time } of events) {
    if (time !== null && latest !== null && time < latest) return event;
    latest = time ?? latest;
  }
  return null;
}

/** The times at which several processes have events. In an unsorted file, nothing says which of those came first. */
export function sharedTimes(events: readonly Timed[]): Set<bigint | null> {
  const groups = [...groupBy(events, ({ time }) => time)];
  const shared = groups.filter(([, group]) => new Set(group.map(({ event }) => event.process)).size > 1);
  return new Set(shared.map(([time]) => time));
}

/**
 * Converts the times to milliseconds. A call that follows a return gets a strictly later time, even if rounding or the
 * file made them equal, except at the `concurrent` times. Without any times, an event's position counts as seconds.
 */
export function millisecondsOf(
  events: readonly Timed[],
  concurrent: ReadonlySet<bigint | null>,
): Map<HistoryEvent, number> {
  const first = events.find(({ time }) => time !== null)?.time ?? null;
  const start = first !== null && (first > UPTIME_MAX || first < -UPTIME_MAX) ? first : 0n;
  const times = new Map<HistoryEvent, number>();
  let nanoseconds = -Infinity;
  let returned = -Infinity;
  let previous: bigint | null = null;
  for (const { event, time } of events) {
    const given: bigint | null = time ?? previous ?? first;
    const own = given === null ? event.at * 1e9 : Number((given - start) / UNITS_PER_NANOSECOND);
    nanoseconds = Math.max(nanoseconds, own);
    // At a time that several processes share, only the first event may advance, so all of them stay concurrent.
    const mustAdvance = concurrent.has(given) ? given !== previous : event.type === 'invoke';
    // After 52 days, one nanosecond is too small a step for a floating-point number.
    if (mustAdvance && returned === nanoseconds) nanoseconds += Math.max(1, Math.abs(nanoseconds) / 2 ** 50);
    if (event.type !== 'invoke') returned = nanoseconds;
    times.set(event, nanoseconds / 1e6);
    previous = given;
  }
  return times;
}

export function byTime(a: Timed, b: Timed): number {
  return compare(a.time ?? 0n, b.time ?? 0n);
}

function compare(a: bigint, b: bigint): number {
  return a < b ? -1 : Number(a > b);
}
