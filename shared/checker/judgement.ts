import type { Operation } from './history.ts';
import type { Cut } from './phrases.ts';

/**
 * The result of a check. `vacuous`: nothing in the history tested the model. `unknown`: undecided, for the given
 * reason. `operations` and `keys` give the size of the history, and the optional fields describe a violation.
 */
export type Judgement = {
  readonly verdict: 'ok' | 'violated' | 'unknown' | 'vacuous';
  readonly reason: string;
  readonly operations: number;
  readonly keys: number;
  /** A few operations that show the violation. With `isMinimal`, all but the `context` (witness.ts) are needed. */
  readonly witness?: readonly Operation[];
  /** When the violation occurred, in milliseconds. Only some checks know this; see `timeOf`. */
  readonly brokenAt?: number;
  readonly isMinimal?: boolean;
  /** The violation in one sentence. */
  readonly story?: string;
};

export type CheckOptions = {
  /** Makes `checkParts` (check.ts) look for the earliest violation, at the cost of extra checks. */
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

/** When a violation occurred, in milliseconds: `brokenAt`, or else the last event of its witness. */
export function timeOf({ brokenAt, witness = [] }: PartJudgement): number {
  const known = (time: number, { call, ret }: Operation) => Math.max(time, ret === Infinity ? call : ret);
  return brokenAt ?? witness.reduce(known, 0);
}

export const OK: PartJudgement = { verdict: 'ok', reason: 'no violation was found' };
export const UNTESTED: PartJudgement = { verdict: 'vacuous', reason: 'no operation could have violated it' };
