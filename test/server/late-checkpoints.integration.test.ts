import { cp, readdir, readFile } from 'node:fs/promises';
import path from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { recordingText } from '#shared/recording/recording-text.ts';
import type { Line } from '#shared/recording/codec.ts';
import { setupOf } from '#shared/engine/setup.ts';
import { readRecording } from '#shared/recording/read.ts';
import { entryLine, type Recording } from '#shared/recording/recording.ts';
import { Replay } from '#shared/recording/replay.ts';
import { verifyRecording } from '#shared/recording/verify.ts';
import { temporaryFolder } from '../support/app.ts';
import { SnapshottedClass, reopen, slowClock } from '../support/restart-snapshots.ts';
import { headerFor, textOf } from '../support/recordings.ts';
import { someCommands } from '../support/runs.ts';
import { sweepEvery } from '../support/sweep.ts';
import { watchedDisk } from '../support/watched-disk.ts';

vi.setConfig({ testTimeout: 120_000 });

const LESSON_MS = 25_000;

/** A class on a slow machine: its commands do not wait for its checkpoints. */
async function record(folder: string, header: ReturnType<typeof headerFor>): Promise<string> {
  const lesson = await SnapshottedClass.create(folder, header, undefined, slowClock());
  await lesson.live(someCommands(setupOf(header), LESSON_MS, 3));
  await lesson.close(false);
  expect(lesson.failures).toEqual([]);
  return readFile(path.join(folder, `${header.id}.jsonl`), 'utf8');
}

function read(text: string): Recording {
  const { recording, damage } = readRecording(text);
  expect(damage).toBeNull();
  if (recording === null) throw new Error('it cannot be read');
  return recording;
}

describe('a checkpoint that is made while the class goes on', () => {
  test.each(sweepEvery(3, ['etcd', 'cassandra', 'couchdb']))(
    'keeps its moment, and its line comes later: %s',
    async (system) => {
      const folder = await temporaryFolder();
      const header = headerFor(system, 5, 3);
      const text = await record(folder, header);
      const recording = read(text);
      const late = recording.checkpoints.filter((checkpoint) => checkpoint.late !== undefined);
      expect(late.length).toBeGreaterThan(0);
      expect(verifyRecording(recording)).toBeNull();
      expect(recordingText(recording)).toBe(text);
      const replay = new Replay(recording);
      for (const at of [20_000, 10_400, late[0]?.at ?? 0, 3000, LESSON_MS]) {
        const whole = new Replay({ ...recording, checkpoints: [] });
        expect(replay.seek(at).digest()).toBe(whole.seek(at).digest());
      }
      expect(replay.disagreement).toBeNull();
      // And a restart snapshot of it leads to the same class.
      const [quick, whole] = [
        await reopen(folder, header.id, 'bookmark'),
        await reopen(folder, header.id, 'whole'),
      ];
      expect(quick.snapshotOffset).toBeGreaterThan(0);
      expect(quick.simulation.digest()).toBe(whole.simulation.digest());
      expect(quick.requestIds.latest()).toEqual(whole.requestIds.latest());
      expect(quick.stopped).toEqual(whole.stopped);
    },
  );

  test('is waited for where readers of the recording expect its line at its moment', async () => {
    const header = { ...headerFor('etcd', 5, 3), version: 2 };
    const recording = read(await record(await temporaryFolder(), header));
    expect(recording.checkpoints.length).toBeGreaterThan(0);
    expect(recording.checkpoints.filter(({ late }) => late !== undefined)).toEqual([]);
  });

  test('names the first bad line, wherever that stands', async () => {
    const text = await record(await temporaryFolder(), headerFor('etcd', 5, 3));
    const recording = read(text);
    const wrong = recording.checkpoints.findIndex(({ late }) => late !== undefined);
    const { at, late } = recording.checkpoints[wrong] ?? { at: 0 };
    const checkpoints = recording.checkpoints.map((checkpoint, i) =>
      i === wrong ? { ...checkpoint, digest: '0'.repeat(16) } : checkpoint,
    );
    const line = 1 + text.split('\n').findIndex((content) => content.includes(`"late":${late},`));
    expect(verifyRecording({ ...recording, checkpoints })).toMatchObject({ line, at });
  });
});

test('killed between any two writes, a class whose checkpoints come late is where its recording says', async () => {
  const [folder, deaths] = [await temporaryFolder(), await temporaryFolder()];
  let count = 0;
  const disk = watchedDisk(async () => {
    if (!(await readdir(folder)).some((name) => name.includes('.bookmark'))) return;
    const filter = (file: string) => !file.endsWith('lock');
    await cp(folder, path.join(deaths, String(count++)), { recursive: true, filter });
  });
  const header = headerFor('etcd', 5, 5);
  const lesson = await SnapshottedClass.create(folder, header, disk, slowClock());
  await lesson.live(someCommands(setupOf(header), 14_000, 5).filter(({ at }) => at < 1000 || at > 9900));
  await lesson.close(true);
  expect(lesson.failures).toEqual([]);
  for (let death = 0; death < count; death += 3) {
    const left = path.join(deaths, String(death));
    if (!(await readdir(left)).includes(`${header.id}.bookmark`)) continue;
    const [quick, whole] = [
      await reopen(left, header.id, 'bookmark'),
      await reopen(left, header.id, 'whole'),
    ];
    expect(quick.simulation.digest(), `death ${death}`).toBe(whole.simulation.digest());
    expect(quick.chain).toBe(whole.chain);
  }
  expect(count).toBeGreaterThan(20);
});

describe('a late checkpoint that cannot be where it says', () => {
  const entry = (seq: number, at: number): Line =>
    entryLine({ seq, at, command: { kind: 'lock', locked: true }, ref: null });
  const late = (seq: number, at: number, count: number): Line => {
    return { line: 'checkpoint', seq, at, digest: '0'.repeat(16), late: count, delta: { is: 'keep' } };
  };
  const before: Line[] = [{ line: 'header', ...headerFor('etcd', 3) }, entry(1, 100), entry(2, 200)];

  test.each([
    ['none', late(1, 150, 1), null],
    ['after more entries than there are', late(0, 50, 3), 'late: is 3 after 2 entries'],
    ['of another entry', late(2, 200, 1), 'seq: is 2 after entry 1'],
    ['before its entry', late(1, 50, 1), 'at: goes back from 100 to 50'],
    ['after the next entry', late(1, 250, 1), 'at: is 250, but the following entry 2 is at 200'],
  ])('%s', (_, line, message) => {
    expect(readRecording(textOf([...before, line])).damage?.message ?? null).toBe(message);
  });
});
