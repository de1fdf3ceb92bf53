import { hasReturned, type Operation } from '../history.ts';
import { amountOf, poolOfOthers } from './shares.ts';
import { Sums } from './sums.ts';
import type { Observation, AdditiveHistory } from './tallies.ts';

/**
 * The sums that an account or counter can show under monotonic writes, where a reader sees a prefix of each client's
 * updates. If A adds 1 and then 10, and B adds 5, these are {0, 1, 11} + {0, 5}, so 10 and 15 are impossible. A session
 * is one client's operations. additive-sessions.ts compares the sums with what was read.
 */
export class PrefixSumSets {
  readonly #tally: AdditiveHistory;
  readonly #account: string;
  readonly #lowest: number;
  readonly #highest: number;

  constructor(tally: AdditiveHistory, account: string) {
    this.#tally = tally;
    this.#account = account;
    const all = poolOfOthers(tally, [], account);
    this.#lowest = all.lowest;
    this.#highest = all.highest;
  }

  /** The sums that each operation of a session can have seen. Null if the range is too large to enumerate. */
  knownIn(session: readonly Operation[]): readonly Sums[] | null {
    if (!Sums.fit(this.#lowest, this.#highest)) return null;
    const { sessions, changes } = this.#tally;
    let sums = new Sums(this.#lowest, this.#highest);
    const own = new Set(sessions.flat());
    // While a witness is shrunk, an update may be in no session. It can then be included or not, in any order.
    for (const change of changes.keys()) if (!own.has(change)) sums.allow(this.#amountOf(change));
    for (const other of sessions) if (other !== session) sums = this.#walk(other, sums).at(-1) ?? sums;
    return this.#walk(session, sums);
  }

  /** The sums possible before each operation of a session and after the last, given any prefix of its updates. */
  #walk(session: readonly Operation[], sums: Sums): Sums[] {
    const before: Sums[] = [];
    const known = sums.copy();
    // The sums that include every completed update so far. Updates with an unknown outcome are optional.
    let whole = sums.copy();
    for (const operation of session) {
      before.push(known.copy());
      const amount = this.#amountOf(operation);
      if (amount === 0) continue;
      if (hasReturned(operation)) whole = whole.moved(amount);
      else whole.allow(amount);
      known.join(whole);
    }
    return [...before, known];
  }

  #amountOf(operation: Operation): number {
    return amountOf(this.#tally, operation, this.#account);
  }
}

/** True if the initial amount plus one of the sums matches what a result revealed about the balance. */
export function hasSumOf({ kind, amount }: Observation, start: number, sums: Sums): boolean {
  switch (kind) {
    case 'is':
      return sums.has(amount - start);
    case 'at least':
      return sums.hasFrom(amount - start);
    case 'less than':
      return sums.hasBelow(amount - start);
  }
}
