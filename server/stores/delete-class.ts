import { classroomOf } from '#shared/classroom/recording-id.ts';
import type { Store } from './store.ts';

/** Deletes everything that a store has of a class, and returns the IDs of its recordings. Throws StoreError. */
export async function deleteClass(store: Store, id: string): Promise<string[]> {
  // Lines that were cut from a recording after a power failure are set aside under its ID and `-rest`.
  const isOwn = (recording: string): boolean => classroomOf(recording.replace(/-rest$/, '')) === id;
  const setAside = (await store.aside.list()).map((recording) => recording.id).filter(isOwn);
  for (const recording of setAside) await store.aside.remove(recording);
  const active = (await store.list(isOwn)).map((recording) => recording.id);
  // The classroom file goes last, so that its secret can finish a deletion that failed halfway.
  for (const recording of active) await store.remove(recording, recording === active.at(-1));
  if (active.length === 0) await store.remove(id, true);
  return [...active, ...setAside];
}
