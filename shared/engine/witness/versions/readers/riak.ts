import { memoizeEach } from '#shared/base/memoize.ts';
import { lookUp, unorderedKeysOf } from '#shared/base/table.ts';
import type { Sibling } from '#shared/data/siblings.ts';
import type { Operation } from '#shared/sim/operation.ts';
import type { Input } from '#shared/sim/protocol.ts';
import type { Content } from '#shared/systems/riak/entry.ts';
import { isSpare } from '#shared/systems/riak/membership.ts';
import type { RiakShape, RiakState } from '#shared/systems/riak/types.ts';
import type { NodeReport, Step, StoredVersion, VersionReader } from './reader.ts';

/** Before engine 12, the driver kept each operation together with its stage. */
type DriverState = { readonly pending: Record<string, Operation | { readonly operation: Operation }> };

/**
 * A version is a dot, and each vnode is a copy. The coordinator makes the dot, so a write that was forwarded to several
 * has several.
 */
export const riakReader: VersionReader<RiakShape> = {
  follow(state, step, report) {
    const operation = followWrite(state, step, report);
    if (!step.saves) return;
    const named = keyOf(step.input);
    for (const key of named === null ? report.keys() : [named]) {
      if (!report.isWatched(key)) continue;
      const objects = objectsIn(state, key);
      // A new tombstone may be hidden for now, and appear when the value beside it is replaced.
      if (operation !== undefined)
        for (const value of objects.flat()) report.create(key, versionOf(value), operation);
      report.store(key, { copies: objects.flatMap(copiesIn) });
    }
  },
  pendingOperation({ pending }: DriverState, id) {
    const found = lookUp(pending, String(id));
    return found !== undefined && 'operation' in found ? found.operation : found;
  },
};

/** Returns the operation that a step's input carried, and notes it if the node forwards it to a coordinator. */
function followWrite(
  { self }: RiakState,
  { input, outputs }: Step<RiakShape>,
  report: NodeReport,
): string | undefined {
  if (input.kind === 'message' && input.message.kind === 'forward')
    return report.forwarded(`${input.from} ${input.message.id}`);
  const operation = input.kind === 'request' ? report.operationOf(input.id) : undefined;
  if (operation === undefined) return undefined;
  for (const output of outputs) {
    if (output.kind === 'send' && output.message.kind === 'forward')
      report.forward(`${self} ${output.message.id}`, operation);
  }
  return operation;
}

/** The only key that an input can change; null if it can change any. */
function keyOf(input: Input<RiakShape>): string | null {
  const body = input.kind === 'request' ? input.request : input.kind === 'message' ? input.message : null;
  if (body?.kind === 'forward') return body.put.key;
  return body?.kind === 'put' || body?.kind === 'repair' ? body.key : null;
}

/** The values in each of a node's vnodes that has the key. A former member's data is nobody's copy. */
function objectsIn(state: RiakState, key: string): (readonly Sibling<Content>[])[] {
  const { vnodes } = state.durable;
  const objects = [];
  // Partitions are integers, which an object always lists in ascending order.
  for (const partition of isSpare(state) ? [] : unorderedKeysOf(vnodes)) {
    const stored = lookUp(vnodes[partition] ?? {}, key);
    if (stored !== undefined) objects.push(stored.entry.object.values);
  }
  return objects;
}

/** A tombstone beside a value deletes nothing. Tombstones do not conflict, so each counts as a copy of its own. */
function copiesIn(values: readonly Sibling<Content>[]): StoredVersion[][] {
  const live = values.filter(({ value }) => !value.deleted);
  return live.length > 0 ? [live.map(versionOf)] : values.map((tombstone) => [versionOf(tombstone)]);
}

const versionOf = memoizeEach(({ dot }: Sibling<Content>): StoredVersion => ({
  name: `${dot.actor} ${dot.counter}`,
}));
