import { copyFile, mkdir, readdir, readFile, rename, rm, unlink } from 'node:fs/promises';
import path from 'node:path';
import { expect, test, vi } from 'vitest';
import { readRecording } from '#shared/recording/read.ts';
import { acquireLockFile } from '#server/stores/folder-lock.ts';
import { placeOfThis } from '#server/stores/lock-entry.ts';
import { openClass, startApp, until } from '../support/app.ts';
import { connectInstructor, connectStudent, join, newRef } from '../support/browser-line.ts';

vi.setConfig({ testTimeout: 60_000 });

/** A class that works, and the means to take its folder away. */
async function busyClass() {
  const app = await startApp();
  const room = await openClass(app.url);
  const teacher = await connectInstructor(app.url, room.code, room.secret);
  const ana = await join(app.url, room.code, 'Ana');
  const acknowledged: string[] = [];
  const write = async () => {
    const ref = newRef();
    const request = { kind: 'write' as const, key: 'colour', value: 'red' };
    const answer = await ana.line.request('operate', { ref, request });
    if (answer.ok) acknowledged.push(ref);
    return answer;
  };
  const healthz = async () => (await fetch(`${app.url}/healthz`)).status;
  const recorded = async () => {
    const { recording, damage } = readRecording(
      await readFile(path.join(app.folder, `${room.id}.jsonl`), 'utf8'),
    );
    expect(damage).toBeNull();
    return new Set(recording?.entries.map(({ ref }) => ref));
  };
  expect((await write()).ok).toBe(true);
  return { ...app, app, room, teacher, ana, acknowledged, write, healthz, recorded };
}

test('a folder that is deleted in mid-class: nothing is acknowledged, all say so, and nothing is lost when it is there again', async () => {
  const { app, folder, url, room, teacher, ana, acknowledged, write, healthz, recorded } = await busyClass();
  await teacher.request('command', { ref: newRef(), command: { kind: 'hold', held: true } });
  await rm(folder, { recursive: true });
  expect(await write()).toMatchObject({ ok: false, code: 'cannot-record' });
  const { trouble } = await teacher.next('people', (people) => people.trouble !== null);
  expect(trouble).toMatch(/deleted/);
  await until('the outside knows', async () => (await healthz()) === 503);
  expect(await write()).toMatchObject({ ok: false, code: 'cannot-record' });

  await mkdir(folder);
  await until('it goes on', async () => (await write()).ok);
  await until('the outside knows', async () => (await healthz()) === 200);
  const present = await recorded();
  expect(acknowledged.filter((ref) => !present.has(ref))).toEqual([]);
  await app.stop();
  const again = await startApp({ folder });
  expect(again.url).not.toBe(url);
  await connectStudent(again.url, room.code, ana.token);
});

test('a held class hears it without writing, and a folder that was moved away is waited for', async () => {
  const { folder, teacher, acknowledged, write, healthz, recorded } = await busyClass();
  await teacher.request('command', { ref: newRef(), command: { kind: 'hold', held: true } });
  await rename(folder, `${folder}.away`);
  await teacher.next('people', (people) => people.trouble !== null);
  await mkdir(folder);
  expect(await write()).toMatchObject({ ok: false, code: 'cannot-record' });
  expect(await healthz()).toBe(503);
  expect(await readdir(folder)).toEqual([]);
  await rm(folder, { recursive: true });
  await rename(`${folder}.away`, folder);
  await until('it goes on', async () => (await write()).ok);
  const present = await recorded();
  expect(acknowledged.filter((ref) => !present.has(ref))).toEqual([]);
});

test('a class waits while another server has its new folder, and goes on afterwards', async () => {
  const { folder, teacher, acknowledged, write, recorded } = await busyClass();
  const other = `${folder}.other`;
  await mkdir(other);
  const { file } = await acquireLockFile(other, await placeOfThis());
  await rm(folder, { recursive: true });
  await rename(other, folder);
  const isUsed = ({ trouble }: { trouble: string | null }) => trouble?.includes('is locked by') === true;
  await teacher.next('people', isUsed);
  expect(await write()).toMatchObject({ ok: false, code: 'cannot-record' });
  await unlink(path.join(folder, path.basename(file)));
  await until('it goes on', async () => (await write()).ok);
  const present = await recorded();
  expect(acknowledged.filter((ref) => !present.has(ref))).toEqual([]);
});

test('a recording whose place another file has taken is written again when that is moved away', async () => {
  const { folder, room, teacher, acknowledged, write, recorded } = await busyClass();
  const file = path.join(folder, `${room.id}.jsonl`);
  await copyFile(file, `${file}.copy`);
  await rename(`${file}.copy`, file);
  expect(await write()).toMatchObject({ ok: false, code: 'cannot-record' });
  const { trouble } = await teacher.next('people', (people) => people.trouble !== null);
  expect(trouble).toMatch(/was replaced by another file: move that file away/);
  await unlink(file);
  await until('it goes on', async () => (await write()).ok);
  const present = await recorded();
  expect(acknowledged.filter((ref) => !present.has(ref))).toEqual([]);
});

test('a recording that is deleted under its class comes back', async () => {
  const { folder, room, acknowledged, write, recorded } = await busyClass();
  await unlink(path.join(folder, `${room.id}.jsonl`));
  expect((await write()).ok).toBe(true);
  const present = await recorded();
  expect(acknowledged).toHaveLength(2);
  expect(acknowledged.filter((ref) => !present.has(ref))).toEqual([]);
});
