import { areSeparated, confirmedAt, type Entry, type Write } from './account.ts';
import type { Failovers } from './failovers.ts';
import type { LogPosition, Sighting, Sightings } from './sightings.ts';

/**
 * Whether the primary that applied a later write had an earlier one in its history (`continued`), or had taken over
 * without it (`diverged`).
 */
export type Lineage = 'continued' | 'diverged' | 'unclear';

/** Compares the log positions at which two writes of a key were seen. */
export function lineageOf(write: Entry, winner: Entry, sightings: Sightings, failovers: Failovers): Lineage {
  const seen = sightings.of(write);
  const last = seen.at(-1);
  if (seen.some(({ isEverywhere }) => isEverywhere)) return 'continued';
  if (sightings.isInPresentHistory(write)) return 'continued';
  const { key } = write.operation;
  const holders = seen.flatMap((sighting) => sighting.holders);
  // A write is stranded if only nodes of an ended term hold it. A slow replica looks the same, so the term must
  // also have ended before the winner was answered.
  const until = Math.min(last?.at ?? 0, winner.operation.returned ?? Infinity);
  const isStranded = holders.every(
    ({ term, isCommitted }) => !isCommitted && term !== null && failovers.hadEnded(key, term, until),
  );
  if (last !== undefined && isStranded) return 'diverged';
  const [won] = sightings.of(winner);
  const stored = won?.holders.toSorted(byPosition).at(-1);
  if (won === undefined || stored === undefined) return 'unclear';
  if (stored.term === null)
    return lineageByOffsets(write, last, won.at, stored.index, failovers.shardWrites(key));
  // The textbook's label has its node's present term, which is not the winner's after a further failover.
  if (last === undefined || failovers.beganAfter(key, stored.term, confirmedAt(winner))) return 'unclear';
  const isPassedOn = holders.some(
    ({ term, index, isCommitted }) => isCommitted || (term === stored.term && index <= stored.index),
  );
  if (isPassedOn) return 'continued';
  // The snapshot before the winner shows what its primary had, unless that took over later.
  const isSeenTooEarly = failovers.beganAfter(key, stored.term, winner.operation.invoked);
  return isSeenTooEarly && !areSeparated(write, winner) ? 'unclear' : 'diverged';
}

function byPosition(a: LogPosition, b: LogPosition): number {
  return (a.term ?? 0) - (b.term ?? 0) || a.index - b.index;
}

/** A Redis node's offset counts the changes in its history. `offset` is that of the winner's master at the time `at`. */
function lineageByOffsets(
  write: Entry,
  seen: Sighting | undefined,
  at: number,
  offset: number,
  shardWrites: readonly Write[] | null,
): Lineage {
  if (shardWrites === null) return 'unclear';
  // Applying the winner on top of any holder would have raised that holder's offset.
  const holderOffsets = seen?.holders.map(({ index }) => index) ?? [1];
  if (holderOffsets.every((held) => offset <= held)) return 'diverged';
  return mayBeMissing(write, at, offset, shardWrites) ? 'unclear' : 'continued';
}

/**
 * Whether a Redis master's offset at the time `at` is so low that its history may lack `write`. A master that is cut
 * off refuses writes before its replica takes over, so the missing writes are the first ones of the partition.
 */
export function mayBeMissing(
  write: Write,
  at: number,
  offset: number,
  shardWrites: readonly Write[],
): boolean {
  const confirmed = shardWrites.filter((other) => confirmedAt(other) <= at);
  const missing = confirmed.length - offset;
  const earlier = confirmed.filter(
    (other) => other.side?.partition === write.side?.partition && confirmedAt(other) < confirmedAt(write),
  );
  return earlier.length < missing;
}
