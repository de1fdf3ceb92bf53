import { readFileSync } from 'node:fs';
import path from 'node:path';
import { readRecording } from '#shared/recording/read.ts';
import type { Recording } from '#shared/recording/recording.ts';
import { listFixtures, readFixture } from './fixture-files.ts';

/** Recordings made by former versions, kept as they were written. They are never made anew to please a test. */
const folder = path.join(import.meta.dirname, '../fixtures/golden');

/** By file, the digest of the whole cluster at the end, as the program had it that made the recording. */
export const DIGESTS = JSON.parse(readFileSync(path.join(folder, 'digests.json'), 'utf8')) as Readonly<
  Record<string, string>
>;

export const GOLDEN: readonly string[] = listFixtures(folder).filter((file) => file.endsWith('.jsonl'));

/** Recordings of engines before the first that was released, which no engine that is left replays alike, and why. */
export const REPLAYED_DIFFERENTLY: ReadonlyMap<string, string> = new Map([
  [
    'mongodb-1.jsonl',
    'members know sessions, and one takes over from a primary that cannot catch up with it',
  ],
  ['riak-1.jsonl', 'who gives a connection up tells the other end'],
]);

export function goldenText(file: string): string {
  return readFixture(path.join(folder, file)).toString();
}

export function golden(file: string): Recording {
  const { recording, damage } = readRecording(goldenText(file));
  if (recording === null || damage !== null) throw new Error(`${file}: ${damage?.message ?? 'no recording'}`);
  return recording;
}
