import { findRecordings } from './class-recordings.ts';
import type { Store } from './store.ts';

/**
 * Deletes everything that a store has of a class, and returns the IDs of its recordings. `known`: as in
 * `findRecordings`. Throws StoreError.
 */
export async function deleteClass(store: Store, id: string, known: readonly string[]): Promise<string[]> {
  const { found, searched } = await findRecordings(store, id, known);
  // Lines that were cut from a recording after a power failure are set aside under its ID and `-rest`.
  const mayBeAside = searched.flatMap((recording) => [recording, `${recording}-rest`]);
  const setAside = (await store.aside.list(mayBeAside)).map((recording) => recording.id);
  for (const recording of setAside) await store.aside.remove(recording);
  const active = found.map((recording) => recording.id);
  // The classroom file goes last, so that its secret can finish a deletion that failed halfway.
  for (const recording of active) await store.remove(recording, recording === active.at(-1));
  if (active.length === 0) await store.remove(id, true);
  return [...active, ...setAside];
}
