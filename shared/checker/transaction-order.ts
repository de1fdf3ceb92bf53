import { hasReturned, type Operation } from './history.ts';
import { accessesOf, type Access } from './models/transactions.ts';
import {
  analyseKey,
  type Accesses,
  type KeyState,
  type Dependency,
  type KeyPart,
} from './transaction-keys.ts';

/** The result of ordering transactions. `evidence` is a dependency cycle, or one self-contradicting transaction. */
export type TransactionVerdict =
  | { readonly kind: 'ok' | 'undecided' }
  | { readonly kind: 'violated'; readonly evidence: readonly Operation[] };

/**
 * Builds a serial order that respects real time, greedily. A transaction can go next if its reads match the current
 * state and it overwrites nothing that an unplaced transaction has to read. A list reveals the order of its appends, so
 * each blocked transaction depends on a specific other one, and a dependency cycle proves that no order exists (Adya
 * 1999; Kingsbury and Alvaro 2020). One chain of dependencies is followed. If it ends without a cycle, the result is
 * undecided, as with registers, which reveal less.
 */
export function orderTransactions(all: readonly Operation[]): TransactionVerdict {
  const operations = withoutUnseen(all);
  const byKey = new Map<string, Accesses[]>();
  operations.forEach((operation, owner) => {
    const own = new Map<string, Access[]>();
    for (const access of accessesOf(operation)) own.set(access.key, [...(own.get(access.key) ?? []), access]);
    for (const [key, accesses] of own) byKey.set(key, [...(byKey.get(key) ?? []), { owner, accesses }]);
  });
  // For each transaction (an `owner` is its index), the keys that it touches and what it does to each.
  const needs: [KeyState, KeyPart][][] = operations.map(() => []);
  for (const accesses of byKey.values()) {
    const analysis = analyseKey(accesses);
    if (analysis === null) return { kind: 'undecided' };
    if ('liar' in analysis) return { kind: 'violated', evidence: [operations[analysis.liar] as Operation] };
    for (const part of analysis.parts) needs[part.owner]?.push([analysis.key, part]);
  }
  return new SerialOrder(operations, needs).fill();
}

/** Drops transactions with an unknown outcome of which no access was observed, since they need not have happened. */
function withoutUnseen(operations: readonly Operation[]): Operation[] {
  const seen = new Set<string>();
  for (const operation of operations) {
    for (const { kind, key, value } of accessesOf(operation)) {
      if (kind !== 'read') continue;
      const items = Array.isArray(value) ? (value as readonly Access['value'][]) : [value];
      for (const item of items) seen.add(`${key} ${JSON.stringify(item)}`);
    }
  }
  return operations.filter(
    (operation) =>
      hasReturned(operation) ||
      accessesOf(operation).some(({ key, value }) => seen.has(`${key} ${JSON.stringify(value)}`)),
  );
}

class SerialOrder {
  readonly #operations: readonly Operation[];
  readonly #needs: readonly (readonly [KeyState, KeyPart][])[];
  readonly #placed: Uint8Array;

  /** The operations must be sorted by call time. */
  constructor(operations: readonly Operation[], needs: readonly (readonly [KeyState, KeyPart][])[]) {
    this.#operations = operations;
    this.#needs = needs;
    this.#placed = new Uint8Array(operations.length);
  }

  /** Repeatedly places the eligible, unblocked transaction that returned first, until there is none. */
  fill(): TransactionVerdict {
    /** The transactions that real time allows next: no unplaced transaction returned before their call. */
    let eligible: number[] = [];
    let next = 0;
    for (let left = this.#operations.length; left > 0; left--) {
      let end = eligible.reduce((time, each) => Math.min(time, this.#at(each).ret), Infinity);
      for (; next < this.#operations.length && this.#at(next).call <= end; next++) {
        eligible.push(next);
        end = Math.min(end, this.#at(next).ret);
      }
      const ready = eligible.filter((each) => this.#obstacle(each) === null);
      if (ready.length === 0) return this.#findCycle(eligible);
      const first = ready.reduce((a, b) => (this.#at(b).ret < this.#at(a).ret ? b : a));
      for (const [key, part] of this.#needs[first] ?? []) key.place(part);
      this.#placed[first] = 1;
      eligible = eligible.filter((each) => each !== first);
    }
    return { kind: 'ok' };
  }

  #at(number: number): Operation {
    return this.#operations[number] as Operation;
  }

  /** A transaction that one of its keys waits for, perhaps not certainly; else 'never' if blocked, or null. */
  #obstacle(number: number): Dependency | 'never' | null {
    let found: Dependency | 'never' | null = null;
    for (const [key, part] of this.#needs[number] ?? []) {
      const obstacle = key.obstacle(part);
      if (obstacle === null) continue;
      if (obstacle !== 'never' && obstacle.isCertain) return obstacle;
      found = obstacle;
    }
    return found;
  }

  /** Every eligible transaction is blocked. Follows the dependencies in search of a cycle. */
  #findCycle([start]: readonly number[]): TransactionVerdict {
    const path: number[] = [];
    for (let at = start; at !== undefined;) {
      const cycleStart = path.indexOf(at);
      if (cycleStart >= 0) {
        return { kind: 'violated', evidence: path.slice(cycleStart).map((each) => this.#at(each)) };
      }
      path.push(at);
      const { call } = this.#at(at);
      // A transaction also depends on any unplaced one that returned before it was called.
      const earlier = this.#operations.findIndex(({ ret }, each) => this.#placed[each] === 0 && ret < call);
      if (earlier >= 0) {
        at = earlier;
        continue;
      }
      const obstacle = this.#obstacle(at);
      if (obstacle === null || obstacle === 'never' || !obstacle.isCertain) break;
      if (this.#placed[obstacle.owner] === 1) break;
      at = obstacle.owner;
    }
    return { kind: 'undecided' };
  }
}
