import { realClock, sleep } from '../../clock.ts';
import { isId } from '../recording-name.ts';
import { StoreError } from '../store.ts';
import { peopleFile, recordingFile, type BackupFolder, type ClassEntry } from './backup-folder.ts';
import { byClass, readBytes, type Failure, type Listed, type PeopleReader, type Place } from './place.ts';

export type BackedUp = { classes: number; recordings: number; bytes: number; readonly failed: Failure[] };

/** A class at one moment. Recordings only grow, so their lengths are enough to copy them later. */
type Snapshot = { readonly people: string | undefined; readonly sizes: ReadonlyMap<string, number> };

const SNAPSHOT_ATTEMPTS = 300;
const RETRY_AFTER_MS = 50;

/**
 * Copies every class, including those in use and those set aside, without taking a lock or lease. `onProgress` gets the
 * fraction done. Throws StoreError if the backup cannot be written.
 */
export async function backUp(
  from: Place,
  backup: BackupFolder,
  reader: PeopleReader,
  onProgress: (share: number) => void,
): Promise<BackedUp> {
  const result: BackedUp = { classes: 0, recordings: 0, bytes: 0, failed: [] };
  const classes = byClass([...(await from.active.list()), ...(await listSetAside(from))]);
  await backup.create();
  const entries: ClassEntry[] = [];
  for (const [id, listed] of classes) {
    onProgress((entries.length + result.failed.length) / classes.size);
    try {
      const { people, sizes } = await takeSnapshot(from, id, listed, reader);
      const recordings: ClassEntry['recordings'] = [];
      for (const [recording, size] of sizes) {
        const bytes =
          (await readBytes(from.active, recording, size)) ??
          (await readBytes(from.setAside, recording, size));
        // Deleted since the snapshot.
        if (bytes === undefined) continue;
        recordings.push({ id: recording, sha256: await backup.write(recordingFile(recording), bytes) });
        result.bytes += bytes.length;
      }
      if (recordings.length === 0) continue;
      const checksum = people === undefined ? null : await backup.write(peopleFile(id), Buffer.from(people));
      entries.push({ id, code: reader.codeIn(people ?? ''), people: checksum, recordings });
      result.classes++;
      result.recordings += recordings.length;
    } catch (error) {
      if (!(error instanceof StoreError) || error.kind !== 'unreadable') throw error;
      result.failed.push({ id, reason: error.message });
    }
  }
  await backup.finish(entries, realClock.wall());
  return result;
}

/** Excludes the fragments that crash recovery truncated from recordings. */
export async function listSetAside(place: Place): Promise<Listed[]> {
  return (await place.setAside.list()).filter(({ id }) => isId(id) && !id.endsWith('-rest'));
}

/**
 * Measures the recordings between two identical reads of the classroom file. The result is a state that a crash could
 * have left, so a server can resume it.
 */
async function takeSnapshot(
  from: Place,
  classroom: string,
  listed: readonly Listed[],
  reader: PeopleReader,
): Promise<Snapshot> {
  const readPeople = async () => (await from.active.readSide(classroom)) ?? from.setAside.readSide(classroom);
  for (let attempt = 1; attempt <= SNAPSHOT_ATTEMPTS; attempt++) {
    const people = await readPeople();
    // A lesson may have started since the listing.
    const ids = new Set([...listed.map(({ id }) => id), ...reader.recordingsIn(people ?? '', classroom)]);
    const sizes = await Promise.all(
      [...ids].map(async (id) => {
        const size = (await from.active.sizeOf(id)) ?? (await from.setAside.sizeOf(id));
        return size === null ? [] : [[id, size] as const];
      }),
    );
    if ((await readPeople()) === people) return { people, sizes: new Map(sizes.flat()) };
    await sleep(realClock, RETRY_AFTER_MS);
  }
  throw new StoreError(
    'unreadable',
    'the class changed too often for a consistent snapshot; run the backup again',
  );
}
