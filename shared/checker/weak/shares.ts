// Helpers for the weak checks on counters and banks. A counter is a bank with one account. An observation is what a
// result reveals about a balance, and a session is one client's operations.

import { byCall, type Operation } from '../history.ts';
import type { WeakResult } from './contradiction.ts';
import { Pool } from './sums.ts';
import type { Observation, AdditiveHistory } from './tallies.ts';

/** The amount that an operation adds to an account, or 0 if it does not affect it. */
export function amountOf({ changes }: AdditiveHistory, operation: Operation, account: string): number {
  return changes.get(operation)?.get(account) ?? 0;
}

export function accountsOf({ changes, looks }: AdditiveHistory): string[] {
  const changed = [...changes.values()].flatMap((change) => [...change.keys()]);
  const observed = [...looks.values()].flat().map(({ account }) => account);
  return [...new Set([...changed, ...observed])];
}

/** The updates of an account from outside a session. The session may have seen any subset of them. */
export function poolOfOthers(tally: AdditiveHistory, session: readonly Operation[], account: string): Pool {
  const own = new Set(session);
  const pool = new Pool();
  for (const change of tally.changes.keys()) {
    if (!own.has(change)) pool.add(amountOf(tally, change, account));
  }
  return pool;
}

/** True if `sum` plus a subset of the pool satisfies the observation. Null if there are too many sums to tell. */
export function explains(observation: Observation, sum: number, pool: Pool): boolean | null {
  switch (observation.kind) {
    case 'at least':
      return sum + pool.highest >= observation.amount;
    case 'less than':
      return sum + pool.lowest < observation.amount;
    case 'is':
      return pool.reaches(observation.amount - sum);
  }
}

/**
 * The amount shared by all updates of an account, or null if they differ. With one amount, an observation
 * reveals how many updates it saw, and it does not matter which.
 */
export function unitOf(tally: AdditiveHistory, account: string): number | null {
  const amounts = new Set<number>();
  for (const change of tally.changes.values()) amounts.add(change.get(account) ?? 0);
  amounts.delete(0);
  const [unit, ...others] = amounts;
  return others.length > 0 ? null : (unit ?? 1);
}

/** The range of the number of updates that an observation can have seen. */
export type CountRange = { readonly least: number; readonly most: number };

/** Converts an observation into a number of updates of size `unit`. */
export function countRangeOf({ kind, amount }: Observation, start: number, unit: number): CountRange {
  const count = (amount - start) / unit;
  if (kind === 'is') return { least: Number.isInteger(count) ? count : Infinity, most: count };
  // A lower bound on the balance is a lower bound on the number of deposits, but an upper bound on withdrawals.
  const isLowerBound = (kind === 'at least') === unit > 0;
  if (isLowerBound)
    return { least: kind === 'at least' ? Math.ceil(count) : Math.floor(count) + 1, most: Infinity };
  return { least: 0, most: kind === 'at least' ? Math.floor(count) : Math.ceil(count) - 1 };
}

/** Combines per-account results. If they `areCoupled` (one choice of updates must fit all), passing is inconclusive. */
export function combineResults(found: readonly WeakResult[], areCoupled: boolean): WeakResult {
  const isTested = found.some((each) => each.isTested);
  const contradicted = found.find(
    ({ contradiction }) => contradiction !== null && contradiction !== 'undecided',
  );
  if (contradicted !== undefined) return contradicted;
  const isUndecided = areCoupled || found.some((each) => each.contradiction === 'undecided');
  return { isTested, contradiction: isUndecided ? 'undecided' : null };
}

/** True if an operation observed several accounts at once. */
export function hasJointObservations({ looks }: AdditiveHistory): boolean {
  return [...looks.values()].some(
    (observations) => new Set(observations.map(({ account }) => account)).size > 1,
  );
}

export function observationsOf(
  { looks }: AdditiveHistory,
  operation: Operation,
  account: string,
): Observation[] {
  return (looks.get(operation) ?? []).filter((observation) => observation.account === account);
}

export function violatedBy(operations: readonly Operation[]): WeakResult {
  return { isTested: true, contradiction: byCall([...new Set(operations)]) };
}
