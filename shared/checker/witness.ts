// Explains a linearizability violation in three steps: find the earliest time at which the history is not linearizable,
// cut the history off there, and shrink what remains to a few operations (the witness).

import { byCall, isReadOnly, canonicalText, type Model, type Operation } from './history.ts';
import { firstViolationTime } from './live.ts';
import { isLinearizable, violationOf, type Violation } from './linearizable.ts';
import { valueSeenBy, valueWritten } from './models/register.ts';
import { isWrite } from './sources.ts';

/**
 * A set of operations that is not linearizable. If `isMinimal`, relaxing any one of them makes it linearizable. A
 * relaxed read is omitted. A relaxed update may have happened at any time, or never.
 */
export type Witness = {
  readonly operations: readonly Operation[];
  /** For a register: further writes, each the sole writer of a value that was read here. Their timing is irrelevant. */
  readonly context: readonly Operation[];
  /** When the violation occurred. If `isMinimal`, every earlier prefix of the object's history is linearizable. */
  readonly brokenAt: number;
  /** False if a check gave up while finding `brokenAt` or while shrinking. */
  readonly isMinimal: boolean;
};

/** The step budget for finding the suspects. Each successive check by a `BudgetedChecker` gets a smaller fraction. */
const EXPLAIN_STEPS = 4_000_000;

/** Finds the time of a violation and a witness for it, which is minimal unless a check gives up. */
export function explain({ model, suspects, part, single }: Violation): Witness {
  const checker = new BudgetedChecker(model);
  const singleWitness = single === null ? null : explain(single);
  const brokenAt = violationTime(part, singleWitness?.operations ?? suspects, checker);
  const known = upTo(part, brokenAt);
  const initialSuspects = suspectsAt(brokenAt, known, model, singleWitness);
  const kept = shrink(known, initialSuspects, checker);
  const byPosition = new Map(part.map((operation) => [operation.at, operation]));
  const original = (operation: Operation) => byPosition.get(operation.at) ?? operation;
  const operations = byCall(kept.map(original));
  return { operations, context: contextOf(operations, part), brokenAt, isMinimal: checker.wasEnough };
}

/** Where shrinking starts: `singleWitness` if it broke at the same time, else a recheck's suspects or all `known`. */
function suspectsAt(
  brokenAt: number,
  known: readonly Operation[],
  model: Model,
  singleWitness: Witness | null,
): readonly Operation[] {
  if (singleWitness?.brokenAt === brokenAt) {
    // The integer part of `at` identifies the original transfer or transaction (single-keys.ts).
    const lines = new Set(singleWitness.operations.map(({ at }) => Math.floor(at)));
    return known.filter(({ at }) => lines.has(at));
  }
  return violationOf(model, known, EXPLAIN_STEPS)?.suspects ?? known;
}

/** Runs repeated linearizability checks with a decreasing step budget, and records whether any ran out. */
class BudgetedChecker {
  wasEnough = true;
  readonly #model: Model;
  #checks = 0;

  constructor(model: Model) {
    this.#model = model;
  }

  get isRegister(): boolean {
    return this.#model === 'register' || this.#model === 'kv';
  }

  /** True if the operations are definitely not linearizable. */
  isBroken(operations: readonly Operation[]): boolean {
    this.#checks++;
    const steps = Math.floor(EXPLAIN_STEPS / (8 + this.#checks));
    const answer = isLinearizable(this.#model, operations, steps);
    if (answer === null) this.wasEnough = false;
    return answer === false;
  }
}

/** The earliest return time at which the history is not linearizable: by replay (live.ts), or else by bisection. */
function violationTime(
  part: readonly Operation[],
  suspects: readonly Operation[],
  checker: BudgetedChecker,
): number {
  const replayed = checker.isRegister ? firstViolationTime(part) : null;
  if (replayed !== null) return replayed;
  const last = suspects.reduce((time, { ret }) => (ret === Infinity ? time : Math.max(time, ret)), -Infinity);
  const times = [...new Set(part.map(({ ret }) => ret))].filter((time) => time <= last).sort((a, b) => a - b);
  // Once a prefix is not linearizable, no later one is.
  let low = 0;
  let high = times.length - 1;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (checker.isBroken(upTo(part, times[middle] as number))) high = middle;
    else low = middle + 1;
  }
  return times[low] ?? last;
}

/** The history as known at `time`. Pending operations lose their outcome, or are dropped if read-only. */
export function upTo(operations: readonly Operation[], time: number): Operation[] {
  return operations.flatMap((operation) => {
    if (operation.call > time) return [];
    if (operation.ret <= time) return [operation];
    return isReadOnly(operation) ? [] : [{ ...operation, ret: Infinity, out: null }];
  });
}

/** Relaxes an operation: a read-only one is omitted, and any other may have happened at any time, or never. */
function relaxed(operation: Operation): Operation[] {
  return isReadOnly(operation) ? [] : [{ ...operation, call: -Infinity, ret: Infinity, out: null }];
}

/**
 * Relaxes as many operations as possible, large groups first. An operation that could not be relaxed cannot be later
 * either, when fewer are kept, so one final check per operation is enough.
 */
function shrink(
  known: readonly Operation[],
  suspects: readonly Operation[],
  checker: BudgetedChecker,
): Operation[] {
  let kept = new Set(suspects);
  const isViolated = () => checker.isBroken(relaxAllBut(known, kept));
  // With repeated values, the suspects alone may not suffice without the other writes of those values.
  if (kept.size < known.length && !isViolated()) kept = new Set(known);
  // Try dropping reads first: an acknowledged write explains more than a read of its value.
  const order = [...kept].sort((a, b) => Number(isReadOnly(b)) - Number(isReadOnly(a)));
  for (let size = Math.ceil(order.length / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    for (let start = 0; start < order.length; start += size) {
      const group = order.slice(start, start + size).filter((each) => kept.has(each));
      for (const each of group) kept.delete(each);
      if (group.length === 0 || isViolated()) continue;
      for (const each of group) kept.add(each);
    }
  }
  return known.filter((each) => kept.has(each));
}

/** Relaxes every operation that is not in `kept`. */
export function relaxAllBut(known: readonly Operation[], kept: ReadonlySet<Operation>): Operation[] {
  return byCall(known.flatMap((each) => (kept.has(each) ? [each] : relaxed(each))));
}

function contextOf(operations: readonly Operation[], part: readonly Operation[]): Operation[] {
  if (part.some(({ kind }) => !['read', 'write', 'cas'].includes(kind))) return [];
  const seen = new Set(operations.flatMap(valueSeenBy));
  const writers = part.filter((each) => isWrite(each) && seen.has(canonicalText(valueWritten(each))));
  return writers.filter((writer) => {
    const value = canonicalText(valueWritten(writer));
    const sameValue = writers.filter((other) => canonicalText(valueWritten(other)) === value);
    return sameValue.length === 1 && !operations.includes(writer);
  });
}
