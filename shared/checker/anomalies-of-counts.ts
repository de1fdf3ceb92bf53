// Finds the named anomalies of a counter, for anomalies.ts. `part` is the operations on one counter, in call order. A
// `write` sets the count (the stock), a `take` is a sale, and `out` is the count that an operation returned.

import { lookUp } from '#shared/base/table.ts';
import type { Anomaly, FinalReplicaState } from './anomaly.ts';
import { byCall, hasReturned, canonicalText, type Operation } from './history.ts';
import { groupBy } from '#shared/base/group-by.ts';
import { Overwrites } from './overwrites.ts';
import { pastTense, nameOf, seconds } from './phrases.ts';

/** Counter anomalies: oversold stock, lost updates, stale reads and updates applied twice. */
export function countAnomalies(part: readonly Operation[], ending: FinalReplicaState): Anomaly[] {
  return [...oversoldStock(part), ...negativeStock(part), ...lostUpdates(part, ending), ...wrongCounts(part)];
}

/** Finds the first acknowledged sale that takes total sales above the stock. Needs a `write` and no increments. */
function oversoldStock(part: readonly Operation[]): Anomaly[] {
  const stockWrites = part.filter(({ kind }) => kind === 'write');
  if (stockWrites.length === 0) return [];
  const stock = stockWrites.reduce((sum, { value }) => sum + (value as number), 0);
  const sales: Operation[] = [];
  let sold = 0;
  for (const sale of part.filter((each) => each.kind === 'take' && hasReturned(each))) {
    sales.push(sale);
    sold += sale.value as number;
    if (sold > stock && !part.some(({ kind }) => kind === 'increment')) {
      const story = `${pastTense(sale)}: ${sold} were sold, but the stock never exceeded ${stock}.`;
      return [{ kind: 'oversold stock', operations: [...stockWrites, ...sales], story }];
    }
  }
  return [];
}

/** Finds the first result that shows a negative stock. */
function negativeStock(part: readonly Operation[]): Anomaly[] {
  const below = part.find(({ kind, out }) => kind !== 'release' && typeof out === 'number' && out < 0);
  if (below === undefined) return [];
  const sales = part.filter(
    ({ kind, value, call }) => kind === 'increment' && (value as number) < 0 && call <= below.ret,
  );
  const story = `${pastTense(below)}: ${-(below.out as number)} more were sold than were in stock.`;
  return [{ kind: 'oversold stock', operations: [...new Set([...sales, below])], story }];
}

/**
 * Reports updates that returned the same count as lost, but only as many as the final count is short of. With
 * replicas that merge their counts, two updates can return the same count and both survive.
 */
function lostUpdates(part: readonly Operation[], ending: FinalReplicaState): Anomaly[] {
  let missing = missingAmount(part, ending);
  return sameCounts(part).flatMap(([first, other]): Anomaly[] => {
    if (missing <= 0) return [];
    missing -= Math.abs(other.value as number);
    const story = `${pastTense(first)}, and ${pastTense(other)}: both got the same result, so one update was lost.`;
    return [{ kind: 'lost update', operations: byCall([first, other]), story }];
  });
}

/**
 * Pairs of updates that returned the same count, on a one-way counter (`directionOf`). The first
 * update to return a count is paired with each later one.
 */
export function sameCounts(part: readonly Operation[]): [first: Operation, other: Operation][] {
  if (directionOf(part) === 0) return [];
  const changes = part.filter((each) => isChange(each) && hasReturned(each) && typeof each.out === 'number');
  return [...groupBy(changes, ({ out }) => canonicalText(out)).values()].flatMap(([first, ...others]) =>
    others.flatMap((other): [Operation, Operation][] => (first === undefined ? [] : [[first, other]])),
  );
}

/** The acknowledged amount that the converged count lacks. Zero or less if it lacks nothing, or if that is unknown. */
function missingAmount(part: readonly Operation[], { held, since }: FinalReplicaState): number {
  const changes = part.filter((each) => isChange(each) && hasReturned(each));
  const last = changes.reduce((time, { ret }) => Math.max(time, ret), since);
  // The final count comes from the replicas themselves, and from reads that began after everything had settled.
  const kept = held === null ? [] : (lookUp(held, String(part[0]?.line.key)) ?? []).map(Number);
  const reads = part.filter((each) => each.kind === 'read' && hasReturned(each) && each.call > last);
  const counts = [...kept, ...reads.map(({ out }) => Number(out))].filter(Number.isSafeInteger);
  if (counts.length === 0 || since === Infinity || new Set(kept).size > 1) return 0;
  const acknowledged = changes.reduce((sum, { value }) => sum + Math.abs(value as number), 0);
  return acknowledged - Math.max(...counts.map((count) => directionOf(part) * (count - initialCount(part))));
}

/** Finds reads of a one-way counter that reflect less than was acknowledged before them, or more than was requested. */
function wrongCounts(part: readonly Operation[]): Anomaly[] {
  const direction = directionOf(part);
  // A shrinking counter can only be checked if the history gives its initial stock.
  const isKnown = direction === 1 || part.some(({ kind }) => kind === 'write');
  if (direction === 0 || !isKnown) return [];
  const start = initialCount(part);
  const changes = part.filter(isChange);
  const returned = new PrefixSums(changes, ({ ret }) => ret);
  const called = new PrefixSums(changes, ({ call }) => call);
  const acknowledged = new Overwrites(changes);
  return part.flatMap((read): Anomaly[] => {
    if (read.kind !== 'read' || (read.out !== null && typeof read.out !== 'number')) return [];
    const shown = direction * ((read.out ?? 0) - start);
    const before = returned.upTo(read.call, false);
    const last = acknowledged.latestBefore(read.call);
    if (last !== undefined && shown < before.sum) {
      const story = `${pastTense(read)}, although changes totalling ${before.sum} had been acknowledged, the last being ${nameOf(last)}’s at ${seconds(last.ret, last)}.`;
      return [{ kind: 'stale read', operations: byCall([last, read]), story }];
    }
    const possible = called.upTo(read.ret, true);
    if (shown <= possible.sum) return [];
    const story = `${pastTense(read)}, although the changes totalled only ${possible.sum}.`;
    return [{ kind: 'done twice', operations: byCall([...possible.last, read]), story }];
  });
}

/** Prefix sums of the updates' amounts, ordered by call time or by return time. */
class PrefixSums {
  readonly #sorted: readonly Operation[];
  readonly #times: Float64Array;
  readonly #sums: number[] = [0];

  constructor(changes: readonly Operation[], timeOf: (change: Operation) => number) {
    this.#sorted = changes
      .filter((change) => timeOf(change) < Infinity)
      .sort((a, b) => timeOf(a) - timeOf(b));
    this.#times = Float64Array.from(this.#sorted, timeOf);
    for (const { value } of this.#sorted) {
      this.#sums.push((this.#sums.at(-1) ?? 0) + Math.abs(value as number));
    }
  }

  /** The sum of the updates before `time` (or at it, if `isIncluded`), and the last of them, if any. */
  upTo(time: number, isIncluded: boolean): { readonly sum: number; readonly last: readonly Operation[] } {
    let low = 0;
    let high = this.#times.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      const at = this.#times[middle] as number;
      if (at < time || (isIncluded && at === time)) low = middle + 1;
      else high = middle;
    }
    return { sum: this.#sums[low] ?? 0, last: low === 0 ? [] : [this.#sorted[low - 1] as Operation] };
  }
}

function isChange({ kind }: Operation): boolean {
  return kind === 'increment' || kind === 'take';
}

function initialCount(part: readonly Operation[]): number {
  return part.reduce((sum, { kind, value }) => (kind === 'write' ? sum + (value as number) : sum), 0);
}

/** 1 if there are only positive increments, -1 if only positive takes. 0 otherwise, or if set after the start. */
function directionOf(part: readonly Operation[]): number {
  const changes = part.filter(isChange);
  const [first] = part;
  // The initial value is recorded as a first write that returns before time 0.
  const isSetLate = part.some((each) => each.kind === 'write' && (each !== first || !(each.ret < 0)));
  if (isSetLate || changes.length === 0) return 0;
  if (changes.every(({ kind, value }) => kind === 'take' && (value as number) > 0)) return -1;
  return changes.every(({ kind, value }) => kind === 'increment' && (value as number) > 0) ? 1 : 0;
}
