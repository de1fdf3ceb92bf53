/**
 * The phi accrual failure detector (Hayashibara et al. 2004), as in Cassandra (gms/FailureDetector.java). The
 * suspicion level φ grows while a peer is silent, and faster if its heartbeats used to be frequent. Intervals
 * are assumed to be exponentially distributed, so φ = (time since the last heartbeat / mean interval) / ln
 * 10.
 *
 * Time is counted in the observer's own rounds, so a paused observer suspects nobody. The state is parallel
 * arrays indexed by peer, for compactness: in a large class it is most of a node's state.
 */
export type Arrivals = {
  /** The round in which the sampling window starts, and the round of the last heartbeat. */
  readonly since: number[];
  readonly last: number[];
  /** The number of rounds in the window without a heartbeat. */
  readonly missed: number[];
};

/** The state for peers that have all sent a heartbeat in each recent round. */
export function steadyArrivals(peers: number): Arrivals {
  const all = (value: number): number[] => new Array<number>(peers).fill(value);
  return { since: all(-STEADY_ROUNDS), last: all(0), missed: all(0) };
}

/** Records the first heartbeat of a new peer. Suspicion grows slowly until there are more samples. */
export function firstArrival({ since, last, missed }: Arrivals, peer: number, round: number): void {
  since[peer] = round - FIRST_INTERVAL;
  last[peer] = round;
  missed[peer] = FIRST_INTERVAL - 1;
}

/** Records a heartbeat. Long silences are not sampled, because they would make the detector slow to suspect. */
export function arrive(arrivals: Arrivals, peer: number, round: number): void {
  const { since, last, missed } = arrivals;
  const { from, until, gaps } = historyOf(arrivals, peer);
  const interval = round - until;
  last[peer] = round;
  if (interval > INTERVAL_MAX) since[peer] = from + interval;
  else if (interval > 1) missed[peer] = gaps + interval - 1;
  if (round - from <= WINDOW) return;
  since[peer] = round - Math.floor((round - from) / 2);
  missed[peer] = Math.floor(gaps / 2);
}

/** True if φ is above the threshold. In integers: elapsed / (span / intervals) > threshold × ln 10. */
export function isSuspicious(arrivals: Arrivals, peer: number, round: number, threshold: number): boolean {
  const { from, until, gaps } = historyOf(arrivals, peer);
  const span = until - from;
  return (round - until) * (span - gaps) * 1000 > threshold * LN_10 * span;
}

/** ln 10 in thousandths. */
const LN_10 = 2303;
/** The interval assumed for a first heartbeat, and the longest interval that is sampled, in rounds. */
const FIRST_INTERVAL = 2;
const INTERVAL_MAX = 2;
/** The maximum sampling window, in rounds. When it is exceeded, the window is halved. */
const WINDOW = 1000;
const STEADY_ROUNDS = 10;

function historyOf(
  { since, last, missed }: Arrivals,
  peer: number,
): { from: number; until: number; gaps: number } {
  return { from: since[peer] ?? 0, until: last[peer] ?? 0, gaps: missed[peer] ?? 0 };
}
