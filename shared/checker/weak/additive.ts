import { byCall, hasReturned, type Operation } from '../history.ts';
import { additiveSessions } from './additive-sessions.ts';
import type { WeakResult, WeakModel } from './contradiction.ts';
import { GUARANTEES } from '../consistencies.ts';
import {
  accountsOf,
  amountOf,
  violatedBy,
  explains,
  hasJointObservations,
  observationsOf,
  poolOfOthers,
  combineResults,
} from './shares.ts';
import { Pool } from './sums.ts';
import type { AdditiveHistory } from './tallies.ts';

/**
 * Checks a weak model on a counter or bank. An observation (a result, such as a balance) reveals the sum of the updates
 * that its replica had applied, but not which ones, so the model holds if some choice of updates satisfies it.
 *
 * The result may be `undecided` if an account's updates differ in amount, or if several accounts constrain one choice.
 * Causal and sequential consistency are violated if a session guarantee is, and otherwise undecided or untested.
 */
export function additiveContradiction(tally: AdditiveHistory, model: WeakModel, bound: number): WeakResult {
  switch (model) {
    case 'bounded-staleness':
      return boundedStaleness(tally, bound);
    case 'eventual':
      return converges(tally, bound);
    case 'sequential':
    case 'causal':
    case 'causal-convergence': {
      if (tally.looks.size === 0) return { isTested: false, contradiction: null };
      const broken = GUARANTEES.map((guarantee) => additiveSessions(tally, guarantee).contradiction);
      const found = broken.find((each) => each !== null && each !== 'undecided');
      return { isTested: true, contradiction: found ?? 'undecided' };
    }
    default:
      return additiveSessions(tally, model);
  }
}

/** Finds an observation that misses updates acknowledged more than `bound` earlier. */
function boundedStaleness(tally: AdditiveHistory, bound: number): WeakResult {
  const kept = new Set(tally.sessions.flat());
  const observers = byCall([...tally.looks.keys()]);
  const found = accountsOf(tally).map((account): WeakResult => {
    const amount = (operation: Operation) => amountOf(tally, operation, account);
    const byReturn = [...tally.changes.keys()]
      .filter((change) => kept.has(change) && hasReturned(change))
      .sort((a, b) => a.ret - b.ret);
    const pool = poolOfOthers(tally, [], account);
    // The first `old` updates of `byReturn` must be visible by now, so they move from the optional `pool` into `sum`.
    let old = 0;
    let sum = tally.start(account);
    let isUndecided = false;
    for (const operation of observers) {
      for (; old < byReturn.length && (byReturn[old] as Operation).ret < operation.call - bound; old++) {
        pool.take(amount(byReturn[old] as Operation));
        sum += amount(byReturn[old] as Operation);
      }
      const observations = observationsOf(tally, operation, account);
      if (observations.length === 0) continue;
      // An operation observes the balance before its own update.
      pool.take(amount(operation));
      const explained = observations.map((observation) => explains(observation, sum, pool));
      pool.add(amount(operation));
      if (explained.includes(false)) {
        return violatedBy([...byReturn.slice(0, old).filter((each) => amount(each) !== 0), operation]);
      }
      if (explained.includes(null)) isUndecided = true;
    }
    return { isTested: tally.changes.size > 0, contradiction: isUndecided ? 'undecided' : null };
  });
  return combineResults(found, hasJointObservations(tally));
}

/** Reads that begin more than `quiet` after the last update must agree, and include every acknowledged update. */
function converges(tally: AdditiveHistory, quiet: number): WeakResult {
  const kept = tally.sessions.flat();
  const changes = kept.filter((operation) => tally.changes.has(operation));
  const last = changes.reduce(
    (time, { call, ret }) => Math.max(time, ret === Infinity ? call : ret),
    -Infinity,
  );
  const late = byCall(
    [...tally.looks.keys()].filter(({ kind, call }) => kind === 'read' && call > last + quiet),
  );
  if (late.length === 0 || changes.length === 0) return { isTested: false, contradiction: null };
  const known = new Set(kept);
  const found = accountsOf(tally).map((account): WeakResult => {
    const pool = new Pool();
    let sum = tally.start(account);
    for (const change of tally.changes.keys()) {
      if (known.has(change) && hasReturned(change)) sum += amountOf(tally, change, account);
      else pool.add(amountOf(tally, change, account));
    }
    const observers = late.flatMap((read) =>
      observationsOf(tally, read, account).map((observation) => ({ read, look: observation })),
    );
    const [first] = observers;
    if (first === undefined) return { isTested: false, contradiction: null };
    const other = observers.find(({ look: observation }) => observation.amount !== first.look.amount);
    if (other !== undefined) return violatedBy([first.read, other.read]);
    const explained = explains(first.look, sum, pool);
    if (explained === false) {
      return violatedBy([
        ...changes.filter((each) => hasReturned(each) && amountOf(tally, each, account) !== 0),
        first.read,
      ]);
    }
    return { isTested: true, contradiction: explained === null ? 'undecided' : null };
  });
  // If some updates are optional, the accounts might each pass only with a different choice of them.
  const isUnknown = [...tally.changes.keys()].some((change) => !known.has(change) || !hasReturned(change));
  return combineResults(found, isUnknown && (hasJointObservations(tally) || found.length > 1));
}
