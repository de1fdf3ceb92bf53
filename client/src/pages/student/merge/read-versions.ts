import { valuesOf } from '#shared/describe/values.ts';
import type { StoredValue } from '#shared/sim/operation.ts';
import type { LocalNode } from '../state/seat.svelte.ts';

/** Reads every version of a key through the student's node. CouchDB only names its losing revisions, so each takes another read. */
export async function readVersions(seat: Pick<LocalNode, 'perform'>, key: string): Promise<StoredValue[]> {
  const first = await seat.perform({ kind: 'read', key });
  const losers = await Promise.all(
    (first?.result?.conflicts ?? []).map((rev) => seat.perform({ kind: 'read', key, options: { rev } })),
  );
  return [first, ...losers]
    .flatMap((read) => valuesOf(read?.result ?? null))
    .filter((value) => value !== null);
}
