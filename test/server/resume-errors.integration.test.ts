import { readFile, rename, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { beforeEach, expect, test, vi } from 'vitest';
import { WIRE_VERSION } from '#shared/wire/event.ts';
import { operatorSessionOf, request } from '../support/api.ts';
import {
  openClass,
  startApp,
  temporaryFolder,
  until,
  type OpenedClass,
  type TestApp,
} from '../support/app.ts';
import { BrowserLine, connectInstructor, newRef } from '../support/browser-line.ts';
import { FaultyDisk } from '../support/faulty-disk.ts';

vi.setConfig({ testTimeout: 60_000, hookTimeout: 30_000 });

let folder: string;
let rooms: OpenedClass[];
const recording = ({ id }: OpenedClass) => path.join(folder, `${id}.jsonl`);
const people = ({ id }: OpenedClass) => path.join(folder, `${id}.people.json`);

/** Two classes on the disk, and no server. */
beforeEach(async () => {
  folder = await temporaryFolder();
  const first = await startApp({ folder });
  rooms = [await openClass(first.url), await openClass(first.url)];
  for (const room of rooms) {
    const teacher = await connectInstructor(first.url, room.code, room.secret);
    await teacher.request('command', { ref: newRef(), command: { kind: 'lock', locked: true } });
  }
  await first.stop();
});

const one = (): OpenedClass => rooms[0] as OpenedClass;

/** How a page that asks for a class is refused, and what the server says of it over HTTP. */
async function ask({ url }: TestApp, room: OpenedClass) {
  const screen = new BrowserLine(url, room.code, { wire: WIRE_VERSION, role: 'screen' });
  const refusal = await screen.refused();
  const described = (await (await fetch(`${url}/api/classrooms/${room.code}`)).json()) as object;
  return { refusal, ...described };
}

/** A class as the list of recordings has it. */
async function listed({ app, url }: TestApp, { id }: OpenedClass): Promise<object | undefined> {
  const { recordings } = (await request(url, 'GET /api/recordings', operatorSessionOf(app))).body;
  return recordings.find((recording) => recording.id === id);
}

async function download({ url }: TestApp, { id }: OpenedClass, question = ''): Promise<string> {
  return (await fetch(`${url}/api/recordings/${id}${question}`)).text();
}

async function edit(file: string, change: (text: string) => string): Promise<void> {
  await writeFile(file, change(await readFile(file, 'utf8')));
}

test('a class whose recording is damaged is told with its line, and has its replay', async () => {
  const text = await readFile(recording(one()), 'utf8');
  const line = text.split('\n').findIndex((found) => found.includes('"locked":true')) + 1;
  const damaged = text.replace('"locked":true', '"locked":fals');
  await writeFile(recording(one()), damaged);
  const app = await startApp({ folder });
  expect(await ask(app, one())).toMatchObject({
    refusal: 'ended',
    recording: one().id,
    obstacle: { kind: 'damaged', line },
  });
  const valid = `${damaged.split('\n', line - 1).join('\n')}\n`;
  expect(await download(app, one())).toBe(valid);
  expect(await download(app, one(), '?whole')).toBe(damaged);
});

test('a class of a newer version is said to be one, and its recording can be taken to where it plays', async () => {
  await edit(recording(one()), (text) => text.replace(/"version":\d+/, '"version":99'));
  const app = await startApp({ folder });
  expect(await ask(app, one())).toMatchObject({ refusal: 'ended', obstacle: { kind: 'version' } });
  expect(await download(app, one())).toBe(await readFile(recording(one()), 'utf8'));
});

test('swapped recordings are gone on with by neither class', async () => {
  const [a, b] = rooms.map(recording) as [string, string];
  await rename(a, `${a}.other`);
  await rename(b, a);
  await rename(`${a}.other`, b);
  const before = await readFile(a);
  const app = await startApp({ folder });
  for (const room of rooms) expect(await ask(app, room)).toMatchObject({ obstacle: { kind: 'swapped' } });
  expect((await readFile(a)).equals(before)).toBe(true);
  expect(app.journal.filter((line) => line.includes('restore the original file names'))).toHaveLength(2);
  await rename(a, `${a}.other`);
  await rename(b, a);
  await rename(`${a}.other`, b);
  for (const room of rooms) await connectInstructor(app.url, room.code, room.secret);
});

test('a people file that cannot be read concerns its class alone, which goes on when it can', async () => {
  const disk = new FaultyDisk();
  disk.unreadable.add(`${one().id}.people.json`);
  const app = await startApp({ folder, disk: disk.disk });
  const other = rooms[1] as OpenedClass;
  await connectInstructor(app.url, other.code, other.secret);
  expect(await ask(app, one())).toMatchObject({ refusal: 'no-room' });
  expect(app.journal.filter((line) => line.includes('people.json cannot be read: EACCES'))).toHaveLength(1);
  disk.unreadable.clear();
  await connectInstructor(app.url, one().code, one().secret);
});

test('a recording that cannot be read is named once, and hides no other', async () => {
  const disk = new FaultyDisk();
  disk.unreadable.add(`${one().id}.jsonl`);
  const app = await startApp({ folder, disk: disk.disk });
  for (let i = 0; i < 2; i++) {
    expect(await listed(app, one())).toBeUndefined();
    expect(await listed(app, rooms[1] as OpenedClass)).toBeDefined();
    expect(await ask(app, one())).toMatchObject({ refusal: 'ended', obstacle: { kind: 'unwritable' } });
  }
  expect((await fetch(`${app.url}/api/recordings/${one().id}`)).status).toBe(503);
  expect(app.journal.filter((line) => line.includes('.jsonl cannot be read: EACCES')).length).toBe(2);
});

test('a people file of a newer version is named, and left as it is', async () => {
  await edit(people(one()), (text) => text.replace(/"version":\d+/, '"version":99'));
  const before = await readFile(people(one()), 'utf8');
  const app = await startApp({ folder });
  expect(await ask(app, one())).toMatchObject({ obstacle: { kind: 'people' } });
  expect(await readFile(people(one()), 'utf8')).toBe(before);
  expect(app.journal.join('')).toContain('.people.json was written by a newer version');
});

test('a class whose people file is missing is named in the log and the list, and goes on when it is back', async () => {
  const text = await readFile(people(one()), 'utf8');
  await rm(people(one()));
  const app = await startApp({ folder });
  expect(await ask(app, one())).toMatchObject({ refusal: 'no-room' });
  const missing = `${one().id}.people.json is missing: put it back`;
  await until('the log says so', () => app.journal.join('').includes(missing));
  expect(await listed(app, one())).toMatchObject({ damaged: missing });
  await writeFile(people(one()), text);
  await connectInstructor(app.url, one().code, one().secret);
  expect(await listed(app, one())).toMatchObject({ damaged: null });
});

test('a class that has ended and has no people file is nobody’s trouble', async () => {
  const first = await startApp({ folder });
  const teacher = await connectInstructor(first.url, one().code, one().secret);
  await teacher.request('command', { ref: newRef(), command: { kind: 'end' } });
  await first.stop();
  await rm(people(one()));
  const app = await startApp({ folder });
  await until('it was looked at', () => app.journal.join('').includes('can be replayed but not resumed'));
  expect(await listed(app, one())).toMatchObject({ damaged: null });
});

// A lesson may begin with settings of the links, which are entries already.
test.each([{ system: 'etcd', nodes: 5 }, { lesson: '27-across-the-world' }])(
  'a class whose server was killed while it opened is nobody’s trouble: %o',
  async (form) => {
    const first = await startApp({ folder });
    const body = JSON.stringify(form);
    const headers = { 'content-type': 'application/json' };
    const opened = await fetch(`${first.url}/api/classrooms`, { method: 'POST', headers, body });
    const begun = (await opened.json()) as OpenedClass;
    await first.stop();
    await rm(people(begun));
    const app = await startApp({ folder });
    await until('it was looked at', () => app.journal.join('').includes('can be replayed but not resumed'));
    expect(await listed(app, begun)).toMatchObject({ damaged: null });
  },
);

test('a folder that cannot be written to is named once, and the class goes on when it can', async () => {
  const disk = new FaultyDisk();
  const app = await startApp({ folder, disk: disk.disk, env: { UNLOAD_AFTER_MS: '0' } });
  await app.app.registry.sweep();
  disk.failing.set('open', 'EROFS');
  for (let i = 0; i < 2; i++) {
    expect(await ask(app, one())).toMatchObject({ refusal: 'ended', obstacle: { kind: 'unwritable' } });
  }
  expect(app.journal.filter((line) => line.includes('EROFS'))).toHaveLength(1);
  disk.failing.clear();
  const teacher = await connectInstructor(app.url, one().code, one().secret);
  const command = { kind: 'lock', locked: false } as const;
  expect(await teacher.request('command', { ref: newRef(), command })).toMatchObject({ ok: true });
});
