import type { Disk } from './disk.ts';
import { FileLog } from './file-log.ts';
import { reasonOf, StoreError } from './store.ts';

/**
 * Appends a line to a file and syncs it. Returns false, without writing, if the file is missing or is not `at` bytes
 * long. `verify` throws if this process has lost the lock.
 */
export async function appendLine(
  disk: Disk,
  file: string,
  line: string,
  at: number,
  verify: () => Promise<void>,
): Promise<boolean> {
  // Open before `verify`, so that a process that freezes after the check cannot reach its successor's file.
  const handle = await disk.open(file, 'r+').catch((error: unknown) => {
    if (reasonOf(error) === 'ENOENT') return null;
    throw error;
  });
  if (handle === null) return false;
  try {
    const { size } = await handle.stat();
    if (size !== at) return false;
    const log = new FileLog(handle, size, verify);
    await log.append([line]);
    await log.sync().catch(async (error: unknown) => {
      // The caller reports a failure, so a restart must not find the line.
      await handle.truncate(size).catch(() => {
        throw new StoreError('unknown', reasonOf(error));
      });
      throw error;
    });
    return true;
  } finally {
    await handle.close();
  }
}
