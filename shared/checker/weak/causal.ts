import { hasReturned, type Operation } from '../history.ts';
import { isWrite } from '../sources.ts';
import { Graph } from './graph.ts';
import { programOrderEdges, type Relations } from './relations.ts';

/** The operations that together violate a weak model, or null if there is no violation. */
export type Contradiction = readonly Operation[] | null;

/**
 * Checks causal consistency of registers: no read returns a value that is overwritten in its causal past, which is the
 * transitive closure of each client's program order and of "reads from". `convergent` also requires one order of writes
 * that all clients agree on, as last-write-wins should give. Detects the bad patterns CyclicCO, WriteCOInitRead,
 * WriteCORead and CyclicCF of Bouajjani et al., POPL 2017, with vector clocks over the clients (sessions).
 */
export function causalContradiction(relations: Relations, convergent: boolean): Contradiction {
  const known = cache.get(relations) ?? findCausal(relations);
  cache.set(relations, known);
  return convergent ? known.convergent() : known.causal;
}

/** The results for both models. The one for causal convergence is computed only when it is asked for. */
type CausalResult = { readonly causal: Contradiction; readonly convergent: () => Contradiction };

/** Cached, because the stronger models start with the same check. */
const cache = new WeakMap<Relations, CausalResult>();

function findCausal(relations: Relations): CausalResult {
  const graph = causalGraph(relations);
  const past = pastOf(relations, graph);
  const causal = past === null ? cycleOf(relations, graph) : overwrittenRead(relations, past, graph);
  let convergent: { readonly of: Contradiction } | null = null;
  return {
    causal,
    convergent: () => {
      if (causal !== null || past === null) return causal;
      return (convergent ??= { of: conflictCycle(relations, past, graph) }).of;
    },
  };
}

/** Null if the causal order has a cycle. */
function pastOf(relations: Relations, graph: CausalGraph): CausalPast | null {
  const order = graph.sorted();
  return order === null ? null : new CausalPast(relations, order, graph);
}

/** CyclicCO: the operations on a cycle of program order and reads-from. */
function cycleOf({ operations }: Relations, graph: CausalGraph): Operation[] {
  return (graph.circle() ?? []).map((node) => operations[node] as Operation);
}

/** The chain, plus the operations on the causal path from each member to the next, which show why they are ordered. */
function withCausalPaths(
  chain: readonly Operation[],
  { operations, numbers }: Relations,
  graph: CausalGraph,
): Operation[] {
  const number = (operation: Operation | undefined) =>
    operation === undefined ? -1 : (numbers.get(operation) ?? -1);
  const path = chain.flatMap((operation, index) => graph.way(number(operation), number(chain[index + 1])));
  return [...new Set([...chain, ...path.map((node) => operations[node] as Operation)])];
}

/**
 * A conflict edge (one write must be ordered before another) is labelled with the read that implies it; others, null.
 */
type CausalGraph = Graph<Operation | null>;

/** The graph of session order and reads-from, over operation indexes. */
export function causalGraph({ operations, numbers, sources, sessions }: Relations): CausalGraph {
  const graph: CausalGraph = new Graph(operations.length);
  const add = (from: Operation, to: Operation) =>
    graph.add(numbers.get(from) as number, numbers.get(to) as number, null);
  for (const session of sessions)
    for (const [before, after] of programOrderEdges(session)) add(before, after);
  for (const [reader, source] of sources) if (source !== null) add(source, reader);
  return graph;
}

/** WriteCOInitRead and WriteCORead: the read's causal past contains a newer write of the key. */
function overwrittenRead(relations: Relations, past: CausalPast, graph: CausalGraph): Contradiction {
  for (const [reader, source] of relations.sources) {
    for (const write of past.latestWrites(reader)) {
      if (write === source || write === reader) continue;
      if (source === null) return withCausalPaths([write, reader], relations, graph);
      if (past.includes(write, source)) return withCausalPaths([source, write, reader], relations, graph);
    }
  }
  return null;
}

/** CyclicCF: every other write of the key in a read's causal past must be ordered before the write that it read. */
function conflictCycle(relations: Relations, past: CausalPast, graph: CausalGraph): Contradiction {
  const { sources, numbers, operations } = relations;
  const withConflicts = causalGraph(relations);
  for (const [reader, source] of sources) {
    if (source === null) continue;
    for (const write of past.latestWrites(reader)) {
      if (write === source || write === reader) continue;
      withConflicts.add(numbers.get(write) as number, numbers.get(source) as number, reader);
    }
  }
  const cycle = withConflicts.circle();
  if (cycle === null) return null;
  const named = cycle.flatMap((node, index) => {
    const operation = operations[node] as Operation;
    const reader = withConflicts.why(node, cycle[(index + 1) % cycle.length] ?? 0) ?? null;
    return reader === null ? [operation] : withCausalPaths([operation, reader], relations, graph);
  });
  return [...new Set(named)];
}

/** The causal past of each operation, as a vector clock over sessions. */
class CausalPast {
  readonly #relations: Relations;
  readonly #width: number;
  /** For each operation and session, how many of the session's operations are in its past, including itself. */
  readonly #clocks: Int32Array;
  /** Each operation's session, and its position there from 1. One with an unknown outcome gets its own session. */
  readonly #session: Int32Array;
  readonly #position: Int32Array;
  /** For each session and key, the writes and their positions, in ascending order. */
  readonly #writes: Map<string, { places: number[]; writes: Operation[] }>[];

  constructor(relations: Relations, order: readonly number[], graph: CausalGraph) {
    this.#relations = relations;
    const { operations } = relations;
    this.#session = new Int32Array(operations.length);
    this.#position = new Int32Array(operations.length);
    this.#writes = [];
    this.#indexSessions();
    this.#width = this.#writes.length;
    this.#clocks = new Int32Array(operations.length * this.#width);
    for (const node of order) this.#propagateClock(node, graph);
  }

  /** True if `earlier` is causally before `later`, or is the same operation. */
  includes(later: Operation, earlier: Operation): boolean {
    const { numbers } = this.#relations;
    const early = numbers.get(earlier) as number;
    const count =
      this.#clocks[(numbers.get(later) as number) * this.#width + (this.#session[early] as number)];
    return (count as number) >= (this.#position[early] as number);
  }

  /** Each session's latest write of the reader's key in the reader's past. */
  *latestWrites(reader: Operation): Generator<Operation> {
    const number = this.#relations.numbers.get(reader) as number;
    const start = number * this.#width;
    for (let session = 0; session < this.#width; session++) {
      let count = this.#clocks[start + session] as number;
      // The reader's clock counts the reader itself, which must be left out here.
      if (session === this.#session[number]) count--;
      if (count <= 0) continue;
      const found = this.#writes[session]?.get(reader.key);
      const last = found === undefined ? 0 : countUpTo(found.places, count);
      if (last > 0) yield found?.writes[last - 1] as Operation;
    }
  }

  #indexSessions(): void {
    for (const session of this.#relations.sessions) {
      this.#addSession(session.filter(hasReturned));
      for (const operation of session) if (!hasReturned(operation)) this.#addSession([operation]);
    }
  }

  #addSession(session: readonly Operation[]): void {
    const writes = new Map<string, { places: number[]; writes: Operation[] }>();
    session.forEach((operation, index) => {
      const number = this.#relations.numbers.get(operation) as number;
      this.#session[number] = this.#writes.length;
      this.#position[number] = index + 1;
      if (!isWrite(operation)) return;
      const entry = writes.get(operation.key) ?? { places: [], writes: [] };
      entry.places.push(index + 1);
      entry.writes.push(operation);
      writes.set(operation.key, entry);
    });
    this.#writes.push(writes);
  }

  /** Merges an operation's vector clock into those of its successors. */
  #propagateClock(node: number, graph: CausalGraph): void {
    const clocks = this.#clocks;
    const width = this.#width;
    const own = node * width + (this.#session[node] as number);
    clocks[own] = Math.max(clocks[own] as number, this.#position[node] as number);
    for (const next of graph.successors(node)) {
      for (let i = 0, from = node * width, to = next * width; i < width; i++, from++, to++) {
        if ((clocks[from] as number) > (clocks[to] as number)) clocks[to] = clocks[from] as number;
      }
    }
  }
}

/** The number of entries that are at most `limit`, by binary search. */
function countUpTo(ascending: readonly number[], limit: number): number {
  let low = 0;
  let high = ascending.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((ascending[middle] as number) <= limit) low = middle + 1;
    else high = middle;
  }
  return low;
}
