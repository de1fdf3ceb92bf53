import { readdir } from 'node:fs/promises';
import { expect, test, vi } from 'vitest';
import { parseRoomCode } from '#shared/classroom/room-code.ts';
import { readRecording } from '#shared/recording/read.ts';
import { openClass, startApp, until } from '../support/app.ts';
import { BrowserLine, connectStudent, join, newRef, studentHello } from '../support/browser-line.ts';
import { FaultyDisk } from '../support/faulty-disk.ts';
import type { SeatMirror } from '#shared/sim/seat.ts';

vi.setConfig({ testTimeout: 60_000, hookTimeout: 30_000 });

const write = (value: string) => ({
  ref: newRef(),
  request: { kind: 'write' as const, key: 'colour', value },
});

async function recordingOf(url: string, id: string) {
  return readRecording(await (await fetch(`${url}/api/recordings/${id}`)).text());
}

test('a planned stop on a slow disk: people are sent away when all is written, and the next server goes on', async () => {
  const slow = new FaultyDisk();
  const first = await startApp({ disk: slow.disk });
  const room = await openClass(first.url);
  const ana = await join(first.url, room.code);
  const release = slow.hold('"slow"');
  ana.line.socket.emit('operate', write('slow'));
  await until('the operation is being written', () => slow.isHolding);
  const stopped = first.stop();
  const back = new BrowserLine(first.url, room.code, studentHello(ana.token));
  expect(await back.next('gone')).toMatchObject({ reason: 'draining' });
  // Asked of a class on its way to the next server: no answer, so that the page asks there.
  const late = write('late');
  const unanswered = ana.line.socket.timeout(300).emitWithAck('operate', late) as Promise<unknown>;
  await expect(unanswered).rejects.toThrow();
  expect(ana.line.all('gone')).toEqual([]);
  expect(first.app.registry.classrooms).toEqual([]);
  const another = await fetch(`${first.url}/api/classrooms`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ system: 'etcd', nodes: 3 }),
  });
  expect(another.status).toBe(503);
  release();
  expect((await ana.line.next('gone')).reason).toBe('draining');
  await stopped;
  const second = await startApp({ folder: first.folder });
  const returned = await connectStudent(second.url, room.code, ana.token);
  expect(((await returned.next('seat')).mirror as SeatMirror).ledger.operations).toHaveLength(1);
  expect(await returned.request('operate', late)).toMatchObject({ ok: true });
  expect((await recordingOf(second.url, room.id)).damage).toBeNull();
});

test('a class that leaves memory over a slow disk is opened again only when all of it is written', async () => {
  const slow = new FaultyDisk();
  const { url, app } = await startApp({ disk: slow.disk, env: { UNLOAD_AFTER_MS: '0' } });
  const room = await openClass(url);
  const ana = await join(url, room.code);
  const old = app.registry.classroomOf(room.id);
  const release = slow.hold('"slow"');
  ana.line.socket.emit('operate', write('slow'));
  await until('the operation is being written', () => slow.isHolding);
  ana.line.close();
  await until('nobody is there', () => old?.act.connected === 0);
  const swept = app.registry.sweep();
  const back = new BrowserLine(url, room.code, studentHello(ana.token));
  const found = app.registry.find(parseRoomCode(room.code) ?? '');
  // Time enough to open it, if that did not wait.
  for (let i = 0; i < 50; i++) await fetch(`${url}/healthz`);
  expect(app.registry.classrooms).toEqual([]);
  release();
  await swept;
  expect((await found)?.id).toBe(room.id);
  expect(((await back.next('seat')).mirror as SeatMirror).ledger.operations).toHaveLength(1);
  expect(await back.request('operate', write('next'))).toMatchObject({ ok: true });
  expect((await recordingOf(url, room.id)).damage).toBeNull();
});

test('a class that is deleted while somebody comes is gone as a whole', async () => {
  const slow = new FaultyDisk();
  const { url, app, folder } = await startApp({ disk: slow.disk });
  const room = await openClass(url);
  const release = slow.hold();
  const asked = app.registry
    .classroomOf(room.id)
    ?.act.first.cluster.submit({ kind: 'lock', locked: true }, newRef(), false);
  const removed = app.registry.remove(room.id);
  await until('it is let go', () => app.registry.classrooms.length === 0);
  const found = app.registry.find(parseRoomCode(room.code) ?? '');
  release();
  expect(await asked).toMatchObject({ ok: true });
  await removed;
  expect(await found).toBeNull();
  expect((await readdir(folder)).filter((file) => file.startsWith(room.id))).toEqual([]);
});
