import { laterRecording, locationOf } from '#shared/classroom/recording-id.ts';
import type { Store, StoredRecording } from './store.ts';

/** `searched`: every ID that was looked for. */
type Search = { readonly found: StoredRecording[]; readonly searched: string[] };

/**
 * Finds a class's recordings without listing the store, newest first. `known`: the IDs that it may have. A crash can
 * leave recordings that its file does not name, but they are numbered consecutively, so the search also tries the next
 * cluster and the next act. Throws StoreError.
 */
export async function findRecordings(
  store: Store,
  classroom: string,
  known: readonly string[],
): Promise<Search> {
  const searched = new Set<string>();
  const found: StoredRecording[] = [];
  let wanted = [classroom, ...known].flatMap((id) => [id, ...successorsOf(id)]);
  for (;;) {
    const fresh = [...new Set(wanted)].filter((id) => !searched.has(id));
    if (fresh.length === 0) break;
    for (const id of fresh) searched.add(id);
    const more = await store.list(fresh);
    for (const recording of more) found.push(recording);
    wanted = more.flatMap(({ id }) => successorsOf(id));
  }
  return { found: found.sort((a, b) => b.touched - a.touched), searched: [...searched] };
}

function successorsOf(recording: string): string[] {
  const { classroom, act, cluster } = locationOf(recording);
  const successors = [
    laterRecording({ classroom, act, cluster: cluster + 1 }),
    laterRecording({ classroom, act: act + 1, cluster: 1 }),
  ];
  // A recording that somebody has copied in under any other name is a class by itself.
  return successors.filter((id) => locationOf(id).classroom === classroom);
}
