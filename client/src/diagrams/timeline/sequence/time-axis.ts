import type { SequenceChart, Timeline } from '#shared/scene/timeline/model.ts';
import type { Moments } from '../moments.ts';
import { spread, type Room } from '../spacing.ts';

/** Keeps the order of two moments visible. In em. */
const STEP = 0.08;
/** A pause is cut short if it is this many times as long as the slowest message, and at least `ms`. */
const BREAK = { factor: 2, ms: 150 };
/** Shares of spare room, where the slowest message has 1. */
const WEIGHT = { instant: 0.002, idle: 0.1, pause: 0.5, wait: 1.5 };

/** Spaces the moments of a chart in proportion to time, except for long pauses and where text needs more room. */
export class TimeAxis {
  /** The pauses that are cut short, each by the moment before it. */
  readonly breaks: { readonly moment: number; readonly ms: number }[] = [];
  /** How long the slowest message took. Milliseconds. */
  readonly hop: number;
  readonly #weights: readonly number[];

  constructor({ bars, bands }: Timeline, { from, arrows, states }: SequenceChart, moments: Moments) {
    const { times } = moments;
    this.hop = Math.max(1, ...arrows.map(({ sent, ended }) => (ended ?? times.at(-1) ?? sent) - sent));
    const waits = [...bars, ...states.filter(({ isLocked }) => isLocked)];
    const first = Math.min(
      ...bars.map((bar) => bar.from),
      ...arrows.map(({ sent }) => sent),
      ...[...states, ...bands]
        .flatMap((span) => [span.from, span.until])
        .map((at) => (at !== null && at > from ? at : Infinity)),
    );
    this.#weights = times.slice(1).map((end, moment) => {
      const start = times[moment] ?? end;
      const ms = end - start;
      if (ms === 0) return WEIGHT.instant;
      const isWait = waits.some((wait) => (wait.from ?? start) <= start && (wait.until ?? end) >= end);
      const isOver = moment + 2 === moments.last && !isWait && arrows.every(({ ended }) => ended !== null);
      if (end <= first || isOver) return WEIGHT.idle;
      if (ms < Math.max(BREAK.ms, BREAK.factor * this.hop)) return Math.min(BREAK.factor, ms / this.hop);
      this.breaks.push({ moment, ms });
      return isWait ? WEIGHT.wait : WEIGHT.pause;
    });
  }

  /** The position of each moment. The last is at `length`, or beyond it if the rooms do not fit. */
  positions(rooms: readonly Room[], length: number): number[] {
    return spread({ weights: this.#weights, step: STEP, rooms }, length);
  }
}
