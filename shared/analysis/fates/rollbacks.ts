import { isPartitioned } from '../network/cuts.ts';
import type { KeySnapshot, Simulation, WriteSnapshot } from '../../engine/api.ts';
import { partitionId } from '../../engine/partition-sides.ts';
import type { NodeId } from '../../sim/operation.ts';
import { systemFor } from '../../systems/system.ts';
import { areSeparated, confirmedAt, isConfirmedAt, isSameSide, type Entry, type Write } from './account.ts';
import type { Failovers } from './failovers.ts';
import { lineageOf, mayBeMissing } from './lineage.ts';
import { highestOffset, Sightings } from './sightings.ts';

/** An answer this soon after a write of a partition did not wait for the heal. Virtual milliseconds. */
const PROMPT_MS = 500;

/** What a key's copies held before its writes, and hold now. */
export type KeyEvidence = { readonly past: readonly WriteSnapshot[]; readonly present: KeySnapshot };

/**
 * A deposed primary discards its writes, which looks like an overwrite if the new primary has written the same key.
 * Returns a key's entries with those writes as `lost`. The copies' log positions tell the two apart. Where no snapshot
 * shows them, the writers' sides of the partition stand in for the primaries.
 */
export function withRollbacks(
  simulation: Simulation,
  entries: readonly Entry[],
  { past, present }: KeyEvidence,
  failovers: Failovers,
): readonly Entry[] {
  const { key } = present;
  const firstAtRisk = entries.find((entry) => isAtRisk(simulation, entry));
  if (firstAtRisk === undefined) return entries;
  if (!failovers.mayHaveHappened(key, lastSeenWhole(simulation, firstAtRisk))) return entries;
  const sightings = new Sightings(entries, [...past, present]);
  const judged = entries.map((entry) => ({ ...entry }));
  const discarded = new Set<Entry>();
  // In this order, a rollback also reaches the writes that the discarded one had replaced.
  for (const entry of causesFirst(judged)) {
    const replacement = judged[entry.cause ?? -1];
    if (entry.fate !== 'replaced' || replacement === undefined) continue;
    const isUndone = discarded.has(replacement);
    if (isUndone) entry.cause = replacement.cause;
    const winner = judged[entry.cause ?? -1];
    if (winner === undefined || !isAtRisk(simulation, entry)) continue;
    const lineage = lineageOf(entry, winner, sightings, failovers);
    const isLeftBehind = (): boolean => {
      if (!areSeparated(entry, winner)) return false;
      const isMissing = isMissingFromShard(entry, present, failovers);
      if (isMissing === true) return true;
      // A slow write may have waited for the new master, so its sender's side does not outweigh the offset.
      if (isMissing === false && !isPrompt(entry)) return false;
      return hadOtherPrimary(simulation, entry, winner);
    };
    const isOnLosingSide = (): boolean =>
      (isUndone && hadSamePrimary(entry, replacement)) ||
      (isLeftBehind() &&
        !hadReachedAllBefore(entry, winner, past) &&
        failovers.mayHaveHappened(key, lastSeenWhole(simulation, entry)));
    const isDiscarded = lineage === 'unclear' ? isOnLosingSide() : lineage === 'diverged';
    if (!isDiscarded) continue;
    entry.fate = 'lost';
    discarded.add(entry);
  }
  return judged;
}

/** The entries in an order in which each comes after the write that decided its fate. */
function causesFirst(entries: readonly Entry[]): Entry[] {
  const visited = new Set<Entry>();
  return entries.flatMap((first) => {
    const chain: Entry[] = [];
    for (
      let entry: Entry | undefined = first;
      entry && !visited.has(entry);
      entry = entries[entry.cause ?? -1]
    ) {
      visited.add(entry);
      chain.push(entry);
    }
    return chain.reverse();
  });
}

/** The last time before a write at which the network is known to have been whole. */
function lastSeenWhole({ writeSnapshots = [] }: Simulation, write: Entry): number {
  return writeSnapshots.findLast(({ position, side }) => position < write.position && side === null)?.at ?? 0;
}

/** A write that is gone, and was confirmed during a partition before it was safe from a failover. */
function isAtRisk({ plan, now }: Simulation, entry: Entry): boolean {
  if (entry.fate !== 'replaced' || entry.side === null || !isConfirmedAt(entry, now)) return false;
  const { key, options } = entry.operation;
  const { id } = systemFor(plan.system, key);
  if (id !== 'mongodb') return id === 'redis-cluster' || id === 'primary-replica';
  // With arbiters, the default write concern can be 1.
  const concern = options?.['w'] ?? (Number(plan.knobs['arbiters'] ?? 0) > 0 ? 1 : 'majority');
  return concern !== 'majority';
}

/** A write that waits for a flapping link is sent on a side of its own, but reaches its node's usual primary. */
function hadSamePrimary(write: Entry, replacement: Entry): boolean {
  if (isSameSide(write, replacement)) return true;
  const isFromSameNode = write.operation.node === replacement.operation.node;
  return isFromSameNode && areSeparated(write, replacement) && !isPrompt(replacement);
}

/** Whether two writes that were sent on different sides of a partition also reached different primaries. */
function hadOtherPrimary(simulation: Simulation, write: Entry, winner: Entry): boolean {
  if (!isConfirmedBeforeHeal(simulation, write) || hasWaitedForLink(simulation, write)) return false;
  if (isConfirmedBeforeHeal(simulation, winner)) return true;
  // The winner waited for the heal, so it depends on which side led by then.
  const { leaders, wholeSince } = simulation.world;
  const until = Math.min(confirmedAt(winner), wholeSince ?? Infinity);
  const leader = leaders.findLast(({ at }) => at <= until);
  const deposed = leaders.findLast(({ at, node }) => at <= until && node !== leader?.node);
  if (leader === undefined || deposed === undefined) return false;
  const leaderSide = sideDuring(simulation, write, leader.node);
  if (leaderSide !== undefined) return leaderSide !== write.side?.first;
  const tookOverWhileWaiting = leader.at >= winner.operation.invoked;
  return (
    leader.at >= confirmedAt(write) ||
    (tookOverWhileWaiting && sideDuring(simulation, write, deposed.node) === write.side?.first)
  );
}

/** Whether a write reached its primary at once. One that asks for replicas is slow for another reason. */
function isPrompt(write: Entry): boolean {
  const { options, invoked } = write.operation;
  const waitsForReplicas = options?.['wait'] !== undefined || Number(options?.['w']) > 1;
  return waitsForReplicas || confirmedAt(write) - invoked <= PROMPT_MS;
}

/** Whether a write was held up by a flapping link, and so may have been confirmed by the other side's primary. */
function hasWaitedForLink({ world, writeSnapshots = [] }: Simulation, write: Entry): boolean {
  const { operation, side } = write;
  if (isPrompt(write)) return false;
  // An election since then may have deposed the primary that it reached.
  if (world.leaders.some(({ at }) => at > operation.invoked)) return false;
  // Only flapping moves a node to another side within one partition.
  const sides = new Map<NodeId | undefined, NodeId | undefined>();
  return writeSnapshots.some((other) => {
    if (other.side?.partition !== side?.partition) return false;
    const node = world.operations[other.position]?.node;
    if (!sides.has(node)) sides.set(node, other.side?.first);
    return sides.get(node) !== other.side?.first;
  });
}

/** Whether the present offset of a write's Redis shard points to its loss. Null if there is no offset to go by. */
function isMissingFromShard(write: Entry, present: KeySnapshot, failovers: Failovers): boolean | null {
  const offset = highestOffset(present);
  const shardWrites = failovers.shardWrites(present.key);
  if (offset === null || shardWrites === null) return null;
  return hasOneKnownPartition(write, shardWrites)
    ? mayBeMissing(write, present.at, offset, shardWrites)
    : null;
}

/**
 * An offset tells how many writes are missing, but not which. That takes a single partition, and the sides of its
 * writes up to this one, which are not all recorded under load.
 */
function hasOneKnownPartition(write: Entry, shardWrites: readonly Write[]): boolean {
  const first = shardWrites.find(({ side }) => side !== null) ?? write;
  const safeUntil = first.operation.invoked - PROMPT_MS;
  return shardWrites.every((other) =>
    other.side === null
      ? confirmedAt(other) < safeUntil || confirmedAt(other) > confirmedAt(write)
      : other.side.partition === write.side?.partition,
  );
}

/** A node's side in the partition of a write, as far as the writes of that partition show it. */
function sideDuring(
  { world, writeSnapshots = [] }: Simulation,
  write: Entry,
  node: NodeId,
): NodeId | undefined {
  return writeSnapshots.find(
    ({ side, position }) =>
      side?.partition === write.side?.partition &&
      (side?.first === node || world.operations[position]?.node === node),
  )?.side?.first;
}

/** A simulation knows only its latest heal. An earlier partition is known to have lasted until its last write. */
function isConfirmedBeforeHeal({ world, writeSnapshots = [] }: Simulation, entry: Entry): boolean {
  const partition = entry.side?.partition;
  const latest = isPartitioned(world)
    ? partitionId(world)
    : writeSnapshots.findLast(({ side }) => side !== null)?.side?.partition;
  if (partition === latest) return isConfirmedAt(entry, world.wholeSince ?? world.now);
  const lastWrite = writeSnapshots.findLast(({ side }) => side?.partition === partition);
  return isConfirmedAt(entry, (lastWrite?.at ?? 0) + PROMPT_MS);
}

/** The links may have worked between the two writes, as when they flap. */
function hadReachedAllBefore(write: Entry, winner: Entry, snapshots: readonly WriteSnapshot[]): boolean {
  const before = snapshots.find(({ position }) => position === winner.position);
  return winner.position > write.position && before?.copies.length === 1 && !before.mayBeAbsent;
}
