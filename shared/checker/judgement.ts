import type { Operation } from './history.ts';
import type { Cut } from './story.ts';

/**
 * The result of a check. `vacuous`: nothing in the history tested the model. `unknown`: undecided, for the
 * given reason. A violation has a witness and, for linearizability, the time at which it occurred.
 */
export type Judgement = {
  readonly verdict: 'ok' | 'violated' | 'unknown' | 'vacuous';
  readonly reason: string;
  readonly operations: number;
  readonly keys: number;
  readonly witness?: readonly Operation[];
  readonly brokenAt?: number;
  readonly isMinimal?: boolean;
  readonly story?: string;
};

export type CheckOptions = {
  /** Report the earliest violation, at the cost of extra checks. */
  readonly findsEarliest?: boolean;
  /** The step budget of a search. */
  readonly steps?: number;
  /** In milliseconds: how stale a read may be, and how soon after the last write replicas must agree. */
  readonly bound?: number;
  /** The run's network partitions. Descriptions mention them, and convergence is not required during one. */
  readonly cuts?: readonly Cut[];
};

/** The default `bound`. It is our choice: roughly how long a user waits before retrying. */
export const DEFAULT_BOUND = 5000;

/** A judgement without its counts. */
export type PartJudgement = Omit<Judgement, 'operations' | 'keys'>;

/** The earliest time at which a violation was detectable, in milliseconds. */
export function timeOf({ brokenAt, witness = [] }: PartJudgement): number {
  const known = (time: number, { call, ret }: Operation) => Math.max(time, ret === Infinity ? call : ret);
  return brokenAt ?? witness.reduce(known, 0);
}

export const OK: PartJudgement = { verdict: 'ok', reason: 'no violation was found' };
export const UNTESTED: PartJudgement = { verdict: 'vacuous', reason: 'no operation could have violated it' };
