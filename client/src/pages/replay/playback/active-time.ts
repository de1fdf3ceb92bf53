import { isFault, isRepair } from '#shared/describe/fault-kinds.ts';
import type { Entry } from '#shared/engine/command.ts';

/* Times are virtual milliseconds. */

/** So much of the run before and after an event is worth watching. */
const BEFORE = 1000;
const AFTER = 3000;
/** A backlog is sent again with backoff, so it can cross long after the heal. */
const AFTER_REPAIR = 9000;
const ACTIONS: readonly string[] = ['operate', 'decide', 'emit', 'timeout', 'move'];

export type Span = { readonly from: number; readonly until: number };

/** A span of a run without the stretches in which nothing happens. A position counts only active milliseconds. */
export class ActiveTime {
  readonly length: number;
  readonly #spans: { readonly from: number; until: number }[] = [];

  /** `moments`: further times that are worth watching. A span without any event is active throughout. */
  constructor(whole: Span, entries: readonly Entry[], moments: readonly number[]) {
    const events = [
      ...entries.flatMap(spanAround),
      ...moments.map((at) => ({ from: at - BEFORE, until: at })),
    ].sort((a, b) => a.from - b.from);
    for (const event of events) {
      const [from, until] = [Math.max(whole.from, event.from), Math.min(whole.until, event.until)];
      if (from > until) continue;
      const last = this.#spans.at(-1);
      if (last !== undefined && from <= last.until) last.until = Math.max(last.until, until);
      else this.#spans.push({ from, until });
    }
    if (this.#spans.length === 0) this.#spans.push({ ...whole });
    this.length = this.positionOf(whole.until);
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

function spanAround({ at, command }: Entry): Span[] {
  const isAction = ACTIONS.includes(command.kind) || isFault(command);
  if (isRepair(command)) return [{ from: at - BEFORE, until: at + AFTER_REPAIR }];
  return isAction ? [{ from: at - BEFORE, until: at + AFTER }] : [];
}
