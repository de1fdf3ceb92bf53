import { classroomOf } from '../../../shared/classroom/recording-id.ts';
import { realClock } from '../../clock.ts';
import { AT_ONCE, readStored } from '../read-stored.ts';
import { reasonOf, StoreError } from '../store.ts';
import { peopleFile, recordingFile, type BackupFolder, type ClassEntry } from './backup-folder.ts';
import { listSetAside } from './backup.ts';
import { byClass, readBytes, withoutBreak, type Failure, type PeopleReader, type Place } from './place.ts';

/** A class that can be restored. */
export interface Restorable {
  readonly id: string;
  readonly code: string | null;
  /** Plans to add what the target lacks; null if it lacks nothing. Read-only. Throws StoreError. */
  plan(): Promise<Plan | null>;
}

type Plan = { readonly recordings: number; apply(): Promise<void> };

export type Restored = {
  readonly restored: { readonly id: string; readonly code: string | null; readonly recordings: number }[];
  readonly alreadyThere: string[];
  readonly failed: Failure[];
  /** Classes whose room code belongs to another class by now: they can only be replayed. */
  readonly withoutCode: string[];
};

/**
 * Adds what is missing and replaces nothing that is in use, so servers may be running. Restored recordings count as
 * written today; otherwise retention would remove them again at once. `onProgress` gets the fraction done.
 */
export async function restoreAll(
  classes: readonly Restorable[],
  to: Place,
  isDryRun: boolean,
  onProgress: (share: number) => void,
): Promise<Restored> {
  const result: Restored = { restored: [], alreadyThere: [], failed: [], withoutCode: [] };
  for (const [done, one] of classes.entries()) {
    const { id, code } = one;
    onProgress(done / classes.length);
    try {
      const plan = await one.plan();
      if (plan === null) {
        result.alreadyThere.push(id);
        continue;
      }
      if (!isDryRun) {
        if (code !== null && !(await to.takeCode(code, id))) result.withoutCode.push(id);
        await to.hold(id, () => plan.apply());
      }
      result.restored.push({ id, code, recordings: plan.recordings });
    } catch (error) {
      // Moving files out of the set-aside folder throws raw file system errors.
      if (!(error instanceof StoreError) && !(error instanceof Error && 'syscall' in error)) throw error;
      result.failed.push({ id, reason: error instanceof StoreError ? error.message : reasonOf(error) });
    }
  }
  return result;
}

export function classesInBackup(
  backup: BackupFolder,
  entries: readonly ClassEntry[],
  to: Place,
): Restorable[] {
  return entries.map((entry) => ({
    id: entry.id,
    code: entry.code,
    plan: () => planFromBackup(backup, entry, to),
  }));
}

/** The classes that retention has set aside in this place. */
export async function classesSetAside(place: Place, reader: PeopleReader): Promise<Restorable[]> {
  const classes: Restorable[] = [];
  for (const [id, recordings] of byClass(await listSetAside(place))) {
    const code = reader.codeIn((await place.setAside.readSide(id)) ?? '');
    classes.push({ id, code, plan: () => planRestoreAside(place, id, recordings) });
  }
  return classes;
}

async function planRestoreAside(
  place: Place,
  classroom: string,
  recordings: readonly { readonly id: string }[],
): Promise<Plan | null> {
  const missing = await missingFrom(place, recordings);
  if (missing.length === 0) return null;
  const [active, setAside] = [
    await place.active.readSide(classroom),
    await place.setAside.readSide(classroom),
  ];
  if (active !== undefined && setAside !== undefined)
    throw new StoreError(
      'unwritable',
      'the class exists both in the store and set aside; delete one of the two',
    );
  return {
    recordings: missing.length,
    async apply() {
      for (const { id } of missing) await place.store.aside.restore(id, realClock.wall());
    },
  };
}

async function planFromBackup(backup: BackupFolder, entry: ClassEntry, to: Place): Promise<Plan | null> {
  const missing = await missingFrom(to, entry.recordings);
  const hasPeople = (await to.active.readSide(entry.id)) !== undefined;
  if (missing.length === 0 && (hasPeople || entry.people === null)) return null;

  // Every checksum is verified before anything is written.
  const people = entry.people === null ? null : await backup.read(peopleFile(entry.id), entry.people);
  const setAside = (await listSetAside(to)).filter(({ id }) => classroomOf(id) === entry.id);
  let isBackupCurrent = setAside.every(({ id }) => entry.recordings.some((one) => one.id === id));
  for (const { id, sha256 } of missing) {
    const bytes = await backup.read(recordingFile(id), sha256);
    if ((await readBytes(to.setAside, id))?.equals(bytes) === false) isBackupCurrent = false;
  }
  // A set-aside copy is at least as new as any backup, but its students' names have been deleted.
  const restore = await planRestoreAside(to, entry.id, setAside);

  return {
    recordings: missing.length,
    async apply() {
      await restore?.apply();
      for (const { id, sha256 } of await missingFrom(to, missing)) {
        const bytes = await backup.read(recordingFile(id), sha256);
        await to.put(id, bytes, (await readStored(bytes, AT_ONCE)).valid, realClock.wall());
      }
      // Last, because the room code in it is what lets a server open the class.
      const isWanted = !hasPeople && (isBackupCurrent || (await to.active.readSide(entry.id)) === undefined);
      if (people !== null && isWanted) await to.store.writeSide(entry.id, withoutBreak(people.toString()));
    },
  };
}

async function missingFrom<T extends { readonly id: string }>(
  place: Place,
  recordings: readonly T[],
): Promise<T[]> {
  const sizes = await Promise.all(recordings.map(({ id }) => place.active.sizeOf(id)));
  return recordings.filter((_, index) => sizes[index] === null);
}
