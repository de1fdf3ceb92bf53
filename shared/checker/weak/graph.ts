/** The search for a short cycle stops after finding this many, each shorter than the last. */
const MAX_CYCLES_TRIED = 20;

/** A directed graph over numbered nodes. Each edge carries a label that says why it exists. */
export class Graph<Label = undefined> {
  readonly #next: Map<number, Label>[];

  constructor(size: number) {
    this.#next = Array.from({ length: size }, () => new Map<number, Label>());
  }

  add(from: number, to: number, why: Label): void {
    const edges = this.#next[from];
    if (edges !== undefined && !edges.has(to)) edges.set(to, why);
  }

  /** The edge's label, or undefined if there is no such edge. */
  why(from: number, to: number): Label | undefined {
    return this.#next[from]?.get(to);
  }

  successors(node: number): Iterable<number> {
    return this.#next[node]?.keys() ?? [];
  }

  /** A topological order of the nodes, or null if there is a cycle. */
  sorted(): number[] | null {
    const order = this.#kahnOrder(this.#next);
    return order.length === this.#next.length ? order : null;
  }

  /** A short cycle (the shortest through its first node), or null if the graph is acyclic. */
  circle(): number[] | null {
    let best: number[] | null = null;
    let tried = 0;
    for (const start of this.#cycleCandidates()) {
      const path = this.#shortestCycle(start, best?.length ?? Infinity);
      if (path === null) continue;
      best = path;
      if (++tried === MAX_CYCLES_TRIED || best.length === 2) break;
    }
    return best;
  }

  /** The inner nodes of the shortest path, in reverse order. Empty if there is no path. */
  way(from: number, to: number): number[] {
    const cameFrom = new Map<number, number>([[from, from]]);
    const queue = [from];
    for (let i = 0; i < queue.length && !cameFrom.has(to); i++) {
      const node = queue[i] as number;
      for (const next of this.successors(node)) {
        if (cameFrom.has(next)) continue;
        cameFrom.set(next, node);
        queue.push(next);
      }
    }
    const path: number[] = [];
    for (let at = cameFrom.get(to) ?? from; at !== from; at = cameFrom.get(at) as number) path.push(at);
    return path;
  }

  /** The shortest cycle through `start`, or null if none has fewer than `limit` nodes. */
  #shortestCycle(start: number, limit: number): number[] | null {
    const cameFrom = new Map<number, number>();
    const lengths = new Map([[start, 1]]);
    const queue = [start];
    for (let i = 0; i < queue.length; i++) {
      const node = queue[i] as number;
      const length = lengths.get(node) as number;
      if (length >= limit) return null;
      for (const next of this.successors(node)) {
        if (next === start) {
          const path = [node];
          for (let at = node; at !== start;) path.push((at = cameFrom.get(at) as number));
          return path.reverse();
        }
        if (lengths.has(next)) continue;
        lengths.set(next, length + 1);
        cameFrom.set(next, node);
        queue.push(next);
      }
    }
    return null;
  }

  /** The nodes that are both reachable from a cycle and able to reach one: those on cycles or between them. */
  #cycleCandidates(): number[] {
    const before = new Set(this.#kahnOrder(this.#next));
    if (before.size === this.#next.length) return [];
    const reversed = this.#next.map(() => new Map<number, unknown>());
    this.#next.forEach((edges, from) => {
      for (const to of edges.keys()) reversed[to]?.set(from, undefined);
    });
    const behind = new Set(this.#kahnOrder(reversed));
    return [...this.#next.keys()].filter((node) => !before.has(node) && !behind.has(node));
  }

  /** Kahn's algorithm: the nodes that no cycle reaches, in topological order. */
  #kahnOrder(edges: readonly ReadonlyMap<number, unknown>[]): number[] {
    const inDegree = new Int32Array(edges.length);
    for (const outgoing of edges)
      for (const to of outgoing.keys()) inDegree[to] = (inDegree[to] as number) + 1;
    const order: number[] = [];
    inDegree.forEach((count, node) => void (count === 0 && order.push(node)));
    for (let i = 0; i < order.length; i++) {
      for (const to of edges[order[i] as number]?.keys() ?? []) {
        inDegree[to] = (inDegree[to] as number) - 1;
        if (inDegree[to] === 0) order.push(to);
      }
    }
    return order;
  }
}
