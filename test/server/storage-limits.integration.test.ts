import fs from 'node:fs/promises';
import path from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Recorder } from '#server/clusters/recording/recorder.ts';
import { deleteClass } from '#server/stores/delete-class.ts';
import { openFileStore } from '#server/stores/file.ts';
import { placeInFolder } from '#server/stores/transfer/folder-place.ts';
import { openClass, startApp, temporaryFolder, type OpenedClass } from '../support/app.ts';
import { enlargeClass } from '../support/large-class.ts';
import { CUT, EXAMPLE, POLL } from '../teaching/example.ts';
import { newRef, VirtualClass } from '../teaching/virtual-class.ts';

const MB = 1_000_000;

async function call(url: string, route: string, { secret }: OpenedClass, body?: object) {
  const [method, address] = route.split(' ');
  const headers = { authorization: `Bearer ${secret}`, 'content-type': 'application/json' };
  const response = await fetch(url + address, { method, headers, body: JSON.stringify(body) });
  return { status: response.status, text: await response.text() };
}

const giveLesson = (url: string, room: OpenedClass) =>
  call(url, `POST /api/classrooms/${room.code}/lesson`, room, { lesson: '04-one-copy', ref: newRef() });

test('no request about one class lists the folder, and a deletion also finds what a crash has left', async () => {
  const readdir = vi.fn(fs.readdir);
  const { url, folder, app } = await startApp({ disk: { ...fs, readdir } });
  const other = await openClass(url);
  readdir.mockClear();
  const room = await openClass(url);
  for (let i = 0; i < 3; i++) expect(await giveLesson(url, room)).toMatchObject({ status: 201 });
  await call(url, `DELETE /api/recordings/${room.id}-2-1`, room);
  for (const leftover of ['4-2', '5-1', '5-2', '6-1'])
    await fs.copyFile(
      path.join(folder, `${room.id}.jsonl`),
      path.join(folder, `${room.id}-${leftover}.jsonl`),
    );
  await app.registry.store.aside.keep(`${room.id}-3-1-rest`, Buffer.from('lines\n'));

  expect(JSON.parse((await call(url, `GET /api/classes/${room.id}`, room)).text).recordings).toBe(7);
  const statuses = [];
  for (const route of [
    'GET /api/classrooms/ZZZZZZ',
    'GET /api/classes/2026-01-01-zzzzzzzz',
    `GET /api/classes/${room.id}/recordings`,
    `GET /api/classes/${room.id}/export`,
    `DELETE /api/classes/${room.id}`,
  ])
    statuses.push((await call(url, route, room)).status);
  expect(statuses).toEqual([404, 404, 200, 200, 204]);
  expect(readdir).not.toHaveBeenCalled();
  const files = await fs.readdir(folder, { recursive: true });
  expect(files.filter((name) => name.includes(room.id))).toEqual([]);
  expect(files).toContain(`${other.id}.people.json`);
});

test('as the disk fills, new classes are refused first, then new acts, and a class can be deleted', async () => {
  let free = 300 * MB;
  const statfs = async () => ({ bsize: 1, blocks: 20_000 * MB, bavail: free });
  const { url } = await startApp({ disk: { ...fs, statfs } });
  const room = await openClass(url);
  free = 200 * MB;
  await expect(openClass(url)).rejects.toThrow(/503.*disk is nearly full \(200 MB free, 256 MB needed\)/);
  expect(await giveLesson(url, room)).toMatchObject({ status: 201 });
  free = 20 * MB;
  expect((await giveLesson(url, room)).text).toContain('disk is nearly full');
  expect(await call(url, `PATCH /api/classes/${room.id}`, room, { name: 'Monday' })).toMatchObject({
    status: 200,
  });
  expect(await call(url, `DELETE /api/classes/${room.id}`, room)).toMatchObject({ status: 204 });
});

test('on a full disk the server names the cause, and a class can be deleted unless a server runs', async () => {
  const folder = await temporaryFolder();
  const server = await startApp({ folder });
  const [room, other] = [await openClass(server.url), await openClass(server.url)];
  const { writeFile } = fs;
  // A full disk still has room for a name.
  const full = vi.spyOn(fs, 'writeFile').mockImplementation(async (file) => {
    await writeFile(file, '');
    throw Object.assign(new Error('no space left on device'), { code: 'ENOSPC' });
  });
  onTestFinished(() => full.mockRestore());
  await expect(placeInFolder(folder, 'locked-to-delete')).rejects.toThrow('is locked by process');
  await server.stop();
  await expect(openFileStore(folder)).rejects.toThrow(/is full \(ENOSPC\).*delete-class/);
  const { store } = await placeInFolder(folder, 'locked-to-delete');
  await deleteClass(store, room.id, []);
  await store.close();
  expect((await fs.readdir(folder)).filter((name) => !name.includes(other.id))).toEqual([]);
});

test('a class above the limit opens, takes votes and has its marks, but begins no act', async () => {
  const room = await VirtualClass.open({ form: { system: 'single-copy', nodes: 2 } }, 1);
  const { id } = room.classroom;
  room.medium.sides.set(id, enlargeClass(room.medium.sides.get(id), id, 25 * MB));
  await room.restart('kill');
  expect(await room.give(EXAMPLE)).toMatchObject({
    ok: false,
    reason: 'class-too-large',
    values: { max: 24 },
  });
  await room.cue({ kind: 'ask', question: POLL, key: 1 });
  expect(await room.vote(room.students[0], 1)).toEqual({ ok: true });
  await room.cue({ kind: 'reveal' });
  expect(room.pastQuestions(room.students[0])).toMatchObject([{ mine: [1] }]);
});

test('a recording stops at its limit, and the class continues with its next act', async () => {
  const room = await VirtualClass.open({ form: { system: 'single-copy', nodes: 2 } }, 2);
  const command = (given) => room.settle(room.teacher.send('command', { ref: newRef(), command: given }));
  const size = vi.spyOn(Recorder.prototype, 'place', 'get').mockReturnValue({ bytes: 501 * MB, chain: '' });
  await command({ kind: 'hold', held: true });
  size.mockRestore();
  expect(await command(CUT)).toMatchObject({
    ok: false,
    message: expect.stringContaining('limit of 500 MB'),
  });
  expect(await room.give(EXAMPLE)).toEqual({ ok: true });
  await room.pass(500);
  await room.playTo('result');
  expect(room.classroom.stored.roster.size).toBe(2);
});
