import { cp, readdir, readFile, truncate, writeFile } from 'node:fs/promises';
import fs from 'node:fs/promises';
import path from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { realClock } from '#server/base/clock.ts';
import { createRecordingWriter } from '#server/clusters/recording/create-recording-writer.ts';
import { createLog } from '#server/monitoring/create-log.ts';
import { openFileStore } from '#server/stores/file.ts';
import { createRecording } from '#server/clusters/opening.ts';
import { setupOf } from '#shared/engine/setup.ts';
import { SYSTEMS } from '#shared/systems/index.ts';
import { openClass, startApp, temporaryFolder } from '../support/app.ts';
import { sweepEvery, sweepSize } from '../support/sweep.ts';
import { watchedDisk } from '../support/watched-disk.ts';
import { connectStudent, join, newRef } from '../support/browser-line.ts';
import { SnapshottedClass, reopen } from '../support/restart-snapshots.ts';
import { headerFor } from '../support/recordings.ts';
import { someCommands } from '../support/runs.ts';

vi.setConfig({ testTimeout: 120_000 });

const LESSON_MS = 25_000;

describe('a restart snapshot with the lines after it replays to the same as the whole recording', () => {
  test.each(sweepEvery(5, SYSTEMS).map(({ id }) => id))('%s', async (system) => {
    const folder = await temporaryFolder();
    const header = headerFor(system, 4, 3);
    const lesson = await SnapshottedClass.create(folder, header);
    // One restart snapshot, and after it another checkpoint.
    const commands = someCommands(setupOf(header), LESSON_MS, 3);
    await lesson.live(commands.filter(({ at }) => at < 12_000));
    lesson.writesSnapshots = false;
    await lesson.live(commands.filter(({ at }) => at >= 12_000));
    await lesson.close(false);
    expect(lesson.failures).toEqual([]);
    const [quick, whole] = [
      await reopen(folder, header.id, 'bookmark'),
      await reopen(folder, header.id, 'whole'),
    ];
    expect(quick.snapshotOffset).toBeGreaterThan(0);
    expect(quick.lastCheckpoint).toBeGreaterThan(15_000);
    for (const opened of [quick, whole]) opened.simulation.advance(LESSON_MS + 3000);
    expect(quick.simulation.digest()).toBe(whole.simulation.digest());
    expect(quick.chain).toBe(whole.chain);
    expect(quick.heard).toEqual(whole.heard);
    expect(quick.stopped).toEqual(whole.stopped);
    expect(quick.requestIds.latest()).toEqual(whole.requestIds.latest());
    // The next checkpoint follows from the last one, whichever way the class came back.
    const [next, expected] = [quick, whole].map(({ checkpointer, simulation }) =>
      checkpointer.take(simulation),
    );
    expect(next).toEqual(expected);
  });
});

test('a class goes on after all that anybody may have seen, also where a line before its restart snapshot promised it', async () => {
  const folder = await temporaryFolder();
  const header = headerFor('etcd', 3, 5);
  const lesson = await SnapshottedClass.create(folder, header);
  await lesson.live([
    { at: 100, command: { kind: 'horizon', until: 12_000 } },
    { at: 10_500, command: { kind: 'lock', locked: true } },
  ]);
  await lesson.close(false);
  const opened = await reopen(folder, header.id, 'bookmark');
  expect(opened.snapshotOffset).toBeGreaterThan(0);
  expect(opened.simulation.now).toBe(12_000);
});

test('a class that was opened lets everybody in before it takes a checkpoint', async () => {
  const folder = await temporaryFolder();
  const header = headerFor('etcd', 3, 5);
  const lesson = await SnapshottedClass.create(folder, header);
  await lesson.live([{ at: 10_500, command: { kind: 'lock', locked: true } }]);
  await lesson.live([{ at: 11_000, command: { kind: 'horizon', until: 24_000 } }]);
  await lesson.close(false);
  const opened = await reopen(folder, header.id, 'bookmark');
  const written: string[] = [];
  const log = {
    append: (lines: readonly string[]) => Promise.resolve(void written.push(...lines)),
    sync: () => Promise.resolve(),
    close: () => Promise.resolve(),
  };
  const gauge = { appended: () => undefined, synced: () => undefined };
  const parts = { clock: { ...realClock, now: () => 0 }, gauge, log: createLog('error') };
  const writer = createRecordingWriter({ ...opened, log }, parts, {
    computedMs: () => 0,
    onBroken: () => undefined,
  });
  const { simulation } = opened;
  const checkpointsAfter = async (ms: number) => {
    simulation.advance(24_000 + ms);
    const command = { kind: 'lock', locked: false } as const;
    await writer.write(simulation, [{ seq: simulation.seq + 1, at: simulation.now, command, ref: null }]);
    return written.filter((line) => line.includes('"line":"checkpoint"')).length;
  };
  expect([await checkpointsAfter(0), await checkpointsAfter(4000), await checkpointsAfter(5000)]).toEqual([
    0, 0, 1,
  ]);
});

test('while a class fills, computing is no reason for a checkpoint', async () => {
  const folder = await temporaryFolder();
  const store = await openFileStore(folder);
  const opened = await createRecording(store, headerFor('etcd', 3, 5));
  let [now, checkpoints] = [0, 0];
  const append = (lines: readonly string[]) => {
    checkpoints += lines.filter((line) => line.includes('"line":"checkpoint"')).length;
    return opened.log.append(lines);
  };
  const parts = {
    clock: { ...realClock, now: () => now },
    gauge: { appended: () => undefined, synced: () => undefined },
    log: createLog('error'),
  };
  const log = { append, sync: () => opened.log.sync(), close: () => opened.log.close() };
  const writer = createRecordingWriter({ ...opened, log }, parts, {
    computedMs: () => 5000,
    onBroken: () => undefined,
  });
  const { simulation } = opened;
  const write = async () => {
    const entry = {
      seq: simulation.seq + 1,
      at: simulation.now,
      command: { kind: 'lock', locked: true },
      ref: null,
    } as const;
    await writer.write(simulation, [entry]);
    simulation.apply(entry);
    return checkpoints;
  };
  expect(await write()).toBe(0);
  now = 9000;
  expect(await write()).toBe(0);
  now = 11_000;
  expect(await write()).toBe(1);
  await writer.close(null);
  await store.close();
});

describe('a restart snapshot goes', () => {
  test('when its class has ended', async () => {
    const folder = await temporaryFolder();
    const header = headerFor('etcd', 3, 5);
    const lesson = await SnapshottedClass.create(folder, header);
    await lesson.live([{ at: 10_500, command: { kind: 'lock', locked: true } }]);
    expect(await lesson.store.readSnapshot(header.id)).toBeDefined();
    await lesson.live([{ at: 10_600, command: { kind: 'end' } }]);
    await lesson.close(true);
    expect(await readdir(folder)).toEqual([`${header.id}.jsonl`]);
  });

  test('with its recording, be that deleted or set aside', async () => {
    const folder = await temporaryFolder();
    const store = await openFileStore(folder);
    for (const id of ['a', 'b']) {
      await (await store.create(id, ['{}'])).close();
      await store.writeSide(id, '{}');
      await store.writeSnapshot(id, ['{}']);
    }
    await store.remove('a', true);
    await store.aside.put('b', 'with it', Date.now());
    expect((await readdir(folder)).filter((name) => /^[ab]/.test(name))).toEqual([]);
    await store.aside.restore('b', Date.now());
    expect(await store.readSnapshot('b')).toBeUndefined();
    await store.close();
  });
});

test('killed between any two writes, the class is where its recording says', async () => {
  const folder = await temporaryFolder();
  const deaths = await temporaryFolder();
  const written: number[] = [];
  let seq = 0;
  const disk = watchedDisk(async () => {
    if (!(await readdir(folder)).some((name) => name.includes('.bookmark'))) return;
    await cp(folder, path.join(deaths, String(written.length)), {
      recursive: true,
      filter: (file) => !file.endsWith('lock'),
    });
    written.push(seq);
  });
  const header = headerFor('etcd', 3, 5);
  const lesson = await SnapshottedClass.create(folder, header, disk);
  for (const some of someCommands(setupOf(header), sweepSize(5000, 2000), 5)) {
    await lesson.live([some]);
    seq = lesson.opened.simulation.seq;
  }
  await lesson.close(true);
  expect(lesson.failures).toEqual([]);
  let withSnapshot = 0;
  let before = '';
  // The last one to leave the same files had the most acknowledged.
  for (const [death, acknowledged] of [...written.entries()].reverse()) {
    const left = path.join(deaths, String(death));
    const names = await readdir(left);
    if (!names.includes(`${header.id}.bookmark`)) continue;
    const files = await Promise.all(names.map((name) => readFile(path.join(left, name), 'utf8')));
    if (files.join() === before) continue;
    before = files.join();
    const whole = await reopen(left, header.id, 'whole');
    expect(whole.simulation.seq, `death ${death}`).toBeGreaterThanOrEqual(acknowledged);
    const quick = await reopen(left, header.id, 'bookmark');
    expect(quick.simulation.digest(), `death ${death}`).toBe(whole.simulation.digest());
    expect(quick.chain).toBe(whole.chain);
    withSnapshot++;
  }
  expect(withSnapshot).toBeGreaterThan(20);
});

describe('a restart snapshot that cannot be used is passed over, and the class goes on', () => {
  const snapshotOf = (folder: string, id: string) => path.join(folder, `${id}.bookmark`);

  test.each<[string, string | null, (folder: string, id: string, other: string) => Promise<void>]>([
    ['none is wrong', null, () => Promise.resolve()],
    ['missing', 'no restart snapshot from this version', (folder, id) => fs.rm(snapshotOf(folder, id))],
    [
      'torn',
      'ignored an unusable restart snapshot',
      async (folder, id) =>
        truncate(snapshotOf(folder, id), Math.floor((await fs.stat(snapshotOf(folder, id))).size / 2)),
    ],
    [
      'one bit changed',
      'ignored an unusable restart snapshot',
      async (folder, id) => {
        const bytes = await readFile(snapshotOf(folder, id));
        const at = bytes.indexOf('colour');
        bytes.writeUInt8(bytes.readUInt8(at) ^ 1, at);
        await writeFile(snapshotOf(folder, id), bytes);
      },
    ],
    [
      'by another program',
      'no restart snapshot from this version',
      async (folder, id) => {
        const text = await readFile(snapshotOf(folder, id), 'utf8');
        await writeFile(snapshotOf(folder, id), text.replace(/"program":"./, '"program":"x'));
      },
    ],
    [
      'of another class',
      'restart snapshot does not match the recording',
      (folder, id, other) => fs.copyFile(snapshotOf(folder, other), snapshotOf(folder, id)),
    ],
    [
      'newer than the recording',
      'its checkpoint is missing',
      async (folder, id) => {
        const file = path.join(folder, `${id}.jsonl`);
        const text = await readFile(file, 'utf8');
        await writeFile(file, text.slice(0, text.lastIndexOf('{"chain"')));
      },
    ],
  ])('%s', async (_, expected, spoil) => {
    const first = await startApp();
    const [room, other] = [await openClass(first.url), await openClass(first.url)];
    const ana = await join(first.url, room.code);
    await join(first.url, other.code);
    const ref = newRef();
    const request = { kind: 'write', key: 'colour', value: 'red' } as const;
    const answer = await ana.line.request('operate', { ref, request });
    await ana.line.next('frame', ({ now }) => now > 200);
    await first.stop();
    await spoil(first.folder, room.id, other.id);

    const second = await startApp({ folder: first.folder });
    const back = await connectStudent(second.url, room.code, ana.token);
    expect((await back.next('seat')).mirror.ledger.operations).toHaveLength(1);
    expect(await back.request('operate', { ref, request })).toEqual(answer);
    const said = second.journal.filter((line) => line.includes('restart snapshot'));
    expect(said).toHaveLength(expected === null ? 0 : 1);
    if (expected !== null) expect(said[0]).toContain(expected);
    // At the end there is one again, of the class as it is now.
    await second.stop();
    const third = await startApp({ folder: first.folder });
    await connectStudent(third.url, room.code, ana.token);
    expect(third.journal.filter((line) => line.includes('restart snapshot'))).toEqual([]);
  });
});
