// Chooses how the explanations of a history file print its times.

import { hasReturned, type Operation, type TimeFormat } from './history.ts';
import { DEFAULT_TIME_FORMAT, seconds } from './phrases.ts';

/** Nanoseconds. */
const DECIMALS_MAX = 9;
/** About 11 days, in milliseconds. A later time is taken for a date. */
const UPTIME_MAX = 1e9;

/**
 * A format that counts dates from the history's first one, and has enough decimals to tell apart the times within each
 * story. Null if the default does both.
 */
export function timeFormatFor(
  history: readonly Operation[],
  stories: readonly (readonly Operation[])[],
): TimeFormat | null {
  const storyTimes = stories.map(
    (story) => new Set(story.map((operation) => (hasReturned(operation) ? operation.ret : operation.call))),
  );
  const hasDates = storyTimes.some((times) => [...times].some((time) => time > UPTIME_MAX));
  // A starting value may have been added at time 0, before the first date.
  const firstDate = history.reduce(
    (first, { call }) => (call > UPTIME_MAX ? Math.min(first, call) : first),
    Infinity,
  );
  const origin = hasDates && firstDate !== Infinity ? firstDate : 0;
  const separatesTimes = (decimals: number): boolean =>
    storyTimes.every(
      (times) =>
        new Set([...times].map((time) => seconds(time, { timeFormat: { origin, decimals } }))).size ===
        times.size,
    );
  let { decimals } = DEFAULT_TIME_FORMAT;
  while (decimals < DECIMALS_MAX && !separatesTimes(decimals)) decimals++;
  return origin === 0 && decimals === DEFAULT_TIME_FORMAT.decimals ? null : { origin, decimals };
}
