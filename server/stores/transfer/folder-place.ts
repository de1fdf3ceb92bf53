import { existsSync } from 'node:fs';
import fs from 'node:fs/promises';
import path from 'node:path';
import { classroomOf } from '#shared/classroom/recording-id.ts';
import { realClock } from '#server/base/clock.ts';
import { openFileStore, type LockDeps } from '../file.ts';
import { checkNoHolder, lockFolder, type FolderLock } from '../folder-lock.ts';
import { isId } from '../recording-name.ts';
import { putFile } from '../replace-file.ts';
import { leaveRestoreNotice } from '../restore-notice.ts';
import { SET_ASIDE_FOLDER } from '../set-aside.ts';
import { isDiskFull, reasonOf, StoreError, type Store } from '../store.ts';
import { looksLikeClassFile, peopleFile, recordingFile } from './backup-folder.ts';
import type { TransferEndpoint, Shelf } from './place.ts';

/** For use while a server is running: only for reading, and for adding new files. */
const NO_LOCK: LockDeps = {
  lock: () =>
    Promise.resolve({
      verify: () => Promise.resolve(),
      release: () => Promise.resolve(),
      tookFromSilent: false,
    }),
  clock: realClock,
};

const WITHOUT_MKDIR = { ...fs, mkdir: () => Promise.resolve(undefined) };

/**
 * `locked` fails if a server uses the folder, and keeps servers out until the store is closed. `read-only` does not
 * create a folder that is missing. `locked-to-delete` also works on a full disk.
 */
export type FolderAccess = 'locked' | 'locked-to-delete' | 'unlocked' | 'read-only';

const LOCKS: Record<FolderAccess, LockDeps> = {
  locked: { lock: lockFolder, clock: realClock },
  'locked-to-delete': { lock: lockUnlessFull, clock: realClock },
  unlocked: NO_LOCK,
  'read-only': NO_LOCK,
};

/** A full disk has no room for a lock file, and so no server can start on it either. */
async function lockUnlessFull(folder: string): Promise<FolderLock> {
  try {
    return await lockFolder(folder);
  } catch (error) {
    if (!isDiskFull(error)) throw error;
    await checkNoHolder(folder);
    return NO_LOCK.lock(folder);
  }
}

/** Throws StoreError. */
export async function placeInFolder(folder: string, access: FolderAccess): Promise<TransferEndpoint> {
  const disk = access === 'read-only' ? WITHOUT_MKDIR : fs;
  const store = await openFileStore(folder, disk, LOCKS[access]);
  // It has the layout of a store, but exists only while something is set aside.
  const asideFolder = path.join(folder, SET_ASIDE_FOLDER);
  const aside = await openFileStore(asideFolder, WITHOUT_MKDIR, NO_LOCK);
  // Stops its watch on the folder; reading needs nothing open.
  await aside.close();
  return {
    store,
    active: shelfOf(store, folder, async () => (existsSync(folder) ? store.list() : [])),
    setAside: shelfOf(aside, asideFolder, () => store.aside.list()),
    hold: (_, task) => task(),
    announceRestore: () => (access === 'unlocked' ? leaveRestoreNotice(folder) : Promise.resolve()),
    async put(id, bytes, _, touched) {
      await putFile(fs, path.join(folder, `${id}.jsonl`), bytes);
      await store.aside.renew(id, touched);
    },
    takeCode: () => Promise.resolve(true),
    survey: () => survey(folder),
  };
}

async function survey(folder: string): ReturnType<TransferEndpoint['survey']> {
  const classIds: string[] = [];
  const unreadable: string[] = [];
  const entries = await fs.readdir(folder, { withFileTypes: true }).catch((error: unknown) => {
    throw new StoreError('unreadable', `cannot read the folder ${folder}: ${reasonOf(error)}`);
  });
  for (const entry of entries.filter(({ name }) => looksLikeClassFile(name))) {
    const { name } = entry;
    const [id = ''] = name.split('.');
    const isBrokenLink = entry.isSymbolicLink() && !existsSync(path.join(folder, name));
    if (!isId(id) || isBrokenLink || ![recordingFile(id), peopleFile(id)].includes(name))
      unreadable.push(name);
    else if (name === peopleFile(classroomOf(id))) classIds.push(id);
  }
  return { classIds, unreadable };
}

function shelfOf(store: Store, folder: string, list: Shelf['list']): Shelf {
  return {
    list,
    read: (id, bytesMax) => store.read(id, bytesMax),
    readSide: (id) => store.readSide(id),
    async sizeOf(id) {
      try {
        return (await fs.stat(path.join(folder, `${id}.jsonl`))).size;
      } catch (error) {
        if (reasonOf(error) === 'ENOENT') return null;
        throw new StoreError('unreadable', `cannot read ${id}.jsonl: ${reasonOf(error)}`);
      }
    },
  };
}
