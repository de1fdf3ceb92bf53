/* A running server learns of restored classes from an empty file, so that a wrong class code need not search the folder. */
import fs from 'node:fs/promises';
import path from 'node:path';
import type { Disk } from './disk.ts';
import { namesAt } from './lock-entry.ts';

export const RESTORE_NOTICE = 'classes-restored';

/** A server that starts later searches the folder anyway. */
export async function leaveRestoreNotice(folder: string): Promise<void> {
  if ((await namesAt(folder)).length > 0) await fs.writeFile(path.join(folder, RESTORE_NOTICE), '');
}

/** Whether there was a notice. It is removed before the search, so that a restore during the search leaves another. */
export async function takeRestoreNotice(disk: Disk, folder: string): Promise<boolean> {
  const file = path.join(folder, RESTORE_NOTICE);
  if ((await disk.stat(file).catch(() => null)) === null) return false;
  await disk.rm(file, { force: true }).catch(() => undefined);
  return true;
}
