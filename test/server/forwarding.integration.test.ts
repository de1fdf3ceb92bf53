import { createServer } from 'node:net';
import { once } from 'node:events';
import { expect, onTestFinished, test, vi } from 'vitest';
import { LESSONS } from '#shared/lessons/index.ts';
import type { SeatMirror } from '#shared/sim/seat.ts';
import type { Store } from '#server/stores/store.ts';
import { openFileStore } from '#server/stores/file.ts';
import {
  openClass,
  startApp,
  temporaryFolder,
  until,
  type OpenedClass,
  type TestApp,
} from '../support/app.ts';
import {
  BrowserLine,
  connectInstructor,
  connectScreen,
  connectStudent,
  join,
  newRef,
  studentHello,
} from '../support/browser-line.ts';
import { SharedTable } from '../support/shared-table.ts';

vi.setConfig({ testTimeout: 60_000 });

/** Several servers with the same recordings, in one process; the first owns the classes that are opened at it. */
async function startTogether(count: number, env: Record<string, string> = {}) {
  const table = new SharedTable();
  const all = await openFileStore(await temporaryFolder());
  onTestFinished(() => all.close());
  const apps: TestApp[] = [];
  for (let i = 0; i < count; i++) {
    apps.push(await startApp({ store: open(all), sharing: table.join(), env }));
  }
  return { table, apps };
}

/** The same store for each of them: none closes it. */
function open(all: Store): Store {
  return new Proxy(all, {
    get(_, name) {
      if (name === 'close') return () => Promise.resolve();
      const value: unknown = Reflect.get(all, name, all);
      return typeof value === 'function' ? (value.bind(all) as unknown) : value;
    },
  });
}

/** A class that a server has: somebody is there. */
async function openClassAt(url: string): Promise<OpenedClass> {
  const room = await openClass(url);
  await (await connectScreen(url, room.code)).next('recording');
  return room;
}

const write = (value: string) => ({
  ref: newRef(),
  request: { kind: 'write' as const, key: 'colour', value },
});

test.each([
  { transports: ['websocket'] },
  { transports: ['polling'] },
  { transports: ['polling', 'websocket'] },
])('a class is the same at every server, by %j', async ({ transports }) => {
  const { apps } = await startTogether(2);
  const [first, second] = apps as [TestApp, TestApp];
  const room = await openClassAt(first.url);
  const line = await connectStudent(second.url, room.code, null, null, { transports });
  const joined = await line.request('join', { ref: newRef(), name: 'Ana' });
  expect(joined).toMatchObject({ ok: true, name: 'Ana' });
  await line.request('confirm', {});
  await line.next('seat');
  expect(await line.request('operate', write('red'))).toMatchObject({ ok: true });
  expect(second.app.registry.classrooms).toEqual([]);
  expect(first.app.registry.classroomOf(room.id)?.act.studentsConnected).toBe(1);

  const asked = await fetch(`${second.url}/api/classrooms/${room.code}`);
  expect(await asked.json()).toMatchObject({ classroom: room.id, ended: false });
  const lesson = await fetch(`${second.url}/api/classrooms/${room.code}/lesson`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', authorization: `Bearer ${room.secret}` },
    body: JSON.stringify({ lesson: 'no such lesson', ref: newRef() }),
  });
  expect(lesson.status).toBe(400);
  line.close();
  await until('the owner knows', () => first.app.registry.classroomOf(room.id)?.act.studentsConnected === 0);
});

test('a recording is deleted at another server than that of its class', async () => {
  const { apps } = await startTogether(2);
  const [first, second] = apps as [TestApp, TestApp];
  const room = await openClassAt(first.url);
  const ana = await join(second.url, room.code);
  const headers = { authorization: `Bearer ${room.secret}` };
  const removed = await fetch(`${second.url}/api/recordings/${room.id}`, { method: 'DELETE', headers });
  expect(removed.ok).toBe(true);
  expect((await ana.line.next('gone')).reason).toBe('ended');
  expect((await fetch(`${second.url}/api/recordings/${room.id}`)).status).toBe(404);
});

test('a server that stops hands its class to the one that people come to', async () => {
  const { apps, table } = await startTogether(2);
  const [first, second] = apps as [TestApp, TestApp];
  const room = await openClassAt(first.url);
  const ana = await join(second.url, room.code);
  const teacher = await connectInstructor(second.url, room.code, room.secret);
  expect(await teacher.next('owner')).toEqual({ name: 'server 1', killable: false });
  expect(await ana.line.request('operate', write('red'))).toMatchObject({ ok: true });
  const stopped = first.stop();
  expect(await ana.line.next('gone')).toMatchObject({ reason: 'draining' });
  const back = await connectStudent(second.url, room.code, ana.token);
  const { mirror } = await back.next('seat');
  expect((mirror as SeatMirror).ledger.operations).toHaveLength(1);
  const wall = await connectScreen(second.url, room.code);
  expect(await wall.next('owner')).toEqual({ name: 'server 2', killable: false });
  await stopped;
  expect(second.app.registry.classroomOf(room.id)?.act.studentsConnected).toBe(1);
  expect(table.owners.get(room.id)?.address).toBe(new URL(second.url).host);
});

test('two servers that are asked for a class at once: one has it, and everybody gets there', async () => {
  const { apps } = await startTogether(3);
  const [first, second, third] = apps as [TestApp, TestApp, TestApp];
  const room = await openClassAt(first.url);
  await first.stop();
  const people = await Promise.all(
    [second, third, second, third, second, third].map(({ url }) => connectStudent(url, room.code)),
  );
  const joined = await Promise.all(people.map((line) => line.request('join', { ref: newRef(), name: null })));
  expect(joined.filter(({ ok }) => ok)).toHaveLength(5);
  const open = [second, third].map(({ app }) => app.registry.classrooms.length);
  expect(open.sort()).toEqual([0, 1]);
});

test('an owner at whose address nobody listens is dismissed', async () => {
  const { apps, table } = await startTogether(2);
  const [first, second] = apps as [TestApp, TestApp];
  const room = await openClassAt(first.url);
  await first.stop();
  table.owners.set(room.id, { address: new URL(first.url).host, nonce: 'of a killed server' });
  const ana = await join(second.url, room.code);
  expect(ana.node).toBe('n1');
  expect(second.app.registry.classroomOf(room.id)?.act.studentsConnected).toBe(1);
});

test.each([0, 60_000])(
  'a POST whose owner has just died is handled here, with its body (%i spaces)',
  async (padding) => {
    const { apps, table } = await startTogether(2);
    const [first, second] = apps as [TestApp, TestApp];
    const room = await openClassAt(first.url);
    await first.stop();
    table.owners.set(room.id, { address: new URL(first.url).host, nonce: 'of a killed server' });
    const response = await fetch(`${second.url}/api/classrooms/${room.code}/lesson`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', authorization: `Bearer ${room.secret}` },
      body: ' '.repeat(padding) + JSON.stringify({ lesson: LESSONS[0].id, ref: newRef() }),
    });
    expect([response.status, await response.json()]).toMatchObject([201, { ok: true }]);
  },
);

test('a frozen owner keeps nobody once another may have the class', async () => {
  const { apps, table } = await startTogether(2);
  const [first, second] = apps as [TestApp, TestApp];
  const room = await openClassAt(first.url);
  await first.stop();
  // It takes lines and says nothing, as the system does for a process that stands still.
  const frozen = createServer(() => undefined).listen(0, '127.0.0.1');
  await once(frozen, 'listening');
  onTestFinished(() => void frozen.close());
  const address = `127.0.0.1:${(frozen.address() as { port: number }).port}`;
  table.owners.set(room.id, { address, nonce: 'of a frozen server' });
  const [ana, asked] = [
    connectStudent(second.url, room.code),
    fetch(`${second.url}/api/classrooms/${room.code}`),
  ];
  await until('both wait', async () => (await second.app.metrics()).includes('quorum_call_passed_on 2'));
  table.owners.delete(room.id);
  expect((await ana).socket.connected).toBe(true);
  expect((await asked).status).toBe(200);
});

test('browsers of an owner that was replaced are let go', async () => {
  const { apps, table } = await startTogether(3);
  const [first, second, third] = apps as [TestApp, TestApp, TestApp];
  const room = await openClassAt(first.url);
  const ana = await join(second.url, room.code);
  table.owners.set(room.id, { address: new URL(third.url).host, nonce: 'another' });
  expect(await ana.line.disconnected()).toBe('transport close');
});

test('a forged header harms whoever sends it', async () => {
  const { apps, table } = await startTogether(2);
  const [first] = apps as [TestApp, TestApp];
  const room = await openClassAt(first.url);
  const ask = (nonce: string) =>
    fetch(`${first.url}/api/classrooms/${room.code}`, {
      headers: { 'quorum-call-for': `${nonce} 10.0.0.1` },
    });
  expect((await ask('guessed')).status).toBe(421);
  expect((await ask('')).status).toBe(421);
  expect((await ask(table.owners.get(room.id)?.nonce ?? '')).status).toBe(200);
  const extraHeaders = { 'quorum-call-for': 'guessed 10.0.0.1' };
  const line = new BrowserLine(first.url, room.code, studentHello(), { extraHeaders });
  expect(await line.refused()).toBe('websocket error');
  expect((await fetch(`${first.url}/api/classrooms/${room.code}`)).status).toBe(200);
});

test('wrong secrets count for the browser that tries them, not for the server between', async () => {
  const { apps } = await startTogether(2, { FAILED_CODES_PER_MINUTE: '3', TRUSTED_PROXIES: '1' });
  const [first, second] = apps as [TestApp, TestApp];
  const room = await openClassAt(first.url);
  let guesses = 0;
  const guess = (browser: string) =>
    fetch(`${second.url}/api/classrooms/${room.code}/lesson`, {
      method: 'POST',
      headers: { 'x-forwarded-for': browser, authorization: `Bearer ${String(guesses++).repeat(30)}` },
    });
  for (let i = 0; i < 3; i++) expect((await guess('10.0.0.1')).status).toBe(403);
  expect((await guess('10.0.0.1')).status).toBe(429);
  expect((await guess('10.0.0.2')).status).toBe(403);
  const teacher = await connectInstructor(second.url, room.code, room.secret);
  expect(teacher.socket.connected).toBe(true);
});
