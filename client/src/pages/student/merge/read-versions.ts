import { valuesOf } from '../../../../../shared/describe/values.ts';
import type { Stored } from '../../../../../shared/sim/operation.ts';
import type { Seat } from '../state/seat.svelte.ts';

/** Reads every version of a key through the student's node. CouchDB only names its losing revisions, so each takes another read. */
export async function readVersions(seat: Pick<Seat, 'perform'>, key: string): Promise<Stored[]> {
  const first = await seat.perform({ kind: 'read', key });
  const losers = await Promise.all(
    (first?.result?.conflicts ?? []).map((rev) => seat.perform({ kind: 'read', key, options: { rev } })),
  );
  return [first, ...losers]
    .flatMap((read) => valuesOf(read?.result ?? null))
    .filter((value) => value !== null);
}
