import { digest } from '../base/digest.ts';
import { canonical, freeze } from '../base/json.ts';
import { memoizeLast } from '../base/memoize.ts';
import { unorderedKeysOf } from '../base/table.ts';
import type { NodeId } from '../sim/operation.ts';
import type { Simulation, World, WriteSnapshot } from './api.ts';
import { keySnapshots, storageViews } from './key-snapshot.ts';

/** The snapshots are paid for in virtual time, and the cost of this much time can be spent at once. Milliseconds. */
const BURST_MS = 20_000;

export type SnapshotLogState = { readonly taken: readonly WriteSnapshot[]; readonly paidUntil: number };

/**
 * Records what the cluster held under a key just before each write, because the write may destroy the evidence that an
 * earlier one was lost. Under heavy load it skips some, which bounds both its size and the work per virtual second.
 */
export class SnapshotLog {
  readonly #taken: WriteSnapshot[];
  #paidUntil: number;

  constructor({ taken, paidUntil }: SnapshotLogState = { taken: [], paidUntil: -BURST_MS }) {
    this.#taken = taken.map(freeze);
    this.#paidUntil = paidUntil;
  }

  /** Not copied. */
  get state(): SnapshotLogState {
    return { taken: this.#taken, paidUntil: this.#paidUntil };
  }

  beforeWrite(simulation: Simulation, node: NodeId, key: string): void {
    const { world, now } = simulation;
    if (world.node(node).paused || (this.#paidUntil > now && !this.#isNewPartition(world))) return;
    const views = storageViews(simulation);
    const snapshot = keySnapshots(simulation, views)(key);
    const position = world.operations.length;
    this.#taken.push(freeze({ ...snapshot, position, side: sideOf(world, node) }));
    const countKeys = memoizeLast((data: object) => unorderedKeysOf(data).length);
    const inspected = [...views.values()].reduce((sum, { data }) => sum + 1 + countKeys(data), 0);
    const cost = inspected + (canonical(snapshot).length >> 2) + (position >> 4);
    this.#paidUntil = Math.max(this.#paidUntil, now - BURST_MS) + cost;
  }

  /** The first write of a partition is never skipped: the narrator counts each side's writes from it. */
  #isNewPartition(world: World): boolean {
    return world.wholeSince === null && this.#taken.at(-1)?.side?.partition !== partitionId(world);
  }
}

/** Changes whenever the sides may have: a cut between groups follows their members. */
export function partitionId({ faults, groups }: World): string {
  return digest([faults.flatMap(({ id, kind }) => (kind === 'link' ? [] : [id])), groups]);
}

function sideOf(world: World, node: NodeId): WriteSnapshot['side'] {
  if (world.wholeSince !== null) return null;
  const side = [node];
  const others = new Set(world.nodes.filter((other) => other !== node));
  for (const member of side) {
    for (const other of others) {
      if (world.isCut(member, other, 'clients') && world.isCut(member, other)) continue;
      others.delete(other);
      side.push(other);
    }
  }
  const first = world.nodes.find((one) => !others.has(one)) ?? node;
  return { partition: partitionId(world), first };
}
