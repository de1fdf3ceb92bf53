import { chargeBudget } from '#shared/base/work-budget.ts';
import { accountsOf } from './accounts.ts';
import type { Certificate } from './certificate.ts';
import {
  byKey,
  hasReturned,
  isReadOnly,
  canonicalText,
  type History,
  type Model,
  type Operation,
} from './history.ts';
import { groupBy } from '#shared/base/group-by.ts';
import { followHint } from './hint.ts';
import { isText, machineFor } from './models/index.ts';
import { accessesOf } from './models/transactions.ts';
import { withoutUnseenWrites } from './models/register.ts';
import { decideRegister } from './register-blocks.ts';
import { Search } from './search.ts';
import { singleKeysOf, type SingleKey } from './single-keys.ts';
import { orderTransactions } from './transaction-order.ts';
import { decideText } from './text-blocks.ts';
import { keyName } from './phrases.ts';

/** `vacuous`: no operation could have violated linearizability. `unknown`: undecided, and `reason` says why. */
export type LinearizabilityResult =
  | { readonly verdict: 'ok' | 'vacuous' | 'unknown'; readonly reason: string }
  | { readonly verdict: 'violated'; readonly reason: string; readonly violation: Violation };

/** The history of one object that is not linearizable. `suspects` is where shrinking starts (witness.ts). */
export type Violation = {
  readonly model: Model;
  readonly key: string;
  /** All operations on the object. */
  readonly part: readonly Operation[];
  readonly suspects: readonly Operation[];
  /** For a bank or transactions: a violation that one account or key shows by itself. Otherwise null. */
  readonly single: Violation | null;
  /** A proof that can be verified independently. Only the polynomial algorithm for registers produces one. */
  readonly certificate: Certificate | null;
};

/** The default step budget that all keys' main searches share. It takes a few seconds. */
export const DEFAULT_STEPS = 6_000_000;

/** The step budget for one account or one transaction key, before all are checked together. */
const PART_STEPS = 200_000;

/**
 * Checks linearizability (Herlihy and Wing 1990): each operation must appear to take effect at one instant
 * between its call and its return, in an order that a sequential object would accept. Keys are independent
 * objects and are checked separately (Horn and Kroening 2015). The operations must be sorted by call time.
 */
export function checkLinearizable(
  { model, operations }: History,
  steps: number = DEFAULT_STEPS,
): LinearizabilityResult {
  if (!isTested(operations)) {
    return { verdict: 'vacuous', reason: 'no operation observed the state' };
  }
  const pending: KeyCheck[] = [];
  for (const part of partition(model, operations)) {
    const check = new KeyCheck(model, part);
    if (check.violation !== null) return violated(check.violation);
    if (!check.isDone) pending.push(check);
  }
  return searchInTurns(pending, steps);
}

/** Checks one object. Returns null if the step budget or the memory runs out. */
export function isLinearizable(
  model: Model,
  operations: readonly Operation[],
  steps: number,
): boolean | null {
  const check = checkObject(model, operations, steps);
  if (check.violation !== null) return false;
  return check.isDone ? true : null;
}

/** The violation in one object's history. Null if it is linearizable or the search gives up. */
export function violationOf(model: Model, operations: readonly Operation[], steps: number): Violation | null {
  return checkObject(model, operations, steps).violation;
}

function checkObject(model: Model, operations: readonly Operation[], steps: number): KeyCheck {
  const check = new KeyCheck(model, operations);
  if (!check.isDone) check.run(steps);
  return check;
}

/** Splits operations into independent objects. In a set that is never read whole, each item is an object. */
export function partition(model: Model, operations: readonly Operation[]): Operation[][] {
  const parts = [...byKey(operations).values()];
  if (model !== 'set') return parts;
  return parts.flatMap((part) => {
    if (part.some(({ kind }) => kind === 'read')) return [part];
    return [...groupBy(part, ({ value }) => canonicalText(value)).values()];
  });
}

/** True if any completed operation's result depends on the state. */
function isTested(operations: readonly Operation[]): boolean {
  return operations.some(
    (operation) =>
      hasReturned(operation) &&
      (isReadOnly(operation) ||
        ['cas', 'claim', 'take', 'acquire', 'release', 'transfer'].includes(operation.kind) ||
        (operation.kind === 'transact' && accessesOf(operation).some(({ kind }) => kind === 'read')) ||
        (operation.kind === 'increment' && typeof operation.out === 'number') ||
        (operation.kind === 'remove' && typeof operation.out === 'boolean')),
  );
}

/** Searches the keys in turns, doubling the steps each round, so that a hard key cannot hide an easy violation. */
function searchInTurns(checks: readonly KeyCheck[], steps: number): LinearizabilityResult {
  let pending = checks;
  let stepsLeft = steps;
  for (let turn = 1000; pending.length > 0; turn *= 2) {
    for (const check of pending) {
      stepsLeft -= check.run(Math.min(turn, stepsLeft));
      if (check.violation !== null) return violated(check.violation);
    }
    pending = pending.filter(({ isDone, isExhausted }) => !isDone && !isExhausted);
    if (stepsLeft <= 0 && pending.length > 0) break;
  }
  const undecided = checks.filter(({ isDone }) => !isDone);
  if (undecided.length === 0) return { verdict: 'ok', reason: 'a valid order was found for every key' };
  const keys = undecided.map(({ key }) => keyName(key)).join(', ');
  return { verdict: 'unknown', reason: `undecided within ${steps} steps: ${keys}` };
}

function violated(violation: Violation): LinearizabilityResult {
  return { verdict: 'violated', reason: `no valid order exists for ${keyName(violation.key)}`, violation };
}

/** Checks one object: with a polynomial algorithm or the store's own order (hint.ts), failing that by search. */
class KeyCheck {
  readonly key: string;
  readonly #model: Model;
  readonly #operations: readonly Operation[];
  #search: Search | null = null;
  #violation: Violation | null = null;
  #isDone = true;

  constructor(model: Model, operations: readonly Operation[]) {
    chargeBudget(operations.length);
    this.#model = model;
    this.#operations = operations;
    this.key = operations[0]?.key ?? '';
    if (this.#decide(model) || followHint(model, operations)) return;
    this.#isDone = false;
    const isRegister = (model === 'register' || model === 'kv') && !isText(model, operations);
    const searched = isRegister ? withoutUnseenWrites(operations) : operations;
    this.#search = new Search(searched, machineFor(model, searched));
  }

  get isDone(): boolean {
    return this.#isDone;
  }

  get isExhausted(): boolean {
    return this.#search?.isExhausted ?? false;
  }

  get violation(): Violation | null {
    return this.#violation;
  }

  /** Continues the search, and returns the number of steps used. */
  run(steps: number): number {
    const search = this.#search as Search;
    const before = search.steps;
    const verdict = search.run(steps);
    if (verdict === 'violated') this.#violate(this.#operations, null);
    this.#isDone = verdict !== null;
    return search.steps - before;
  }

  /** Tries the polynomial algorithms and the single-key checks. True if they gave a verdict, so no search is needed. */
  #decide(model: Model): boolean {
    if (model === 'bank') {
      return this.#decideParts(
        accountsOf(this.#operations).map((operations) => ({ model: 'counter', operations })),
      );
    }
    if (model === 'txn') return this.#decideTransactions();
    if (model !== 'register' && model !== 'kv' && model !== 'append') return false;
    if (isText(model, this.#operations)) {
      const verdict = decideText(this.#operations);
      if (verdict.kind === 'violated') this.#violate(verdict.evidence, null);
      return verdict.kind !== 'undecided';
    }
    const verdict = decideRegister(this.#operations);
    if (verdict.kind === 'violated') this.#violate(verdict.certificate.operations, verdict.certificate);
    return verdict.kind !== 'undecided';
  }

  #decideTransactions(): boolean {
    const verdict = orderTransactions(this.#operations);
    // Prefer a violation within one key, which has a shorter explanation.
    if (verdict.kind === 'ok' || this.#decideParts(singleKeysOf(this.#operations))) return true;
    if (verdict.kind === 'violated') this.#violate(verdict.evidence, null);
    return verdict.kind === 'violated';
  }

  /** Looks for a single account or key that is not linearizable by itself, and records it as the violation. */
  #decideParts(parts: readonly SingleKey[]): boolean {
    for (const { model, operations } of parts) {
      const violation = violationOf(model, operations, PART_STEPS);
      if (violation === null) continue;
      // Map the violation back to the original operations: an access's `at` is its transaction's plus a fraction.
      const lines = new Set(operations.map(({ at }) => Math.floor(at)));
      this.#violate(
        this.#operations.filter(({ at }) => lines.has(at)),
        null,
        violation,
      );
      return true;
    }
    return false;
  }

  #violate(
    suspects: readonly Operation[],
    certificate: Certificate | null,
    single: Violation | null = null,
  ): void {
    const { key } = this;
    this.#violation = { model: this.#model, key, part: this.#operations, suspects, single, certificate };
  }
}
