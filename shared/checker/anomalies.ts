// Finds named anomalies, such as stale reads and lost updates. This file covers registers and diverged replicas, and
// anomalies-of-*.ts the rest. Transactions have none. `part` is always the operations on one key.

import type { Json } from '#shared/base/json.ts';
import type { Anomaly, AnomalyKind, FinalReplicaState } from './anomaly.ts';
import { countAnomalies } from './anomalies-of-counts.ts';
import { itemAnomalies, removedTooOften } from './anomalies-of-items.ts';
import { twoHolders } from './anomalies-of-locks.ts';
import { doubleSpends, moneyMadeOrLost } from './anomalies-of-money.ts';
import {
  byCall,
  byKey,
  hasReturned,
  isReadOnly,
  canonicalText,
  type History,
  type Operation,
} from './history.ts';
import { groupBy } from '#shared/base/group-by.ts';
import { isText } from './models/index.ts';
import { valueSeenBy, valueShown, valueWritten } from './models/register.ts';
import { Overwrites } from './overwrites.ts';
import { isWrite } from './sources.ts';
import { pastTense, nameOf, seconds, show } from './phrases.ts';

/** The default limit on reported anomalies of each kind. */
const MAX_PER_KIND = 20;

/** The default when the replicas' final state is unknown, so only the history can show how they converged. */
const UNKNOWN_ENDING: FinalReplicaState = { held: null, since: -Infinity };

/** Finds the named anomalies of a history, key by key, and at most `most` of each kind. */
export function anomaliesOf(history: History, most = MAX_PER_KIND, ending = UNKNOWN_ENDING): Anomaly[] {
  const found = [...byKey(history.operations)].flatMap(([key, part]) => {
    switch (history.model) {
      case 'lock':
        return twoHolders(part);
      case 'bank':
        return [...doubleSpends(part), ...moneyMadeOrLost(part)];
      case 'txn':
        return [];
      case 'counter':
        return [...countAnomalies(part, ending), ...divergedReplicas(part)];
      case 'set':
        return [...itemAnomalies(part), ...removedTooOften(part), ...divergedReplicas(part)];
      default:
        if (isText(history.model, part)) return [...itemAnomalies(part), ...divergedReplicas(part)];
        return registerAnomalies(
          part,
          history.failed.filter((each) => each.key === key),
        );
    }
  });
  const counts = new Map<AnomalyKind, number>();
  return found.filter(({ kind }) => {
    const count = (counts.get(kind) ?? 0) + 1;
    counts.set(kind, count);
    return count <= most;
  });
}

function registerAnomalies(part: readonly Operation[], failed: readonly Operation[]): Anomaly[] {
  const writes = part.filter((each) => isWrite(each));
  const writers = groupBy(writes, (write) => canonicalText(valueWritten(write)));
  const overwrites = new Overwrites(writes);
  const reads = part.filter(({ kind }) => kind === 'read');
  return [
    ...reads.flatMap((read) => staleRead(read, overwrites, writers)),
    ...lostWrites(writes, reads, writers),
    ...lostUpdates(part, writers),
    ...doubleClaims(part),
    ...reads.flatMap((read) => dirtyRead(read, writers, failed)),
    ...divergedReplicas(part),
  ];
}

/** The writes of each value, by its canonical text, in call order. */
type Writers = ReadonlyMap<string, readonly Operation[]>;

/** The writes of a value that an operation can have seen if it returned at `time`. A later one explains nothing. */
function writersBy(writers: Writers, value: string, time: number): readonly Operation[] {
  const all = writers.get(value) ?? [];
  return all.filter(({ call }) => call <= time);
}

/**
 * Finds a read of a value that was overwritten before the read began: a stale read, or a resurrected delete
 * if the newer write was a delete.
 */
function staleRead(read: Operation, overwrites: Overwrites, writers: Writers): Anomaly[] {
  const value = valueSeenBy(read)[0] ?? '';
  const sources = writersBy(writers, value, read.ret);
  // A value that nobody had written is not stale, unless it is the initial value, null.
  if (sources.length === 0 && value !== 'null') return [];
  const newer = overwrites.latestBefore(read.call);
  if (newer === undefined || !sources.every(({ ret }) => ret < newer.call)) return [];
  const isDeleted = valueShown(newer) === null;
  const what = isDeleted ? 'deletion' : `write of ${show(valueShown(newer), newer)}`;
  const story = `${pastTense(read)}, after the ${what} by ${nameOf(newer)} was acknowledged at ${seconds(newer.ret, newer)}.`;
  const kind = isDeleted ? 'resurrected delete' : 'stale read';
  return [{ kind, operations: byCall([...sources, newer, read]), story }];
}

/** Finds acknowledged writes that are lost: the final read returned an older value, and no read saw them in between. */
function lostWrites(writes: readonly Operation[], reads: readonly Operation[], writers: Writers): Anomaly[] {
  const last = reads.at(-1);
  if (last === undefined) return [];
  const value = valueSeenBy(last)[0] ?? '';
  const sources = writersBy(writers, value, last.ret);
  if (sources.length === 0 && value !== 'null') return [];
  const lastSeenAt = new Map<string, number>();
  for (const read of reads)
    for (const seen of valueSeenBy(read))
      lastSeenAt.set(seen, Math.max(read.ret, lastSeenAt.get(seen) ?? -Infinity));
  return writes.flatMap((write): Anomaly[] => {
    // The write must lie strictly between every write of the final value and the final read.
    const isBetween = write.ret < last.call && sources.every(({ ret }) => ret < write.call);
    const seenAt = lastSeenAt.get(canonicalText(valueWritten(write)));
    const mayHaveBeenRead = seenAt !== undefined && seenAt >= write.call;
    if (!isBetween || mayHaveBeenRead) return [];
    const story = `${pastTense(write)} and it was acknowledged, but nobody ever read it: ${pastTense(last)}.`;
    return [{ kind: 'lost acknowledged write', operations: byCall([...sources, write, last]), story }];
  });
}

/** Finds two successful compare-and-sets that replaced the same value, which had been written at most once. */
function lostUpdates(part: readonly Operation[], writers: Writers): Anomaly[] {
  const replaced = new Map<string, Operation>();
  return part.flatMap((cas): Anomaly[] => {
    if (cas.line.op !== 'cas' || cas.out === false || !hasReturned(cas)) return [];
    const value = valueSeenBy(cas)[0] ?? '';
    const other = replaced.get(value);
    replaced.set(value, cas);
    if (other === undefined) return [];
    // The initial value counts as one write of null.
    const times = writersBy(writers, value, Math.max(cas.ret, other.ret)).length + (value === 'null' ? 1 : 0);
    if (times > 1) return [];
    const story = `${pastTense(other)}, and ${pastTense(cas)}: both replaced the same value, so one update was lost.`;
    return [{ kind: 'lost update', operations: [other, cas], story }];
  });
}

/** Finds a seat or lock granted to a second holder before its release, which is any write that is not a claim. */
function doubleClaims(part: readonly Operation[]): Anomaly[] {
  const claims = part.filter((each) => isClaim(each) && hasReturned(each)).sort((a, b) => a.ret - b.ret);
  const releases = part.filter((each) => isWrite(each) && !isClaim(each));
  const holds = claims.map((claim) => {
    const end = releases.find(({ ret }) => ret >= claim.call);
    return { claim, until: end?.call ?? Infinity };
  });
  return holds.flatMap(({ claim }, index): Anomaly[] => {
    const other = holds
      .slice(0, index)
      .find(
        (hold) =>
          hold.until > claim.ret && canonicalText(hold.claim.line.value) !== canonicalText(claim.line.value),
      );
    if (other === undefined) return [];
    const isLock = claim.line.op === 'hold';
    const story = `${pastTense(claim)}, while ${nameOf(other.claim)} had held it for ${show(other.claim.line.value, other.claim)} since ${seconds(other.claim.ret, other.claim)}.`;
    return [
      { kind: isLock ? 'two lock holders' : 'double booking', operations: [other.claim, claim], story },
    ];
  });
}

function isClaim({ line: { op } }: Operation): boolean {
  return op === 'reserve' || op === 'hold';
}

/** Finds a read of a value that only a failed write had written. */
function dirtyRead(read: Operation, writers: Writers, failed: readonly Operation[]): Anomaly[] {
  const value = valueSeenBy(read)[0] ?? '';
  const wasWritten = (writers.get(value)?.[0]?.call ?? Infinity) <= read.ret;
  if (wasWritten || read.out === null) return [];
  const source = failed.find(
    (each) =>
      (each.kind === 'write' || each.kind === 'cas') &&
      each.call <= read.ret &&
      canonicalText(valueWritten(each)) === value,
  );
  if (source === undefined) return [];
  const story = `${pastTense(read)}, although the write of ${show(read.out, read)} by ${nameOf(source)} had failed.`;
  return [{ kind: 'dirty read', operations: byCall([source, read]), story }];
}

/** Finds two reads that disagree although both began after every write had returned. */
function divergedReplicas(part: readonly Operation[]): Anomaly[] {
  const writes = part.filter((each) => !isReadOnly(each));
  const last = writes.reduce(
    (time, { ret, call }) => Math.max(time, ret === Infinity ? call : ret),
    -Infinity,
  );
  const late = part.filter(({ kind, call }) => kind === 'read' && call > last);
  const [first] = late;
  // A write with an unknown outcome may still take effect between two reads.
  if (first === undefined || writes.some((write) => !hasReturned(write))) return [];
  const other = late.find(
    (read) => canonicalText(comparableResult(read, part)) !== canonicalText(comparableResult(first, part)),
  );
  if (other === undefined) return [];
  const story = `Nobody wrote after ${seconds(last, first)}, yet ${pastTense(first)} and ${pastTense(other)}.`;
  return [{ kind: 'diverged replicas', operations: [first, other], story }];
}

/** The value that was read, with a set's items sorted so that results can be compared. */
function comparableResult({ out }: Operation, part: readonly Operation[]): Json {
  const isSet = part.some(({ kind }) => kind === 'add');
  return isSet && Array.isArray(out) ? (out as readonly Json[]).map(canonicalText).sort() : out;
}
