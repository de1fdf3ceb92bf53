import fs from 'node:fs/promises';
import path from 'node:path';
import { realClock } from '../../clock.ts';
import { openFileStore, type LockDeps } from '../file.ts';
import { putFile } from '../replace-file.ts';
import { SET_ASIDE_FOLDER } from '../set-aside.ts';
import { reasonOf, StoreError, type Store } from '../store.ts';
import type { Place, Shelf } from './place.ts';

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

/** `locked`: fails if a server uses the folder, and keeps servers out until the store is closed. Throws StoreError. */
export async function placeInFolder(folder: string, access: 'locked' | 'unlocked'): Promise<Place> {
  const store = await (access === 'locked' ? openFileStore(folder) : openFileStore(folder, fs, NO_LOCK));
  // It has the layout of a store, but exists only while something is set aside.
  const asideFolder = path.join(folder, SET_ASIDE_FOLDER);
  const aside = await openFileStore(asideFolder, { ...fs, mkdir: () => Promise.resolve(undefined) }, NO_LOCK);
  // Stops its watch on the folder; reading needs nothing open.
  await aside.close();
  return {
    store,
    active: shelfOf(store, folder, () => store.list()),
    setAside: shelfOf(aside, asideFolder, () => store.aside.list()),
    hold: (_, task) => task(),
    async put(id, bytes, _, touched) {
      await putFile(fs, path.join(folder, `${id}.jsonl`), bytes);
      await store.aside.renew(id, touched);
    },
    takeCode: () => Promise.resolve(true),
  };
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
