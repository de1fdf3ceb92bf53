import { UNSYNCED_MAX } from '#shared/recording/read.ts';
import { LINE_BREAK } from './chain.ts';
import { writeWhole, type RecoverableFile } from './recoverable-file.ts';

/**
 * Prepares a recording for appending: truncates the invalid tail and syncs the rest. `keep` receives the tail if it
 * contains a complete line. Returns the new length.
 */
export async function recoverTail(
  file: RecoverableFile,
  bytes: Uint8Array,
  valid: number,
  keep: (rest: Uint8Array) => Promise<void>,
): Promise<number> {
  const rest = bytes.subarray(valid);
  if (rest.includes(LINE_BREAK)) await keep(rest);
  // Truncate even without a tail: a frozen server may have written since `bytes` was read.
  await file.truncate(valid);
  // After a failed fsync these bytes may be only in the page cache, marked clean, so write them again.
  const rewriteFrom = Math.max(0, valid - UNSYNCED_MAX);
  await writeWhole(file, bytes.subarray(rewriteFrom, valid), rewriteFrom);
  let length = valid;
  // A write torn just before its newline left a valid line; add the newline.
  if (bytes[valid - 1] !== LINE_BREAK) {
    await writeWhole(file, Uint8Array.of(LINE_BREAK), valid);
    length++;
  }
  await file.datasync();
  return length;
}
