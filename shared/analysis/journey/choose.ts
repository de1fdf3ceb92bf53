import { equal } from '../../base/json.ts';
import { groupBy } from '../../checker/history.ts';
import { servedClassOf } from '../../describe/outcome.ts';
import { valuesOf } from '../../describe/values.ts';
import type { World } from '../../engine/api.ts';
import { isWrite, type NodeId, type OperationRecord, type StoredValue } from '../../sim/operation.ts';
import type { Fates } from '../fates/model.ts';

/* Which requests are worth following. This only ranks them: what a journey claims comes from its replay. */

/** An answer that takes longer has waited for something other than the network. Virtual milliseconds. */
export const WAIT_MS = 1000;

type Interest = 'lost' | 'conflicting' | 'outdated' | 'unserved' | 'none';

export type RankedRequest = { readonly request: OperationRecord; readonly isHarmed: boolean };

export function isServed(request: OperationRecord): boolean {
  return servedClassOf(request) === 'ok';
}

export function hasWaited({ invoked, returned }: OperationRecord): boolean {
  return (returned ?? Infinity) - invoked > WAIT_MS;
}

export function isConfirmedWrite(request: OperationRecord): boolean {
  return (
    isWrite(request) &&
    request.class === 'ok' &&
    request.returned !== null &&
    request.result?.applied !== false
  );
}

/** Whether stored values show a write: as one of them, or as an item of a set or list. */
export function showsWrite(values: readonly StoredValue[] | null, { value }: OperationRecord): boolean {
  return value !== null && values !== null && values.flat().includes(value);
}

/**
 * The requests from the most telling to the least. A broken promise comes first, and then the commoner kind of harm.
 * Within a kind, it prefers a request whose rival came from another group, and a write to a read.
 */
export function rankRequests(
  world: World,
  fates: Fates,
  requests: readonly OperationRecord[],
): RankedRequest[] {
  const keys = new Set(requests.map(({ key }) => key));
  const writes = groupBy(
    world.operations.filter((one) => keys.has(one.key) && isConfirmedWrite(one)),
    ({ key }) => key,
  );
  const groupOf = groupsByNode(world);
  const nodeOf = new Map([...writes.values()].flat().map(({ id, node }) => [id, node]));
  const kinds = groupBy(requests, (one) => interestOf(one, fates, writes.get(one.key) ?? []));
  const isContested = ({ id, node, key }: OperationRecord): boolean => {
    const winner = nodeOf.get(fates.get(id)?.cause ?? '');
    const others = winner === undefined ? (writes.get(key) ?? []).map((one) => one.node) : [winner];
    return others.some((other) => groupOf.get(other) !== groupOf.get(node));
  };
  const scoreOf = (one: OperationRecord): number =>
    4 * Number(!isServed(one)) + 2 * Number(isWrite(one)) + Number(isContested(one));
  const countOf = (kind: Interest): number => kinds.get(kind)?.length ?? 0;
  const harms = (['outdated', 'unserved'] as const).toSorted((a, b) => countOf(b) - countOf(a));
  return (['lost', 'conflicting', ...harms, 'none'] as const).flatMap((kind) => {
    const scored = (kinds.get(kind) ?? []).map((request) => ({ request, score: scoreOf(request) }));
    // The first requests of a round often come before its fault.
    const ordered = kind === 'none' ? scored.reverse() : scored;
    return ordered
      .sort((a, b) => b.score - a.score)
      .map(({ request }) => ({ request, isHarmed: kind !== 'none' }));
  });
}

function interestOf(request: OperationRecord, fates: Fates, writes: readonly OperationRecord[]): Interest {
  const fate = fates.get(request.id)?.fate;
  if ((fate === 'lost' || fate === 'conflicting') && isServed(request)) return fate;
  if (!isServed(request) || hasWaited(request)) return 'unserved';
  return request.kind === 'read' && missedWriteOf(request, writes) !== undefined ? 'outdated' : 'none';
}

/** The last write that was confirmed before a read, unless the answer shows it. */
function missedWriteOf(
  read: OperationRecord,
  writes: readonly OperationRecord[],
): OperationRecord | undefined {
  const last = writes.findLast(({ returned }) => (returned ?? Infinity) < read.invoked);
  return last === undefined || showsWrite(valuesOf(read.result), last) ? undefined : last;
}

/** The request to show beside one: that which decided its fate, or else what another group wrote meanwhile. */
export function rivalOf(
  own: OperationRecord,
  { world, fates, since }: { readonly world: World; readonly fates: Fates; readonly since: number },
): OperationRecord | null {
  const others = world.operations.filter((one) => one.key === own.key && one !== own && one.invoked >= since);
  const writes = others.filter(isConfirmedWrite);
  const { fate, cause } = fates.get(own.id) ?? {};
  const winner = others.find(({ id }) => id === cause);
  if (winner !== undefined && (fate === 'lost' || fate === 'conflicting')) return winner;
  const loser = writes.find(({ id }) => fates.get(id)?.cause === own.id && fates.get(id)?.fate === 'lost');
  if (loser !== undefined) return loser;
  if (own.kind === 'read' && isServed(own)) return missedWriteOf(own, writes) ?? null;
  if (own.class === 'fail' && isServed(own))
    return writes.findLast(({ invoked }) => invoked <= own.invoked) ?? null;
  const groupOf = groupsByNode(world);
  const distanceOf = ({ invoked }: OperationRecord): number => Math.abs(invoked - own.invoked);
  const elsewhere = writes.filter(
    (one) =>
      groupOf.get(one.node) !== groupOf.get(own.node) && !hasWaited(one) && !equal(one.value, own.value),
  );
  return elsewhere.sort((a, b) => distanceOf(a) - distanceOf(b))[0] ?? null;
}

function groupsByNode({ groups }: World): Map<NodeId, string> {
  return new Map(
    Object.entries(groups).flatMap(([name, nodes = []]) => nodes.map((node) => [node, name] as const)),
  );
}
