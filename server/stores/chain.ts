import { createHash } from 'node:crypto';
import { CHAIN_START } from '#shared/recording/codec.ts';
import type { RecordingPosition } from '#shared/recording/read.ts';

/** A line's prefix. It is followed by the chain hash, `",` and the content. */
const LINE_PREFIX = Buffer.from('{"chain":"');
const CONTENT_OFFSET = LINE_PREFIX.length + CHAIN_START.length + 2;
export const LINE_BREAK = 10;
/** Bytes hashed between yields: a few milliseconds of work. */
const PAUSE_EVERY = 4 * 1024 * 1024;

/**
 * Verifies the hash chain up to a position and returns the number of lines; null if the chain is broken or ends in
 * another hash. This detects corruption twenty times as fast as parsing the lines.
 */
export function* linesBefore(
  recording: Buffer,
  { bytes, chain }: RecordingPosition,
): Generator<void, number | null> {
  if (recording.length < bytes) return null;
  let previous = CHAIN_START;
  let lines = 0;
  let pauseAt = PAUSE_EVERY;
  for (let start = 0; start < bytes; lines++) {
    const end = recording.indexOf(LINE_BREAK, start);
    if (
      end < 0 ||
      end >= bytes ||
      !recording.subarray(start).subarray(0, LINE_PREFIX.length).equals(LINE_PREFIX)
    ) {
      return null;
    }
    const link = createHash('sha256')
      .update(`${previous}\n{`)
      .update(recording.subarray(start + CONTENT_OFFSET, end))
      .digest('hex')
      .slice(0, CHAIN_START.length);
    if (recording.toString('latin1', start + LINE_PREFIX.length, start + CONTENT_OFFSET) !== `${link}",`)
      return null;
    previous = link;
    start = end + 1;
    if (start < pauseAt) continue;
    pauseAt = start + PAUSE_EVERY;
    yield;
  }
  return previous === chain ? lines : null;
}
