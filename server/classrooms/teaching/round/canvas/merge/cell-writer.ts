import { isRunning } from '#shared/analysis/network/sides.ts';
import { lookUp } from '#shared/base/table.ts';
import { cellKey, cellOf, type Picture } from '#shared/boards/canvas/picture.ts';
import { runningNodesOf } from '#shared/boards/down-nodes.ts';
import { groupBy } from '#shared/base/group-by.ts';
import type { World } from '#shared/engine/api.ts';
import type { NodeId, OperationRecord } from '#shared/sim/operation.ts';
import type { Cluster } from '#server/clusters/cluster.ts';
import { writeMerges } from '../../../write-merges.ts';

/** A version to keep, and the node that should write it. */
type CellWrite = { readonly keep: string; readonly node: NodeId };

/** The time for a merge to reach the other nodes, and the longest wait for its answer. Virtual milliseconds. */
const SPREAD_MS = 300;
const ANSWER_MAX_MS = 15_000;
/** A cell gets at most this many merge requests. After the first `QUICK_MERGES`, each has twice as long to spread. */
const MERGES_MAX = 7;
const QUICK_MERGES = 2;

/** Sends the merge requests for a picture's cells. It knows those that were recorded when it was created. */
export class CellWriter {
  readonly #cluster: Cluster;
  readonly #picture: Picture;
  readonly #merges: ReadonlyMap<number | null, readonly OperationRecord[]>;
  #running: readonly NodeId[] | null = null;

  constructor(cluster: Cluster, picture: Picture) {
    this.#cluster = cluster;
    this.#picture = picture;
    const merges = this.#world.operations.filter(({ kind }) => kind === 'merge');
    this.#merges = groupBy(merges, ({ key }) => cellOf(key, picture));
  }

  /** Whether a merge of the cell is so recent that the picture may not show its effect yet. */
  isSpreading(cell: number): boolean {
    const world = this.#world;
    const merges = this.#mergesOf(cell);
    const spreadMs = SPREAD_MS * 2 ** Math.max(0, Math.min(merges.length, MERGES_MAX) - QUICK_MERGES);
    return merges.some(({ node, invoked, returned }) => {
      const answerMs = isRunning(world, node) ? ANSWER_MAX_MS : 0;
      return (returned ?? invoked + answerMs) + spreadMs > world.now;
    });
  }

  hasAttemptsLeft(cell: number): boolean {
    return this.#mergesOf(cell).length < MERGES_MAX;
  }

  /** What the nodes that merged a cell hold now. Concurrent versions show there first. */
  versionsAtWriters(cell: number): string[] {
    return this.#mergesOf(cell)
      .filter(({ node }) => isRunning(this.#world, node))
      .flatMap(({ node }) => this.#versionsAt(node, cell));
  }

  /**
   * A merge replaces only the versions that its node holds, so a node that has all `versionCount` stands in for one
   * that missed some. Each earlier merge of the cell gives this write a new request ID, so a failed one can be retried.
   */
  settle(cell: number, { keep, node: preferred }: CellWrite, versionCount: number): Promise<boolean> {
    const running = this.#runningNodes;
    const candidates = running.includes(preferred) ? [preferred, ...running] : running;
    const node = candidates.find((one) => this.#versionsAt(one, cell).length >= versionCount) ?? preferred;
    return this.#write(cell, `${this.#mergesOf(cell).length}-keep`, [{ keep, node }]);
  }

  /** Writes several versions at the same moment. The request IDs are fixed, so a cell gets these writes once. */
  writeConcurrently(cell: number, writes: readonly CellWrite[]): Promise<boolean> {
    return this.#write(cell, 'pair', writes);
  }

  get #world(): World {
    return this.#cluster.sequencer.simulation.world;
  }

  get #runningNodes(): readonly NodeId[] {
    return (this.#running ??= runningNodesOf(this.#world));
  }

  #versionsAt(node: NodeId, cell: number): string[] {
    const key = cellKey(this.#picture, cell);
    const values = lookUp(this.#world.view(node, key).data, key)?.values ?? [];
    return values.flatMap((value) => (value === null ? [] : String(value)));
  }

  #mergesOf(cell: number): readonly OperationRecord[] {
    return this.#merges.get(cell) ?? [];
  }

  /** Resolves to whether the writes are recorded. Throws OutcomeUnknown. */
  async #write(cell: number, attempt: string, writes: readonly CellWrite[]): Promise<boolean> {
    const key = cellKey(this.#picture, cell);
    // One node would put two writes in order, so each needs its own. Another stands in for a node that is down.
    const running = this.#runningNodes;
    const own = writes.map(({ node }, i) =>
      running.includes(node) && writes.findIndex((write) => write.node === node) === i ? node : undefined,
    );
    const standIns = running.filter((node) => !own.includes(node));
    const merges = writes.flatMap(({ keep }, i) => {
      const node = own[i] ?? standIns.shift() ?? running[0];
      return node === undefined ? [] : [{ node, operation: { kind: 'merge', key, value: keep } as const }];
    });
    if (merges.length === 0) return false;
    return (await writeMerges(this.#cluster, `cell-${this.#picture.number}-${cell}-${attempt}`, merges)).ok;
  }
}
