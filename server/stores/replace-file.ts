import path from 'node:path';
import type { Disk } from './disk.ts';
import { FileLog } from './file-log.ts';
import { writeWhole } from './recoverable-file.ts';
import { renameWithRetry } from './rename-with-retry.ts';
import { reasonOf, StoreError } from './store.ts';

/** Approximate size of one write. Encoding tens of megabytes at once would block the event loop. */
const CHUNK_MAX = 256 * 1024;

/**
 * Replaces a file atomically. The change survives a power failure once the caller has synced the folder. `verify`
 * throws if this process has lost the lock.
 */
export async function replaceFile(
  disk: Disk,
  file: string,
  lines: readonly string[],
  verify: () => Promise<void>,
): Promise<void> {
  try {
    const handle = await disk.open(temporary(file), 'w');
    try {
      const log = new FileLog(handle, 0, verify);
      for (const chunk of chunksOf(lines)) await log.append(chunk);
      // Sync before the rename, or a power failure could leave an incomplete file under the final name.
      await log.sync();
    } finally {
      await handle.close();
    }
    await renameWithRetry(disk, temporary(file), file);
  } catch (error) {
    await disk.rm(temporary(file), { force: true }).catch(() => undefined);
    throw error;
  }
}

/** Writes a file atomically. */
export async function putFile(disk: Disk, file: string, bytes: Uint8Array): Promise<void> {
  try {
    const handle = await disk.open(temporary(file), 'w');
    try {
      await writeWhole(handle, bytes, 0);
      await handle.datasync();
    } finally {
      await handle.close();
    }
    await renameWithRetry(disk, temporary(file), file);
  } catch (error) {
    await disk.rm(temporary(file), { force: true }).catch(() => undefined);
    throw new StoreError('unwritable', `${path.basename(file)} cannot be written: ${reasonOf(error)}`);
  }
}

/** A file's name until it is complete. A crash can leave such a file behind. */
export function temporary(file: string): string {
  return `${file}.tmp`;
}

function* chunksOf(lines: readonly string[]): Generator<string[]> {
  let chunk: string[] = [];
  let size = 0;
  for (const line of lines) {
    chunk.push(line);
    size += line.length;
    if (size < CHUNK_MAX) continue;
    yield chunk;
    chunk = [];
    size = 0;
  }
  if (chunk.length > 0) yield chunk;
}
