import { serverPath } from '../../ui/server-path.ts';
import { listStorage, removeStorage } from '../../ui/storage.ts';
import { deleteClasses, storedSites } from './class-database.ts';

/** Starts the key of every homework class. */
export const HOMEWORK_KEYS = 'homework:';
/** Starts the name of every homework entry in local storage, of every site and release. */
export const HOMEWORK_ENTRIES = 'homework';
/** Starts the name of the mark for each lesson or live round that was played to its end outside homework. */
export const FINISHED_ENTRIES = 'finished@';
/** Starts the name of a tab's changes to a class that it could not write. */
export const BACKLOG_ENTRIES = 'unsaved:';

/** The name of an entry in local storage that belongs to this site's homework. */
export function homeworkStorageName(name: string): string {
  return `${HOMEWORK_ENTRIES}@${serverPath('/')}:${name}`;
}

export function hasHomework(): boolean {
  return listStorage(HOMEWORK_ENTRIES).length > 0;
}

/** Deletes the homework of every site on this host, since the next student may open any. Rejects if some is left. */
export async function deleteAllHomework(): Promise<void> {
  for (const site of await storedSites()) await deleteClasses(site, HOMEWORK_KEYS);
  removeStorage(BACKLOG_ENTRIES, 'tab');
  removeStorage(HOMEWORK_ENTRIES);
  removeStorage(FINISHED_ENTRIES);
  if (hasHomework()) throw new Error('local storage kept an entry');
}
