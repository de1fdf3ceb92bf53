import { UNSYNCED_MAX } from '../../shared/recording/read.ts';
import { LINE_BREAK } from './chain.ts';
import { writeWhole, type RecoverableFile } from './recoverable-file.ts';

/**
 * Makes the end of a recording safe before anything follows it: what is not valid is cut off, and the rest is on the
 * disk. `keep` is given whole lines that were cut off. Returns where the next line begins.
 */
export async function makeEndSafe(
  file: RecoverableFile,
  bytes: Uint8Array,
  valid: number,
  keep: (rest: Uint8Array) => Promise<void>,
): Promise<number> {
  const rest = bytes.subarray(valid);
  if (rest.includes(LINE_BREAK)) await keep(rest);
  // Also where nothing is left over: a server that was frozen may have written since these bytes were read.
  await file.truncate(valid);
  // After a sync that failed, these may be in memory alone, and no later sync would save them.
  const unproven = Math.max(0, valid - UNSYNCED_MAX);
  await writeWhole(file, bytes.subarray(unproven, valid), unproven);
  let length = valid;
  // A write that was cut just before its line break left a whole line.
  if (bytes[valid - 1] !== LINE_BREAK) {
    await writeWhole(file, Uint8Array.of(LINE_BREAK), valid);
    length++;
  }
  await file.datasync();
  return length;
}
