import { isPartitioned } from '../network/cuts.ts';
import type { Simulation, WriteSnapshot } from '../../engine/api.ts';
import { partitionId } from '../../engine/partition-sides.ts';
import type { NodeId, OperationRecord } from '../../sim/operation.ts';
import { systemFor } from '../../systems/system.ts';
import { areSeparated, isConfirmedAt, isSameSide, type Entry } from './account.ts';

/** An answer this soon after a write of a partition did not wait for the heal. Virtual milliseconds. */
const PROMPT_MS = 500;

/**
 * A deposed primary discards its writes, which looks like an overwrite if the new primary's side has written the same
 * key. Returns a key's entries with those writes as `lost`. `snapshots`: the key's own.
 */
export function withRollbacks(
  simulation: Simulation,
  entries: readonly Entry[],
  snapshots: readonly WriteSnapshot[],
): readonly Entry[] {
  if (!entries.some((entry) => isAtRisk(simulation, entry))) return entries;
  const judged = entries.map((entry) => ({ ...entry }));
  // Newest first, so that a rollback also reaches the writes that the discarded one had replaced.
  const discarded = new Set<Entry>();
  for (const entry of judged.toReversed()) {
    const replacement = judged[entry.cause ?? -1];
    if (entry.fate !== 'replaced' || replacement === undefined) continue;
    const isUndone = discarded.has(replacement);
    if (isUndone) entry.cause = replacement.cause;
    if (!isAtRisk(simulation, entry)) continue;
    const isDiscarded = isUndone
      ? isSameSide(entry, replacement)
      : hadOtherPrimary(simulation, entry, replacement) &&
        !hadReachedAllBefore(entry, replacement, snapshots);
    if (!isDiscarded) continue;
    entry.fate = 'lost';
    discarded.add(entry);
  }
  return judged;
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

/** Whether `winner` was applied by a primary that a partition had separated from the one that confirmed `write`. */
function hadOtherPrimary(simulation: Simulation, write: Entry, winner: Entry): boolean {
  if (!areSeparated(write, winner) || !isConfirmedBeforeHeal(simulation, write)) return false;
  if (hasWaitedForLink(simulation, write)) return false;
  if (isConfirmedBeforeHeal(simulation, winner)) return true;
  // The winner waited for the heal, so it depends on which side led by then.
  const { leaders, wholeSince } = simulation.world;
  const until = Math.min(appliedBy(winner.operation), wholeSince ?? Infinity);
  const leader = leaders.findLast(({ at }) => at <= until);
  const deposed = leaders.findLast(({ at, node }) => at <= until && node !== leader?.node);
  if (leader === undefined || deposed === undefined) return false;
  const leaderSide = sideDuring(simulation, write, leader.node);
  if (leaderSide !== undefined) return leaderSide !== write.side?.first;
  const tookOverWhileWaiting = leader.at >= winner.operation.invoked;
  return (
    leader.at >= appliedBy(write.operation) ||
    (tookOverWhileWaiting && sideDuring(simulation, write, deposed.node) === write.side?.first)
  );
}

/** Whether a write was held up by a flapping link, and so may have been confirmed by the other side's primary. */
function hasWaitedForLink({ world, writeSnapshots = [] }: Simulation, { operation, side }: Entry): boolean {
  const waitsForReplicas = operation.options?.['wait'] !== undefined || Number(operation.options?.['w']) > 1;
  if (waitsForReplicas || appliedBy(operation) - operation.invoked <= PROMPT_MS) return false;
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

function appliedBy({ class: outcome, returned }: OperationRecord): number {
  return outcome === 'ok' ? (returned ?? Infinity) : Infinity;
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
