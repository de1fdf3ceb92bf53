import { equal } from '#shared/base/json.ts';
import type { Table } from '#shared/base/table.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import type { Holding, Siblings, VersionId } from '../log.ts';

type Item = VersionId | Siblings;

/** By `identityOf` an item. */
type Counts = Map<number | string, number>;

export const HOLDS_NOTHING: Holding = [[], [], []];

/** What each node holds of one key. It counts each version's holders, so that few steps have to visit every node. */
export class Holders {
  readonly #holdings = new Map<NodeId, Holding>();
  readonly #copyCounts: Counts = new Map();
  readonly #siblingCounts: Counts = new Map();
  readonly #hintCounts: Counts = new Map();

  get(node: NodeId): Holding {
    return this.#holdings.get(node) ?? HOLDS_NOTHING;
  }

  /** Returns whether an item gained its first holder or lost its last, in any part. */
  set(node: NodeId, holding: Holding): boolean {
    const before = this.get(node);
    if (equal(before, holding)) return false;
    const [copiesBefore, siblingsBefore, hintsBefore] = before;
    const [copies, siblings, hints] = holding;
    const haveCopiesChanged = recount(this.#copyCounts, copiesBefore, copies);
    const haveSiblingsChanged = recount(this.#siblingCounts, siblingsBefore, siblings);
    const haveHintsChanged = recount(this.#hintCounts, hintsBefore, hints);
    if (equal(holding, HOLDS_NOTHING)) this.#holdings.delete(node);
    else this.#holdings.set(node, holding);
    return haveCopiesChanged || haveSiblingsChanged || haveHintsChanged;
  }

  /** What these nodes hold together, in the order of each item's first holder. */
  heldBy(nodes: readonly NodeId[]): Holding {
    const collect = <T extends Item>(counts: Counts, partOf: (holding: Holding) => readonly T[]): T[] => {
      const items = new Map<number | string, T>();
      for (const node of nodes) {
        if (items.size === counts.size) break;
        for (const item of partOf(this.get(node))) items.set(identityOf(item), item);
      }
      return [...items.values()];
    };
    return [
      collect(this.#copyCounts, ([copies]) => copies),
      collect(this.#siblingCounts, ([, siblings]) => siblings),
      collect(this.#hintCounts, ([, , hints]) => hints),
    ];
  }

  toTable(): Table<Holding> {
    return Object.fromEntries(this.#holdings);
  }
}

function identityOf(item: Item): number | string {
  return typeof item === 'number' ? item : item.join();
}

/** Returns whether an item was counted for the first time, or no longer is. */
function recount(counts: Counts, before: readonly Item[], after: readonly Item[]): boolean {
  const sizeBefore = counts.size;
  for (const item of after) {
    const id = identityOf(item);
    counts.set(id, (counts.get(id) ?? 0) + 1);
  }
  const sizeWithBoth = counts.size;
  for (const item of before) {
    const id = identityOf(item);
    const count = (counts.get(id) ?? 0) - 1;
    if (count > 0) counts.set(id, count);
    else counts.delete(id);
  }
  return sizeWithBoth !== sizeBefore || sizeWithBoth !== counts.size;
}
