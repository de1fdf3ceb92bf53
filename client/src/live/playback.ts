/** How far a live view stays behind the server, in real milliseconds, to hide late `clock` events. */
const BUFFER_MS = 200;
/** While the class is paused, a step plays in about this time, whatever the pace. */
const STEP_MS = 300;
/** The maximum speed of a view that is catching up, as a multiple of its pace. */
const SPEEDUP_MAX = 12;

export type PlaybackState = {
  /** The virtual time on screen. */
  readonly shown: number;
  /** The latest virtual time that the server has confirmed. */
  readonly ceiling: number;
  /** Virtual milliseconds per real millisecond. */
  readonly pace: number;
  readonly paused: boolean;
};

/**
 * The virtual time to show after `elapsedMs` real milliseconds. It advances at the pace, adjusted to maintain the
 * buffer, and never passes the ceiling: a view that ran ahead of the server might have to roll back.
 */
export function nextShownTime({ shown, ceiling, pace, paused }: PlaybackState, elapsedMs: number): number {
  const behind = ceiling - shown;
  if (behind <= 0) return shown;
  const buffer = pace * BUFFER_MS;
  const excess = (behind - buffer) / buffer;
  const factor = excess > 1 ? Math.min(excess, SPEEDUP_MAX) : 1 + 0.4 * Math.max(-1, excess);
  const rate = paused ? Math.max(behind / STEP_MS, pace) : pace * factor;
  return Math.min(ceiling, shown + rate * elapsedMs);
}

/** How far a view is behind the server, in real milliseconds. */
export function lagOf({ shown, ceiling, pace }: PlaybackState): number {
  return (ceiling - shown) / pace;
}
