import { byCall, byKey, hasReturned, type Operation } from '../history.ts';
import type { Contradiction } from './causal.ts';
import { uniqueByCall, isLook, type Collections } from './collections.ts';
import type { WeakResult, WeakModel } from './contradiction.ts';
import { Graph } from './graph.ts';
import { programOrderEdges } from './relations.ts';
import { visibleSessions } from './visible-sessions.ts';

/**
 * Checks a weak model on sets and lists of unique items. A "put" is an add or an append, and a "look" is a read or a
 * `contains`. A look reveals which puts its replica had applied (`shown`) and which not (`lacking`), so every model is
 * decided in polynomial time, even sequential consistency.
 */
export function visibilityContradiction(
  collections: Collections,
  model: WeakModel,
  bound: number,
): WeakResult {
  switch (model) {
    case 'sequential':
      return tested(cycleOf(collections, orderGraph(collections, true)));
    case 'causal-convergence':
      return tested(causal(collections) ?? cycleOf(collections, orderGraph(collections, false)));
    case 'causal':
      return tested(causal(collections));
    case 'bounded-staleness':
      return tested(boundedStaleness(collections, bound));
    case 'eventual':
      return converges(collections, bound);
    default:
      return visibleSessions(collections, model);
  }
}

function tested(contradiction: Contradiction): WeakResult {
  return { isTested: true, contradiction };
}

/** The graph of program order and visibility. */
function causalGraph({ operations, sessions, shown }: Collections): Ordering {
  const graph = new Graph<Operation | null>(operations.length);
  const numbers = new Map(operations.map((operation, number) => [operation, number]));
  const add = (from: Operation, to: Operation, why: Operation | null = null) =>
    graph.add(numbers.get(from) ?? -1, numbers.get(to) ?? -1, why);
  for (const session of sessions)
    for (const [before, after] of programOrderEdges(session)) add(before, after);
  for (const [look, puts] of shown) for (const put of puts) add(put, look);
  return { graph, numbers, add };
}

/**
 * A graph of which operation must precede which. `numbers` gives an operation's node, and an edge's label (`why`) is
 * the read that revealed the order, if there is one. A cycle is a violation.
 */
type Ordering = {
  readonly graph: Graph<Operation | null>;
  readonly numbers: ReadonlyMap<Operation, number>;
  readonly add: (from: Operation, to: Operation, why?: Operation | null) => void;
};

/** The causal graph, plus each list's item order and, if `isSequential`, each look before the puts that it missed. */
function orderGraph(collections: Collections, isSequential: boolean): Ordering {
  const ordering = causalGraph(collections);
  const { shown, lacking, isOrdered } = collections;
  for (const [look, puts] of shown) {
    if (isOrdered(look.key)) {
      puts.forEach((put, place) => {
        const before = puts[place - 1];
        if (before !== undefined) ordering.add(before, put, look);
      });
    }
    if (isSequential) for (const put of lacking.get(look) ?? []) ordering.add(look, put);
  }
  return ordering;
}

function cycleOf({ operations }: Collections, { graph }: Ordering): Contradiction {
  const cycle = graph.circle();
  if (cycle === null) return null;
  const named = cycle.flatMap((node, index) => {
    const why = graph.why(node, cycle[(index + 1) % cycle.length] as number) ?? null;
    return [operations[node] as Operation, ...(why === null ? [] : [why])];
  });
  return byCall([...new Set(named)]);
}

/** Causal consistency: a look returns every put in its causal past, and a list's order respects causality. */
function causal(collections: Collections): Contradiction {
  const { shown, lacking, isOrdered } = collections;
  const ordering = causalGraph(collections);
  const order = ordering.graph.sorted();
  if (order === null) return cycleOf(collections, ordering);
  const past = new CausalPast(collections, order, ordering);
  const checked = new Map<string, readonly Operation[]>();
  for (const [look, puts] of shown) {
    const missing = lacking.get(look)?.find((put) => past.includes(look, put));
    if (missing !== undefined) return past.way(missing, look);
    if (!isOrdered(look.key)) continue;
    // Skip the prefix that this list shares with the previous one checked, unless it has nothing beyond that prefix.
    const before = checked.get(look.key) ?? [];
    const isNew = (place: number) => before[place] !== puts[place];
    const start = puts.findIndex((_, place) => isNew(place));
    for (let place = Math.max(start, 0); place < puts.length; place++) {
      const late = puts[place] as Operation;
      // An item must not be listed before one that is in its causal past.
      const early = puts.slice(0, place).find((put) => past.includes(put, late));
      if (early !== undefined) return uniqueByCall(...past.way(late, early), look);
    }
    checked.set(look.key, puts);
  }
  return null;
}

/** The puts in each operation's causal past, as a bit matrix. */
class CausalPast {
  readonly #operations: readonly Operation[];
  readonly #ordering: Ordering;
  readonly #places: ReadonlyMap<Operation, number>;
  readonly #width: number;
  readonly #bits: Int32Array;

  constructor({ operations }: Collections, order: readonly number[], ordering: Ordering) {
    this.#operations = operations;
    this.#ordering = ordering;
    const puts = operations.filter((operation) => !isLook(operation));
    this.#places = new Map(puts.map((put, place) => [put, place]));
    this.#width = (puts.length + 31) >> 5;
    this.#bits = new Int32Array(operations.length * this.#width);
    for (const node of order) this.#propagate(node);
  }

  includes(later: Operation, put: Operation): boolean {
    const place = this.#places.get(put) ?? 0;
    const word = (this.#ordering.numbers.get(later) ?? 0) * this.#width + (place >> 5);
    return ((this.#bits[word] as number) & (1 << (place & 31))) !== 0;
  }

  /** The two operations, and those on the causal path between them. */
  way(put: Operation, later: Operation): Operation[] {
    const { graph, numbers } = this.#ordering;
    const between = graph.way(numbers.get(put) ?? 0, numbers.get(later) ?? 0);
    return uniqueByCall(put, ...between.map((node) => this.#operations[node] as Operation), later);
  }

  #propagate(node: number): void {
    const bits = this.#bits;
    const width = this.#width;
    const place = this.#places.get(this.#operations[node] as Operation);
    for (const next of this.#ordering.graph.successors(node)) {
      const to = next * width;
      for (let i = 0; i < width; i++)
        bits[to + i] = (bits[to + i] as number) | (bits[node * width + i] as number);
      if (place === undefined) continue;
      const word = to + (place >> 5);
      bits[word] = (bits[word] as number) | (1 << (place & 31));
    }
  }
}

/** Finds a look that misses a put acknowledged more than `bound` earlier. */
function boundedStaleness({ lacking, sessions }: Collections, bound: number): Contradiction {
  const kept = new Set(sessions.flat());
  for (const [look, puts] of lacking) {
    const put = puts.find((each) => kept.has(each) && each.ret < look.call - bound);
    if (put !== undefined) return uniqueByCall(put, look);
  }
  return null;
}

/** Reads that begin more than `quiet` after their key's last put must agree, and include every acknowledged put. */
function converges({ sessions, shown, lacking, isOrdered }: Collections, quiet: number): WeakResult {
  let isTested = false;
  for (const part of byKey(sessions.flat()).values()) {
    const puts = part.filter((each) => !isLook(each));
    const last = puts.reduce(
      (time, { call, ret }) => Math.max(time, ret === Infinity ? call : ret),
      -Infinity,
    );
    const late = part.filter((look) => look.kind === 'read' && look.call > last + quiet);
    const [one] = late;
    if (one === undefined || puts.length === 0) continue;
    isTested = true;
    const resultKey = (look: Operation) => {
      const positions = (shown.get(look) ?? []).map(({ at }) => at);
      return (isOrdered(look.key) ? positions : positions.sort((a, b) => a - b)).join();
    };
    const other = late.find((look) => resultKey(look) !== resultKey(one));
    if (other !== undefined) return tested(uniqueByCall(one, other));
    const lost = lacking.get(one)?.find((put) => hasReturned(put) && puts.includes(put));
    if (lost !== undefined) return tested(uniqueByCall(lost, one));
  }
  return { isTested, contradiction: null };
}
