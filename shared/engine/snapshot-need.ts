import { lookUp } from '../base/table.ts';
import { isWrite, type NodeId, type OperationRecord, type OperationRequest } from '../sim/operation.ts';
import type { World } from './api.ts';

/**
 * Decides whether a write could destroy evidence about earlier ones. Most cannot, and this finds that out from the
 * history and one replica, instead of all. Its fields are only indexes: the answers depend on the world alone.
 */
export class SnapshotNeed {
  readonly #writesByKey = new Map<string, OperationRecord[]>();
  #indexed = 0;
  /** By key: the node that was last seen to hold its latest value. */
  readonly #holders = new Map<string, NodeId>();

  needsCopies(world: World, write: OperationRequest): boolean {
    const earlier = this.#writesTo(world, write.key);
    const lastIndex = earlier.findLastIndex(mayHaveEffect);
    const last = earlier[lastIndex];
    if (last === undefined) return false;
    // A reservation never replaces another, so a lost one stays missing.
    if (write.kind === 'reserve' && earlier.every(({ kind }) => kind === 'reserve')) return false;

    const isPlain = last.kind === 'write' && last.class === 'ok' && last.returned !== null;
    if (!isPlain || world.wholeSince === null || last.invoked < world.wholeSince) return true;
    // Only their versions can tell equal values apart.
    const before = earlier.findLast((other, i) => i < lastIndex && mayHaveEffect(other));
    if (last.value === write.value || last.value === before?.value) return true;
    return !this.#isStored(world, last);
  }

  #writesTo({ operations }: World, key: string): readonly OperationRecord[] {
    for (const operation of operations.slice(this.#indexed).filter(isWrite)) {
      for (const changed of new Set([operation.key, operation.to ?? operation.key])) {
        const writes = this.#writesByKey.get(changed) ?? [];
        writes.push(operation);
        this.#writesByKey.set(changed, writes);
      }
    }
    this.#indexed = operations.length;
    return this.#writesByKey.get(key) ?? [];
  }

  /** Whether a running member holds the write's value, and no other. */
  #isStored(world: World, { key, value, node: writer }: OperationRecord): boolean {
    const holds = (node: NodeId): boolean => {
      const { up, paused } = world.node(node);
      if (!up || paused) return false;
      const { role, data } = world.view(node);
      const values = lookUp(data, key)?.values ?? [];
      return role !== 'spare' && values.length === 1 && values[0] === value;
    };
    if (holds(this.#holders.get(key) ?? writer)) return true;
    const holder = world.nodes.find(holds);
    if (holder !== undefined) this.#holders.set(key, holder);
    return holder !== undefined;
  }
}

function mayHaveEffect({ class: outcome, result }: OperationRecord): boolean {
  return outcome !== 'fail' && result?.applied !== false;
}
