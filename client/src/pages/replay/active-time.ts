/** Around each event, so much of the run counts as active. Virtual milliseconds. */
const BEFORE = 1000;
const AFTER = 3000;

type Span = { readonly from: number; until: number };

/** A run without the stretches in which nothing happens. A position counts only active milliseconds. */
export class ActiveTime {
  readonly length: number;
  readonly #spans: Span[] = [];

  /** A run without any event is active throughout. */
  constructor(events: readonly number[], end: number) {
    for (const at of events.filter((time) => time <= end).sort((a, b) => a - b)) {
      const [from, until] = [Math.max(0, at - BEFORE), Math.min(end, at + AFTER)];
      const last = this.#spans.at(-1);
      if (last !== undefined && from <= last.until) last.until = until;
      else this.#spans.push({ from, until });
    }
    if (this.#spans.length === 0) this.#spans.push({ from: 0, until: end });
    this.length = this.positionOf(end);
  }

  positionOf(at: number): number {
    return this.#spans.reduce((sum, { from, until }) => sum + Math.max(0, Math.min(at, until) - from), 0);
  }

  timeAt(position: number): number {
    let left = position;
    for (const { from, until } of this.#spans) {
      if (left <= until - from) return from + left;
      left -= until - from;
    }
    return this.#spans.at(-1)?.until ?? 0;
  }

  /** The first active time from `at` on; infinite if nothing more happens. */
  next(at: number): number {
    return Math.max(at, this.#spans.find(({ until }) => at < until)?.from ?? Infinity);
  }
}
