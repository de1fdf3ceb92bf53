import type { Json } from '#shared/base/json.ts';
import type { Anomaly } from './anomaly.ts';
import { byCall, hasReturned, canonicalText, type Operation } from './history.ts';
import { groupBy } from '#shared/base/group-by.ts';
import { pastTense, nameOf, seconds, show } from './phrases.ts';

/**
 * Finds the anomalies of one set or list, whose operations are `part`: a read misses an added item, shows a removed
 * one, or shows one too often. Below, a put is an add or an append, and `shown` counts the items that a read returned.
 */
export function itemAnomalies(part: readonly Operation[]): Anomaly[] {
  const puts = part.filter(({ kind }) => kind === 'add' || kind === 'append');
  // If the collection was overwritten as a whole, nothing can be concluded about single items.
  if (part.some(({ kind }) => kind === 'write' || kind === 'cas')) return [];
  const changes: Changes = groupBy(
    part.filter(({ kind }) => kind !== 'read'),
    ({ value }) => canonicalText(value),
  );
  return part.flatMap((read) => {
    if (read.kind !== 'read') return [];
    const shown = countItems(read.out);
    return [
      ...missing(read, shown, puts, changes),
      ...resurrected(read, shown, changes),
      ...repeated(read, shown, changes),
    ];
  });
}

/** The updates and `contains` queries of each item. */
type Changes = ReadonlyMap<string, readonly Operation[]>;

function countItems(out: Json): Map<string, number> {
  const counts = new Map<string, number>();
  if (!Array.isArray(out)) return counts;
  for (const item of (out as readonly Json[]).map(canonicalText))
    counts.set(item, (counts.get(item) ?? 0) + 1);
  return counts;
}

/** Finds an item that a read lacks, although its put had returned before the read began and no remove explains it. */
function missing(
  read: Operation,
  shown: ReadonlyMap<string, number>,
  puts: readonly Operation[],
  changes: Changes,
): Anomaly[] {
  if (read.out !== null && !Array.isArray(read.out)) return [];
  const expected = new Map<string, number>();
  for (const put of puts) {
    if (put.ret >= read.call) continue;
    const item = canonicalText(put.value);
    const count = put.kind === 'add' ? 1 : (expected.get(item) ?? 0) + 1;
    expected.set(item, count);
    if (count <= (shown.get(item) ?? 0)) continue;
    // A remove that was over before an add began cannot undo it. In a list, it may have taken an equal item.
    const since = put.kind === 'add' ? put.call : -Infinity;
    const mayBeRemoved = changes
      .get(item)
      ?.some(({ kind, call, ret }) => kind === 'remove' && call <= read.ret && ret >= since);
    if (mayBeRemoved === true) continue;
    const story = `${nameOf(read)} read at ${seconds(read.ret, read)} and did not see ${show(put.line.value, put)}, which ${nameOf(put)} had added by ${seconds(put.ret, put)}.`;
    return [{ kind: 'stale read', operations: byCall([put, read]), story }];
  }
  return [];
}

/** Finds a set item that a read shows although a remove before it followed every add that it could have seen. */
function resurrected(read: Operation, shown: ReadonlyMap<string, number>, changes: Changes): Anomaly[] {
  for (const item of shown.keys()) {
    const updates = changes.get(item) ?? [];
    const removal = updates.findLast(
      ({ kind, out, ret }) => kind === 'remove' && out !== false && ret < read.call,
    );
    const adds = updates.filter(({ kind, call }) => kind === 'add' && call <= read.ret);
    if (removal === undefined || adds.some(({ ret }) => ret >= removal.call)) continue;
    const story = `${nameOf(read)} read at ${seconds(read.ret, read)} and saw ${show(removal.line.value, removal)}, which ${nameOf(removal)} had removed by ${seconds(removal.ret, removal)}.`;
    return [{ kind: 'resurrected delete', operations: byCall([...adds, removal, read]), story }];
  }
  return [];
}

/** Finds an item that was sent, but fewer times than a read shows it, as when a retry is applied twice. */
function repeated(read: Operation, shown: ReadonlyMap<string, number>, changes: Changes): Anomaly[] {
  for (const [item, count] of shown) {
    if (count === 1) continue;
    const isPut = ({ kind, call }: Operation) => (kind === 'add' || kind === 'append') && call <= read.ret;
    const possible = (changes.get(item) ?? []).filter(isPut);
    if (possible.length === 0 || count <= possible.length) continue;
    const story = `${nameOf(read)} read ${item} ${count} times at ${seconds(read.ret, read)}; it was sent ${possible.length === 1 ? 'once' : `${possible.length} times`}.`;
    return [{ kind: 'done twice', operations: byCall([...possible, read]), story }];
  }
  return [];
}

/** Finds items whose removes returned true more often than they had been added, such as a seat sold twice. */
export function removedTooOften(part: readonly Operation[]): Anomaly[] {
  const adds = groupBy(
    part.filter(({ kind }) => kind === 'add'),
    ({ value }) => canonicalText(value),
  );
  const taken = new Map<string, Operation[]>();
  return part.flatMap((remove): Anomaly[] => {
    if (remove.kind !== 'remove' || remove.out !== true || !hasReturned(remove)) return [];
    const item = canonicalText(remove.value);
    const takers = [...(taken.get(item) ?? []), remove];
    taken.set(item, takers);
    const lastTakenAt = takers.reduce((time, { ret }) => Math.max(time, ret), -Infinity);
    const added = (adds.get(item) ?? []).filter(({ call }) => call <= lastTakenAt);
    if (takers.length <= added.length) return [];
    const story = `${takers.map(pastTense).join(', and ')}: the same item was taken ${takers.length} times.`;
    return [{ kind: 'oversold stock', operations: takers, story }];
  });
}
