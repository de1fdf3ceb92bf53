import { hasReturned, type Operation } from '../history.ts';
import type { WeakResult } from './contradiction.ts';
import { hasSumOf, PrefixSumSets } from './prefixes.ts';
import type { Guarantee } from '../consistencies.ts';
import {
  accountsOf,
  amountOf,
  violatedBy,
  explains,
  hasJointObservations,
  observationsOf,
  poolOfOthers,
  countRangeOf,
  combineResults,
  unitOf,
} from './shares.ts';
import type { AdditiveHistory } from './tallies.ts';

/**
 * Checks a session guarantee (Terry et al.) on a counter or bank. A session is one client's operations, and an
 * observation is a result that reveals a sum of updates. That sum must include:
 * - read your writes: its session's earlier acknowledged updates;
 * - monotonic reads: everything that its session saw before;
 * - monotonic writes: with each update, the earlier acknowledged updates of that update's session;
 * - writes follow reads: with each update, everything that the update's session had seen.
 *
 * It never includes its own session's later updates. A `pool` holds the amounts that it may or may not include, and
 * `explains` asks whether some subset of them gives the observed result. Each account is checked separately.
 */
export function additiveSessions(tally: AdditiveHistory, guarantee: Guarantee): WeakResult {
  const found: WeakResult[] = accountsOf(tally).map((account) => {
    switch (guarantee) {
      case 'read-your-writes':
        return readYourWrites(tally, account);
      case 'monotonic-reads':
        return monotonicReads(tally, account);
      case 'monotonic-writes':
        return monotonicWrites(tally, account);
      case 'writes-follow-reads':
        return writesFollowReads(tally, account);
    }
  });
  // If one choice of updates must fit several accounts, passing on each account separately proves nothing.
  const spansObservations = guarantee === 'monotonic-reads' || guarantee === 'writes-follow-reads';
  const looks = [...tally.looks.values()].flat();
  const hasSeveralAccounts = new Set(looks.map(({ account }) => account)).size > 1;
  return combineResults(found, hasJointObservations(tally) || (spansObservations && hasSeveralAccounts));
}

/** Each observation must equal the session's acknowledged updates so far (`sum`) plus some subset of the pool. */
function readYourWrites(tally: AdditiveHistory, account: string): WeakResult {
  let isTested = false;
  let isUndecided = false;
  for (const session of tally.sessions) {
    const pool = poolOfOthers(tally, session, account);
    const certain: Operation[] = [];
    let sum = tally.start(account);
    for (const operation of session) {
      for (const observation of observationsOf(tally, operation, account)) {
        if (certain.length > 0) isTested = true;
        const explained = explains(observation, sum, pool);
        if (explained === false) return violatedBy([...certain, operation]);
        if (explained === null) isUndecided = true;
      }
      const amount = amountOf(tally, operation, account);
      if (amount === 0) continue;
      if (hasReturned(operation)) certain.push(operation);
      if (hasReturned(operation)) sum += amount;
      else pool.add(amount);
    }
  }
  return { isTested, contradiction: isUndecided ? 'undecided' : null };
}

/**
 * The number of updates that a session has seen must never fall: with increments of 1, reading 3 and then 2 is a
 * violation. `known` is the least number that it must have seen so far. If amounts differ, a pass is undecided,
 * and `known` is the least total instead, tracked only if all have one sign.
 */
function monotonicReads(tally: AdditiveHistory, account: string): WeakResult {
  const exact = unitOf(tally, account);
  const { lowest, highest } = poolOfOthers(tally, [], account);
  // If all updates have the same sign, the observed sum can only move in that direction.
  const unit = exact ?? (lowest === 0 ? 1 : highest === 0 ? -1 : null);
  let isTested = false;
  let isUndecided = false;
  for (const session of tally.sessions) {
    const pool = poolOfOthers(tally, session, account);
    let known = 0;
    let latest: Operation | null = null;
    for (const operation of session) {
      for (const observation of observationsOf(tally, operation, account)) {
        if (latest !== null) isTested = true;
        const explained = explains(observation, tally.start(account), pool);
        if (explained === false) return violatedBy([operation]);
        if (explained === null || (exact === null && latest !== null)) isUndecided = true;
        if (unit === null) continue;
        const { least, most } = countRangeOf(observation, tally.start(account), unit);
        if (known > most) return violatedBy([...(latest === null ? [] : [latest]), operation]);
        known = Math.max(known, least);
      }
      if (observationsOf(tally, operation, account).length > 0) latest = operation;
      pool.add(amountOf(tally, operation, account));
    }
  }
  return { isTested, contradiction: isUndecided ? 'undecided' : null };
}

/**
 * Each observation must be the sum of a prefix of every session's updates. If one client adds 1 and then 10, a reader
 * may see 0, 1 or 11, but not 10.
 */
function monotonicWrites(tally: AdditiveHistory, account: string): WeakResult {
  const changesOf = (session: readonly Operation[]) =>
    session.filter((each) => amountOf(tally, each, account) !== 0);
  const isConstrained = tally.sessions.some((session) => changesOf(session).slice(0, -1).some(hasReturned));
  const prefixes = new PrefixSumSets(tally, account);
  let isTested = false;
  let isUndecided = false;
  for (const session of tally.sessions) {
    if (!session.some((operation) => observationsOf(tally, operation, account).length > 0)) continue;
    isTested ||= isConstrained;
    const known = unitOf(tally, account) === null ? prefixes.knownIn(session) : null;
    const pool = poolOfOthers(tally, session, account);
    for (const [place, operation] of session.entries()) {
      for (const observation of observationsOf(tally, operation, account)) {
        // If all updates have the same amount, any number of them can be chosen in session order.
        const explained = explains(observation, tally.start(account), pool);
        if (explained === false) return violatedBy([operation]);
        if (unitOf(tally, account) !== null) continue;
        const sums = known?.[place];
        if (sums === undefined) isUndecided = true;
        else if (!hasSumOf(observation, tally.start(account), sums)) {
          return violatedBy([...tally.sessions.flatMap(changesOf), operation]);
        }
      }
      pool.add(amountOf(tally, operation, account));
    }
  }
  return { isTested, contradiction: isUndecided ? 'undecided' : null };
}

/**
 * If all updates have the same amount, we can assume one order of them, of which every observation sees a
 * prefix. Each update must follow as many others as its session had seen. Such an order exists exactly when,
 * for every n below the largest count seen, more than n updates require at most n predecessors.
 */
function writesFollowReads(tally: AdditiveHistory, account: string): WeakResult {
  const unit = unitOf(tally, account);
  const requirements = new Map<Operation, { readonly count: number; readonly by: Operation | null }>();
  for (const change of tally.changes.keys()) {
    if (amountOf(tally, change, account) !== 0) requirements.set(change, { count: 0, by: null });
  }
  let most = { count: 0, by: null as Operation | null };
  let isConstrained = false;
  let isUndecided = false;
  for (const session of tally.sessions) {
    const pool = poolOfOthers(tally, session, account);
    let latest = { count: 0, by: null as Operation | null };
    let hasObserved = false;
    for (const operation of session) {
      for (const observation of observationsOf(tally, operation, account)) {
        hasObserved = true;
        const explained = explains(observation, tally.start(account), pool);
        if (explained === false) return violatedBy([operation]);
        if (explained === null || unit === null) isUndecided = true;
        if (unit === null) continue;
        const { least } = countRangeOf(observation, tally.start(account), unit);
        if (least > latest.count) latest = { count: least, by: operation };
        if (least > most.count) most = { count: least, by: operation };
      }
      const amount = amountOf(tally, operation, account);
      pool.add(amount);
      if (amount === 0) continue;
      if (hasObserved) isConstrained = true;
      requirements.set(operation, latest);
    }
  }
  // Each update requires `count` predecessors, as the observation `by` showed. Place the least demanding first.
  const sorted = [...requirements.values()].sort((a, b) => a.count - b.count);
  for (let place = 0; place < most.count; place++) {
    const requirement = sorted[place];
    if (requirement !== undefined && requirement.count <= place) continue;
    const late = [...requirements].filter(([, { count }]) => count > place);
    const named = late.flatMap(([change, { by }]) => [change, ...(by === null ? [] : [by])]);
    return violatedBy([...named, ...(most.by === null ? [] : [most.by])]);
  }
  return { isTested: isConstrained, contradiction: isUndecided ? 'undecided' : null };
}
