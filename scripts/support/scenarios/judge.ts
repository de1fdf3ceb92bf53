import { valuesOf } from '#shared/describe/values.ts';
import type { OperationRecord } from '#shared/sim/operation.ts';
import type { Probe, Played, When, Witness, Written } from './play.ts';

/** The outcome of a write, as all clients see it after the heal. docs/reference/scenarios.md explains the words. */
export type WriteOutcome =
  | 'kept'
  | 'overwritten'
  | 'in conflict'
  | 'diverged'
  | 'dropped'
  | 'lost'
  | 'happened'
  | 'unseen'
  | 'none';

/** The outcome of a client's write to a key that only it writes. */
export function outcomeAlone({ write, after }: Written): WriteOutcome {
  return writeOutcomeOf(write, after, []);
}

/** The outcome of a client's write to the key that all clients write. */
export function outcomeShared(played: Played, { shared }: Probe, when: When): WriteOutcome {
  const others = played.witnesses
    .map((witness) => witness[when])
    .filter((asked) => asked.shared.write.id !== shared.write.id)
    .map((asked) => ({
      write: asked.shared.write,
      wasBlind: !played.subject.isOrdered && isOld(played, asked, when),
    }));
  return writeOutcomeOf(shared.write, shared.after, others);
}

/** Another client's write, and whether it was carried out where this one could not be seen. */
type Rival = { readonly write: OperationRecord; readonly wasBlind: boolean };

/** True if the client read a value although another client's later write had been acknowledged. */
export function isOld({ witnesses }: Played, { read }: Probe, when: When): boolean {
  if (read.class !== 'ok' || read.returned === null) return false;
  const seen = valuesOf(read.result);
  const writes = witnesses.map((witness: Witness) => witness[when].shared.write);
  const until = read.returned;
  // The read may return the newest write that ended before it, or one that was under way then.
  const ended = writes.filter((write) => write.class === 'ok' && (write.returned ?? until) < read.invoked);
  const newest = ended.at(-1);
  if (newest === undefined) return false;
  const allowed = writes.filter(
    (write) => write.invoked < until && (write.returned ?? until) >= newest.invoked,
  );
  return !allowed.some(({ value }) => seen.includes(value));
}

function writeOutcomeOf(
  write: OperationRecord,
  after: readonly OperationRecord[],
  rivals: readonly Rival[],
): WriteOutcome {
  const reads = after.filter((read) => read.class === 'ok');
  const sightings = reads.filter((read) => valuesOf(read.result).includes(write.value)).length;
  const isSeen = sightings > 0;
  const isContested = reads.some(
    (read) => valuesOf(read.result).length > 1 || (read.result?.conflicts ?? []).length > 0,
  );
  if (write.class === 'info') return isSeen ? 'happened' : 'unseen';
  if (write.class === 'fail') {
    if (isSeen) throw new Error(`${write.key}: a write that certainly failed was read`);
    return 'none';
  }
  if (isContested && rivals.some((rival) => rival.write.class !== 'fail')) return 'in conflict';
  if (isSeen) return sightings === reads.length ? 'kept' : 'diverged';
  const winner = rivals.find((rival) =>
    reads.some((read) => valuesOf(read.result).includes(rival.write.value)),
  );
  if (winner === undefined || winner.write.class === 'fail') return 'lost';
  const wasEarlier = (winner.write.returned ?? Infinity) < write.invoked;
  return wasEarlier || winner.wasBlind ? 'dropped' : 'overwritten';
}
