import { equal } from '../../base/json.ts';
import type { NodeId, OperationRecord } from '../../sim/operation.ts';
import { balanceHistoryOf } from './balance-history.ts';
import { hasWaited, isConfirmedWrite, showsWrite, storesItsValue, WAIT_MS } from './choose.ts';
import type { Change, Holding } from './copy-history.ts';
import type { Observations } from './observations.ts';
import { hasVersionLabels } from './version-labels.ts';

/* Finds one write among the changes of its key's copies. Times are virtual milliseconds. */

/** A hint is stored at the latest when the message to the replica has timed out. */
const HINT_MS = 15_000;
/** A retry that was under way at a write's confirmation has been stored by this time. */
const LATE_VERSION_MS = 3000;
/** A change of a copy is dated at most this late. */
export const LOOK_DELAY_MS = 50;

/** Returns a test of whether a copy has a write. Equal values from other writes do not count, as far as versions tell. */
export function recognise(
  observed: Observations,
  write: OperationRecord,
): (holding: Holding | null) => boolean {
  const placesIn = locate(observed, write);
  return (holding) => holding !== null && placesIn(holding).includes(true);
}

/** Like `recognise`, but it tests each of a copy's values, since siblings may be equal. */
export function locate(observed: Observations, write: OperationRecord): (holding: Holding) => boolean[] {
  const { writes, changes, messages } = observed;
  if (!writes.includes(write)) return () => [];
  const history = write.kind === 'transfer' ? balanceHistoryOf(observed) : null;
  if (history !== null) return (holding) => history.balancesIn(holding).map(({ author }) => author === write);
  if (!storesItsValue(write)) {
    // What it stores cannot be read from the request, so it is known by the version that appeared while it ran.
    const until = isConfirmedWrite(write) ? (write.returned ?? 0) + LOOK_DELAY_MS : -1;
    // A request that waited cannot have changed anything before a message of it got through.
    const firstThrough = messages.get(write.id)?.find(({ isStopped, isResent }) => isResent ?? !isStopped);
    const since = hasWaited(write)
      ? (firstThrough?.queuedUntil ?? firstThrough?.at ?? write.invoked)
      : write.invoked;
    const updates = changes.filter(
      ({ at, before, after }) =>
        before !== null && at >= since && at <= until && !isSameVersion(before, after),
    );
    const made = updates.find(({ node }) => node === write.node) ?? updates.at(-1);
    return (holding) => (made !== undefined && isSameVersion(holding, made.after) ? [true] : []);
  }
  const alike = writes.filter(({ value }) => value === write.value);
  const foreign = versionsOfOthers(observed, write, alike);
  return (holding) =>
    holding.values?.map((value, index) => {
      if (value === write.value && foreign.has(holding.ids[index] ?? '')) return false;
      const isAuthor = ({ result }: OperationRecord): boolean =>
        (result?.version !== undefined && result.version === holding.ids[index]) ||
        (result?.revision !== undefined && result.revision === holding.revision) ||
        (result?.timestamp !== undefined && result.timestamp === holding.timestamp);
      return (
        showsWrite([value], write) && (value !== write.value || isAuthor(write) || !alike.some(isAuthor))
      );
    }) ?? [];
}

export function isSameVersion(a: Holding, b: Holding): boolean {
  return equal(a.ids, b.ids) && equal(a.values, b.values);
}

/**
 * The versions with a write's value that other writes made. A write that failed or waited may have been stored at any
 * time, so they are known by when they first appeared: before it, or just as another was sent or confirmed.
 */
function versionsOfOthers(
  observed: Observations,
  write: OperationRecord,
  alike: readonly OperationRecord[],
): Set<string> {
  const others = alike.filter((one) => one !== write && one.class !== 'fail');
  const isConfirmed = isConfirmedWrite(write);
  if (others.length === 0) return new Set();
  const isLabelled = hasVersionLabels(observed);
  if (!isLabelled && isConfirmed && !hasWaited(write)) return new Set();
  const firstSeen = new Map<string, number>();
  for (const { at, after } of observed.changes) {
    const ids = after.ids.filter((id, index) => id !== '' && after.values?.[index] === write.value);
    for (const id of ids) if (!firstSeen.has(id)) firstSeen.set(id, at);
  }
  // A confirmed write of the value that is already there may leave the version as it is.
  const mayKeepVersion =
    isConfirmed && !(isLabelled && [...firstSeen.values()].some((at) => isActiveAt(write, at)));
  // Once a write has made its version, one that appears long afterwards is another's.
  const lateAt = isConfirmed && !mayKeepVersion ? (write.returned ?? 0) + LATE_VERSION_MS : Infinity;
  const isForeign = (at: number): boolean =>
    at < write.invoked
      ? !mayKeepVersion
      : at > lateAt || (!isActiveAt(write, at) && others.some((other) => isActiveAt(other, at)));
  return new Set([...firstSeen].flatMap(([id, at]) => (isForeign(at) ? id : [])));
}

/** Whether a write has just been sent, or is about to be confirmed. */
function isActiveAt(write: OperationRecord, at: number): boolean {
  const { invoked, returned } = write;
  if (at < invoked || at > (returned ?? Infinity) + LOOK_DELAY_MS) return false;
  return at <= invoked + WAIT_MS / 2 || (isConfirmedWrite(write) && at >= (returned ?? 0) - WAIT_MS / 2);
}

/** The changes by which copies came to hold a write. */
export function arrivalsOf(observed: Observations, write: OperationRecord): Change[] {
  const holds = recognise(observed, write);
  return observed.changes.filter(
    ({ at, before, after }) => at >= write.invoked && before !== null && holds(after) && !holds(before),
  );
}

/** The changes by which copies lost the followed write. A rollback also undoes the writes that had replaced it. */
export function removalsOf(observed: Observations): Change[] {
  const { own, changes } = observed;
  const arrivals = arrivalsOf(observed, own);
  const rollbacks = changes.filter(
    ({ at, node, transfer }) =>
      transfer === 'rollback' && arrivals.some((one) => one.node === node && one.at < at),
  );
  if (rollbacks.length > 0) return rollbacks;
  const half = observed.halves.find(({ key }) => key === observed.probe.key);
  if (half !== undefined) return [...half.losses];
  const holdsOwn = recognise(observed, own);
  return changes.filter(({ at, before, after }) => at >= own.invoked && holdsOwn(before) && !holdsOwn(after));
}

/** The other writes with the same value that may have taken effect. */
function writesAlike({ writes }: Observations, write: OperationRecord): OperationRecord[] {
  return writes.filter((one) => one !== write && one.class !== 'fail' && equal(one.value, write.value));
}

/** The nodes that a request's messages got to, at once or later. */
export function receiversOf({ messages }: Observations, { id }: OperationRecord): NodeId[] {
  const arrived = messages
    .get(id)
    ?.filter(({ kind, isStopped, isResent }) => kind === 'data' && (isResent ?? !isStopped));
  return [...new Set(arrived?.map(({ to }) => to))];
}

/** Whether a copy had a confirmed write's value already, and has got the write by `at` without showing a change. */
export function isUnchangedBy(
  observed: Observations,
  write: OperationRecord,
  change: Change,
  at: number,
): boolean {
  const { node, after } = change;
  const isOlder =
    change.at < write.invoked && after.timestamp === undefined && equal(after.values, [write.value]);
  if (!isOlder || write.kind !== 'write' || !isConfirmedWrite(write) || at < (write.returned ?? 0))
    return false;
  if (node === write.node && write.returned === write.invoked) return true;
  const sent = (observed.messages.get(write.id) ?? []).filter(
    ({ to, kind }) => to === node && kind === 'data',
  );
  return (
    sent.length > 0 && sent.every(({ isStopped, arrivesAt = Infinity }) => !isStopped && arrivesAt <= at)
  );
}

/** Whether a later write of the same value has replaced a write on a node by `at`, without showing a change. */
export function isRewritten(
  observed: Observations,
  write: OperationRecord,
  change: Change,
  at: number,
): boolean {
  if (write.kind !== 'write' || change.after.values?.length !== 1) return false;
  return writesAlike(observed, write).some(
    (later) =>
      later.invoked > change.at &&
      isConfirmedWrite(later) &&
      (later.returned ?? Infinity) + LOOK_DELAY_MS <= at &&
      [later.node, ...receiversOf(observed, later)].includes(change.node),
  );
}

/** Whether a change can have brought a write to its node, which is in doubt where other writes have its value. */
export function mayHaveBrought(observed: Observations, write: OperationRecord, change: Change): boolean {
  const { at, before, after } = change;
  const { version, timestamp } = write.result ?? {};
  const isNamed =
    (version !== undefined && after.ids.includes(version)) ||
    (timestamp !== undefined && timestamp === after.timestamp);
  if (!storesItsValue(write) || isNamed || isActiveAt(write, at)) return true;
  const countIn = (holding: Holding | null): number =>
    holding?.values?.filter((value) => showsWrite([value], write)).length ?? 0;
  // Without a new sibling or a message, the value is the one that was there.
  const isOld =
    countIn(after) <= countIn(before) && ((after.values?.length ?? 0) > 1 || change.from === null);
  return !isOld && !writesAlike(observed, write).some((other) => isActiveAt(other, at));
}

/** Whether a copy's new value comes from this write beyond doubt, and not from another with the same value. */
export function isSurelyFrom(observed: Observations, write: OperationRecord, { at }: Change): boolean {
  const earlier = writesAlike(observed, write).filter(({ invoked }) => invoked <= at);
  return earlier.length === 0 || (isActiveAt(write, at) && !earlier.some((one) => isActiveAt(one, at)));
}

/** Where and when a write was stored as a hint. A hint has no version, so only its value and time identify it. */
export function hintsFor(observed: Observations, write: OperationRecord): Pick<Change, 'at' | 'node'>[] {
  const { changes, writes } = observed;
  const next = writes.find(
    (one) => one.invoked > write.invoked && one.class === 'ok' && equal(one.value, write.value),
  );
  const until = Math.min(write.invoked + HINT_MS, next?.invoked ?? Infinity);
  const receivers = receiversOf(observed, write);
  const mayBeAnothers = (at: number): boolean =>
    writesAlike(observed, write).some(({ invoked }) => invoked <= at && at <= invoked + HINT_MS);
  // A write's hint is kept by its coordinator, or by a stand-in to which it was sent.
  const isOwn = ({ at, node, after }: Change): boolean =>
    node === write.node || (receivers.includes(node) && after.values === null) || !mayBeAnothers(at);
  const stored = changes
    .filter(
      ({ at, before, after }) =>
        at >= write.invoked &&
        at <= until &&
        showsWrite(after.hint, write) &&
        !showsWrite(before?.hint ?? null, write),
    )
    .filter(isOwn);
  if (stored.length > 0 || !isConfirmedWrite(write)) return stored;
  // A stand-in that already has a hint with this value shows no change.
  const at = write.returned ?? write.invoked;
  return receivers.flatMap((node) => {
    const holding = changes.findLast((one) => one.node === node && one.at <= at)?.after;
    return holding?.values === null && showsWrite(holding.hint, write) ? { at, node } : [];
  });
}
