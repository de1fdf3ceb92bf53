import type { Disk } from './disk.ts';
import { FileLog } from './file-log.ts';
import { reasonOf } from './store.ts';

/**
 * Appends a line to a file and syncs it. Returns false, without writing, if the file is missing or is not `at` bytes
 * long. `assure` throws when this process may not write any more.
 */
export async function appendLine(
  disk: Disk,
  file: string,
  line: string,
  at: number,
  verify: () => Promise<void>,
): Promise<boolean> {
  // Opened before `assure`: a process that freezes after that check cannot reach the file that its successor writes.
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
      // The change is refused, so a restart must not find it.
      await handle.truncate(size).catch(() => undefined);
      throw error;
    });
    return true;
  } finally {
    await handle.close();
  }
}
