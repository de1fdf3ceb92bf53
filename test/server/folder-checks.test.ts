import fs from 'node:fs/promises';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { openFileStore } from '#server/stores/file.ts';
import { lockFolder } from '#server/stores/folder-lock.ts';
import { temporaryFolder } from '../support/app.ts';
import { FakeClock } from '../support/clock.ts';

/**
 * Open recordings whose folder has been quiet for a while. The folder's timestamps are the test's own, so that it does
 * not depend on the file system's clock: `touch` is what a change to the folder does to them.
 */
async function openRecordings(count: number, tickMs = 0.5) {
  const folder = await temporaryFolder();
  const clock = new FakeClock();
  const stats: string[] = [];
  let timestamp = 1_000_000 + tickMs;
  const stat = async (file: string) => {
    stats.push(file);
    const found = await fs.stat(file);
    return file === folder ? { ...found, mtimeMs: timestamp, ctimeMs: timestamp } : found;
  };
  const store = await openFileStore(folder, { ...fs, stat }, { lock: lockFolder, clock });
  const logs = await Promise.all(
    Array.from({ length: count }, (_, i) => store.create(`class-${i}`, ['first'])),
  );
  onTestFinished(async () => {
    await Promise.allSettled(logs.map((log) => log.close()));
    await store.close();
  });
  const appendAll = (line: string) => Promise.all(logs.map((log) => log.append([line])));
  await clock.pass(2000);
  await appendAll('second');
  stats.length = 0;
  const file = path.join(folder, 'class-0.jsonl');
  return { folder, file, clock, stats, log: logs[0], appendAll, touch: () => (timestamp += 2 * tickMs) };
}

async function replace(file: string): Promise<void> {
  await fs.writeFile(`${file}.other`, 'another file\n');
  await fs.rename(`${file}.other`, file);
}

test('writes to many recordings share a check of their folder, and check no file', async () => {
  const { folder, stats, appendAll } = await openRecordings(40);
  await appendAll('third');
  expect(new Set(stats)).toEqual(new Set([folder]));
  expect(stats.length).toBeLessThan(20);
});

test('a recording that is deleted from a quiet folder is restored by the next write', async () => {
  const { file, log, touch } = await openRecordings(1);
  await fs.rm(file);
  touch();
  await log.append(['third']);
  expect(await fs.readFile(file, 'utf8')).toBe('first\nsecond\nthird\n');
});

test('a folder that is replaced by a copy with the same timestamps is noticed by the next write', async () => {
  const { folder, log } = await openRecordings(1);
  const moved = path.join(await temporaryFolder(), 'moved');
  await fs.rename(folder, moved);
  await fs.cp(moved, folder, { recursive: true });
  await expect(log.append(['third'])).rejects.toMatchObject({ kind: 'unwritable' });
});

test('a write to a recording that was moved away is refused, and leaves nothing in it', async () => {
  const { file, log, touch } = await openRecordings(1);
  await fs.rename(file, `${file}.away`);
  touch();
  await expect(log.append(['refused'])).rejects.toThrow('was moved');
  await expect(log.append(['refused again'])).rejects.toThrow('was moved');
  expect(await fs.readFile(`${file}.away`, 'utf8')).toBe('first\nsecond\n');
  await fs.rename(`${file}.away`, file);
  touch();
  await log.append(['third']);
  expect(await fs.readFile(file, 'utf8')).toBe('first\nsecond\nthird\n');
});

test.each([
  ['fractions of a second', 0.25, 10],
  ['whole seconds', 1000, 1500],
])(
  'two changes with the same timestamp are both noticed, where timestamps have %s',
  async (_, tickMs, laterMs) => {
    const { file, clock, log, touch } = await openRecordings(1, tickMs);
    touch();
    await log.append(['third']);
    await clock.pass(laterMs);
    await log.append(['fourth']);
    await replace(file);
    await expect(log.append(['fifth'])).rejects.toThrow('was replaced by another file');
  },
);

test('where a folder’s timestamp never changes, a replaced recording is noticed within five seconds', async () => {
  const { file, clock, log } = await openRecordings(1);
  await replace(file);
  await clock.pass(5000);
  await expect(log.append(['third'])).rejects.toThrow('was replaced by another file');
});
