import type fs from 'node:fs/promises';
import { reasonOf } from './store.ts';

/** Windows fails a rename with these codes while a virus scanner or indexer has the file open. */
const FILE_IN_USE_CODES = new Set(['EPERM', 'EACCES', 'EBUSY']);
/** About two seconds in all; scanners release a file quickly. */
const RETRY_DELAYS_MS = [10, 20, 50, 100, 200, 400, 600, 600];

/** Renames a file, retrying while another program has it open. */
export async function renameWithRetry(
  disk: Pick<typeof fs, 'rename'>,
  from: string,
  to: string,
): Promise<void> {
  for (const wait of RETRY_DELAYS_MS) {
    try {
      return await disk.rename(from, to);
    } catch (error) {
      if (!FILE_IN_USE_CODES.has(reasonOf(error))) throw error;
    }
    await new Promise((resolve) => setTimeout(resolve, wait));
  }
  await disk.rename(from, to);
}
