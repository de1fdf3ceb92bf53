import type { Timeline } from '#shared/scene/timeline/model.ts';
import type { Moments } from '../moments.ts';
import { spread, type Room } from '../spacing.ts';
import { precedenceOf, stepOf } from './single-copy.ts';

/** The least distance between two moments, so that their order can be seen. In em. */
const STEP = { ordered: 0.3, toScale: 0.01 };
/** A longer gap takes no more room than this. Seconds. */
const GAP_MAX = 20;
/** A gap in which no request waits counts this much. */
const IDLE_SHARE = 0.3;
const INSTANT_WEIGHT = 0.01;
/** Between a dot and each end of its bar. In em. */
const DOT_MARGIN = 1;
/** For the arrow from an answer to the read that it rules out. In em. */
const ARROW = 1.4;

/** Background load is drawn to scale, because its point is the share of the time. */
export function hasLoad({ lanes }: Timeline): boolean {
  return lanes.some(({ ticks }) => ticks.length > 0);
}

/** Only a history about clocks, or about a period, names its times. */
export function showsTimes(timeline: Timeline): boolean {
  return timeline.hasTimestamps || hasLoad(timeline);
}

/**
 * The position of each moment of a history, in em. The last is at `length`, or beyond it if `rooms` do not fit. Order
 * is exact, but room grows only with the square root of time.
 */
export function positionsOf(
  timeline: Timeline,
  moments: Moments,
  rooms: readonly Room[],
  length: number,
): number[] {
  const isToScale = hasLoad(timeline);
  const spans = timeline.bars.map((bar) => moments.span(bar));
  const weights = moments.times.slice(1).map((end, i) => {
    const seconds = (end - (moments.times[i] ?? end)) / 1000;
    const isWait = spans.some(({ from, until }) => from <= i && i < until);
    const compressed = Math.sqrt(Math.min(seconds, GAP_MAX)) * (isWait ? 1 : IDLE_SHARE);
    return Math.max(INSTANT_WEIGHT, isToScale ? seconds : compressed);
  });
  const step = isToScale ? STEP.toScale : STEP.ordered;
  return spread({ weights, step, rooms: [...rooms, ...markRooms(timeline, moments)] }, length);
}

function markRooms(timeline: Timeline, moments: Moments): Room[] {
  const dots = timeline.bars.flatMap((bar) => {
    const step = stepOf(timeline, bar);
    if (step === undefined) return [];
    const { from, until } = moments.span(bar);
    return [
      { from, until: moments.step(step), least: DOT_MARGIN },
      { from: moments.step(step), until, least: DOT_MARGIN },
    ];
  });
  const precedence = precedenceOf(timeline);
  if (precedence === null) return dots;
  const { first, second } = precedence;
  return [...dots, { from: moments.span(first).until, until: moments.span(second).from, least: ARROW }];
}
