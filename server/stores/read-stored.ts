import {
  readHeader,
  readIncrementally,
  type RecordingPosition,
  type RecordingReadResult,
} from '#shared/recording/read.ts';
import { LINE_BREAK, linesBefore } from './chain.ts';
import type { OpenOptions, Pause } from './store.ts';

/** `whole`: whether it was parsed from the first line. `valid`: the byte offset at which the valid lines end. */
type Stored = { readonly whole: boolean; readonly reading: RecordingReadResult; readonly valid: number };

/** Reads the whole recording without yielding. */
export const AT_ONCE: OpenOptions = { from: null, pause: () => Promise.resolve() };

/** Parses a recording from the position `from`, or from the start if that position does not match. */
export async function readStored(bytes: Buffer, { from, pause }: OpenOptions): Promise<Stored> {
  const rest = from === null ? null : await readFrom(bytes, from, pause);
  if (rest !== null) return rest;
  const text = bytes.toString('utf8');
  const reading = await inChunks(readIncrementally(text, null), pause);
  return { whole: true, reading, valid: Buffer.byteLength(text.slice(0, reading.length)) };
}

/** Whether a recording can be resumed: it is intact, or only its unacknowledged last line is torn. */
export function isResumable(reading: RecordingReadResult): boolean {
  return reading.recording !== null && (reading.damage === null || reading.damage.torn);
}

/** Null if the hash chain does not lead to `from`, or the lines after it are invalid. */
async function readFrom(bytes: Buffer, from: RecordingPosition, pause: Pause): Promise<Stored | null> {
  const before = await inChunks(linesBefore(bytes, from), pause);
  const header = readHeader(bytes.toString('utf8', 0, bytes.indexOf(LINE_BREAK)));
  if (before === null || header === null) return null;
  const text = bytes.toString('utf8', from.bytes);
  const reading = await inChunks(readIncrementally(text, { ...from, header }), pause);
  if (!isResumable(reading)) return null;
  const { damage } = reading;
  return {
    whole: false,
    reading: { ...reading, damage: damage && { ...damage, line: before + damage.line } },
    valid: from.bytes + Buffer.byteLength(text.slice(0, reading.length)),
  };
}

async function inChunks<T>(work: Generator<void, T>, pause: Pause): Promise<T> {
  for (;;) {
    const { done, value } = work.next();
    if (done === true) return value;
    await pause();
  }
}
