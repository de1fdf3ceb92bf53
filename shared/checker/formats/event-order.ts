// Puts the calls and returns of an imported Jepsen-style history in order and gives each a time. The checker infers "a
// finished before b began" from those times alone, so they must preserve the order of the events.

import { keysOf } from '../../base/table.ts';
import { groupBy, HistoryError, canonicalText } from '../history.ts';
import type { HistoryEvent } from './history-event.ts';
import { parseTimestamp, UNITS_PER_NANOSECOND, type Timestamp } from './timestamps.ts';

/** Which field decides the order of events that have both an `index` and a `time`. */
export type OrderBy = 'index' | 'time';

/** A warning about the times: some are missing, or they contradict the indexes. `at` is the first such event. */
export type TimeDoubt = { readonly kind: 'missing' | 'against-index'; readonly at: number };

export type Timeline = {
  /** Every event in order, with its time in milliseconds. */
  readonly times: Map<HistoryEvent, number>;
  readonly doubt: TimeDoubt | null;
};

/** `time`: null if the event has none. */
type Timed = { readonly event: HistoryEvent; readonly time: bigint | null };

/** Field names that suggest a time, such as `ts` or `timestamp`. */
const OTHER_TIME_FIELD = /^(?:t|ts|date|clock)$|time(?:[-_]?(?:stamp|[nmu]?s|nanos?|millis))?$/i;
/** About 11 days. A first time further from 0 is taken for a date, and all times are shown relative to it. */
const UPTIME_MAX = 10n ** 15n * UNITS_PER_NANOSECOND;

/** Orders events by `index` (if chosen and all have one), else by `time`, else as in the file. Throws HistoryError. */
export function timelineOf(events: readonly HistoryEvent[], orderBy: OrderBy): Timeline {
  const timed = withTimes(events);
  const untimed = timed.find(({ time }) => time === null);
  const isUntimed = timed.every(({ time }) => time === null);
  const indexed = orderBy === 'index' ? sortedBy('index', timed) : null;
  const backwards = firstBackwards(indexed ?? timed);
  if (indexed === null && isUntimed) refuseOtherTimeField(timed);

  // No indexes are in use and the file is not in time order, so it has to be sorted by time.
  if (indexed === null && backwards !== null) {
    if (untimed !== undefined)
      throw new HistoryError(
        untimed.event.at,
        'time is missing, and the other events are not in time order: give every event a time',
      );
    const sorted = timed.toSorted((a, b) => compare(a.time ?? 0n, b.time ?? 0n));
    return { times: millisecondsOf(sorted, sharedTimes(sorted)), doubt: null };
  }
  const times = millisecondsOf(indexed ?? timed, new Set());
  if (backwards !== null) return { times, doubt: { kind: 'against-index', at: backwards.at } };
  return {
    times,
    doubt: untimed === undefined || isUntimed ? null : { kind: 'missing', at: untimed.event.at },
  };
}

function withTimes(events: readonly HistoryEvent[]): Timed[] {
  let first: { readonly kind: Timestamp['kind']; readonly at: number } | null = null;
  return events.map((event) => {
    const { at, fields } = event;
    const value = fields['time'] ?? null;
    if (value === null) return { event, time: null };
    const timestamp = parseTimestamp(value);
    if (timestamp === null)
      throw new HistoryError(
        at,
        `time must be a number of nanoseconds or a date such as "2026-02-19T17:00:00.5Z", not ${canonicalText(value).slice(0, 60)}`,
      );
    first ??= { kind: timestamp.kind, at };
    if (timestamp.kind !== first.kind)
      throw new HistoryError(
        at,
        `time is a ${timestamp.kind}, but a ${first.kind} at ${first.at}: write all times in the same way`,
      );
    return { event, time: timestamp.units };
  });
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

/** Throws if a field such as `timestamp` contradicts the file's order. Its unit is unknown, so it cannot be used. */
function refuseOtherTimeField(events: readonly Timed[]): void {
  for (const field of keysOf(events[0]?.event.fields ?? {}).filter((name) => OTHER_TIME_FIELD.test(name))) {
    const moved = sortedBy(field, events)?.find((timed, position) => timed !== events[position]);
    if (moved !== undefined)
      throw new HistoryError(
        moved.event.at,
        `the events are not in the order of ${field}: rename that field to time, or remove it`,
      );
  }
}

function firstBackwards(events: readonly Timed[]): HistoryEvent | null {
  let latest: bigint | null = null;
  for (const { event, time } of events) {
    if (time !== null && latest !== null && time < latest) return event;
    latest = time ?? latest;
  }
  return null;
}

/** The times at which several processes have events. In an unsorted file, nothing says which of those came first. */
function sharedTimes(events: readonly Timed[]): Set<bigint | null> {
  const groups = [...groupBy(events, ({ time }) => time)];
  const shared = groups.filter(([, group]) => new Set(group.map(({ event }) => event.process)).size > 1);
  return new Set(shared.map(([time]) => time));
}

/**
 * Converts the times to milliseconds. A call that follows a return gets a strictly later time, even if rounding or the
 * file made them equal, except at the `concurrent` times. Without any times, an event's position counts as seconds.
 */
function millisecondsOf(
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

function compare(a: bigint, b: bigint): number {
  return a < b ? -1 : Number(a > b);
}
