import type { Guarantee } from '../consistencies.ts';
import { byCall, byKey, hasReturned, type Operation } from '../history.ts';
import { isWrite, type Sources } from '../sources.ts';
import type { Contradiction } from './causal.ts';
import { Graph } from './graph.ts';
import type { Relations } from './relations.ts';

/**
 * Checks whether each key's writes have a version order under which a guarantee holds in every session (one client's
 * operations). The store may choose that order regardless of real time. Each session constrains it:
 *
 * - read your writes: a version that it wrote is no newer than one that it reads later;
 * - monotonic reads: a version that it read is no newer than one that it reads later;
 * - monotonic writes: its writes are in program order;
 * - writes follow reads: a version that it read precedes its later writes.
 *
 * Only reads can show the order of writes, so the last two also require all reads to be monotonic.
 * The guarantee is violated exactly when the constraints form a cycle. `isTested`: its own rule applied somewhere.
 */
export function sessionContradiction(
  { sources, sessions }: Relations,
  guarantee: Guarantee,
): { readonly isTested: boolean; readonly contradiction: Contradiction } {
  const constraints = new ConstraintGraph(sources);
  let isTested = false;
  const isAboutWrites = guarantee === 'monotonic-writes' || guarantee === 'writes-follow-reads';
  for (const session of sessions) {
    for (const operations of byKey(session).values()) {
      if (constraints.add(operations, guarantee)) isTested = true;
      if (isAboutWrites) constraints.add(operations, 'monotonic-reads');
    }
  }
  return { isTested, contradiction: constraints.contradiction() };
}

/** For each guarantee, whether the earlier and the later operation of a constraint are writes (true) or reads. */
const CONSTRAINT_ENDS: Readonly<Record<Guarantee, readonly [fromWrite: boolean, toWrite: boolean]>> = {
  'read-your-writes': [true, false],
  'monotonic-reads': [false, false],
  'monotonic-writes': [true, true],
  'writes-follow-reads': [false, true],
};

/**
 * The constraints as a graph over versions. A version is the write that produced it, or null for the initial value. An
 * edge says that one version is older than another, and `by` holds the operations that demand it. For read-your-writes,
 * an auxiliary node (a `point`) stands for all of a session's writes so far, which avoids an edge for every pair.
 * The other guarantees create such nodes too, even for reads, but no edge leads from them back to a version.
 */
class ConstraintGraph {
  readonly #sources: Sources;
  readonly #versions = new Map<Operation | null, number>();
  readonly #operationAt: (Operation | null)[] = [];
  readonly #edges: { readonly from: number; readonly to: number; readonly by: readonly Operation[] }[] = [];

  constructor(sources: Sources) {
    this.#sources = sources;
    for (const [reader, source] of sources) {
      // A compare-and-set follows the version that it replaced.
      if (reader.kind === 'cas') this.#constrain(source, reader, [reader]);
    }
  }

  /** Adds the constraints from one session's operations on one key. Returns whether the guarantee applied to any. */
  add(operations: readonly Operation[], guarantee: Guarantee): boolean {
    const [fromWrite, toWrite] = CONSTRAINT_ENDS[guarantee];
    const before: Operation[] = [];
    const points: number[] = [];
    let isTested = false;
    for (const operation of operations) {
      const isTarget = toWrite ? isWrite(operation) : this.#sources.has(operation);
      const latest = before.at(-1);
      if (isTarget && latest !== undefined) {
        isTested = true;
        if (guarantee === 'read-your-writes') this.#constrainOwnWrites(before, points, operation);
        else
          this.#constrain(this.#version(latest, fromWrite), this.#version(operation, toWrite), [
            latest,
            operation,
          ]);
      }
      // Only a completed operation of the right kind constrains the session's later ones.
      if (!hasReturned(operation) || !(fromWrite ? isWrite(operation) : this.#sources.has(operation)))
        continue;
      before.push(operation);
      points.push(this.#addAuxiliaryNode(points.at(-1), operation));
    }
    return isTested;
  }

  contradiction(): Contradiction {
    const graph = new Graph<readonly Operation[]>(this.#operationAt.length);
    for (const { from, to, by } of this.#edges) graph.add(from, to, by);
    // The initial value is older than every write.
    for (const node of this.#versions.values()) {
      const unwritten = this.#versions.get(null);
      if (unwritten !== undefined && node !== unwritten) graph.add(unwritten, node, []);
    }
    const cycle = graph.circle();
    if (cycle === null) return null;
    const named = cycle.flatMap((node, index) => {
      const why = graph.why(node, cycle[(index + 1) % cycle.length] as number) ?? [];
      return [...why, ...[this.#operationAt[node] ?? null].filter((each) => each !== null)];
    });
    return byCall([...new Set(named)]);
  }

  #version(operation: Operation, isWritten: boolean): Operation | null {
    return isWritten ? operation : (this.#sources.get(operation) ?? null);
  }

  #constrain(before: Operation | null, after: Operation | null, by: readonly Operation[]): void {
    // Skip a self-edge, unless the later operation, which `by` lists last, wrote the version that was read before it.
    if (before === after && by.at(-1) !== after) return;
    this.#edges.push({ from: this.#node(before), to: this.#node(after), by });
  }

  /** Every version that the session wrote must precede the one that it now reads, except that version itself. */
  #constrainOwnWrites(written: readonly Operation[], points: readonly number[], reader: Operation): void {
    const version = this.#sources.get(reader) ?? null;
    const own = version === null ? -1 : written.lastIndexOf(version);
    const point = own === -1 ? points.at(-1) : points[own - 1];
    if (point !== undefined) this.#edges.push({ from: point, to: this.#node(version), by: [reader] });
    if (own === -1) return;
    for (const newer of written.slice(own + 1)) this.#constrain(newer, version, [newer, reader]);
  }

  /** Adds an auxiliary node after `write` (a read, under two guarantees) and the previous auxiliary node. */
  #addAuxiliaryNode(point: number | undefined, write: Operation): number {
    const next = this.#operationAt.push(null) - 1;
    this.#edges.push({ from: this.#node(write), to: next, by: [write] });
    if (point !== undefined) this.#edges.push({ from: point, to: next, by: [] });
    return next;
  }

  #node(version: Operation | null): number {
    const known = this.#versions.get(version);
    if (known !== undefined) return known;
    const node = this.#operationAt.push(version) - 1;
    this.#versions.set(version, node);
    return node;
  }
}
