import path from 'node:path';
import type { Disk } from './disk.ts';
import { FileLog } from './file-log.ts';
import { writeWhole } from './recoverable-file.ts';
import { renamePatiently } from './patient-rename.ts';
import { reasonOf, StoreError } from './store.ts';

/** Lines in groups, none much larger than this: turning tens of megabytes into bytes at once would be a stall. */
const CHUNK_MAX = 256 * 1024;

/**
 * Writes a file anew: whoever reads it finds the old text or the new one, also after a loss of power once its folder is
 * on the disk as well. `assure` throws when this process may not write any more.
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
      // The name must not come to stand for a file whose content is still only in memory.
      await log.sync();
    } finally {
      await handle.close();
    }
    await renamePatiently(disk, temporary(file), file);
  } catch (error) {
    await disk.rm(temporary(file), { force: true }).catch(() => undefined);
    throw error;
  }
}

/** Puts a file there as a whole, with these bytes. */
export async function putFile(disk: Disk, file: string, bytes: Uint8Array): Promise<void> {
  try {
    const handle = await disk.open(temporary(file), 'w');
    try {
      await writeWhole(handle, bytes, 0);
      await handle.datasync();
    } finally {
      await handle.close();
    }
    await renamePatiently(disk, temporary(file), file);
  } catch (error) {
    await disk.rm(temporary(file), { force: true }).catch(() => undefined);
    throw new StoreError('unwritable', `${path.basename(file)} cannot be written: ${reasonOf(error)}`);
  }
}

/** The name that a file has until it is whole. A crash can leave one behind. */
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
