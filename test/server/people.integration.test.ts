import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { WIRE_VERSION } from '#shared/wire/event.ts';
import { StoredClassroom } from '#server/classrooms/state/stored-classroom.ts';
import { openClass, startApp, until } from '../support/app.ts';
import { BrowserLine, connectInstructor, connectStudent, join, newRef } from '../support/browser-line.ts';
import { FaultyDisk } from '../support/faulty-disk.ts';

vi.setConfig({ testTimeout: 40_000 });

function refusedInstructor(url: string, code: string, secret: string): Promise<string> {
  return new BrowserLine(url, code, { wire: WIRE_VERSION, role: 'instructor', secret }).refused();
}

/** A people file as the first release wrote it. */
const RELEASED = {
  version: 1,
  code: 'K7M2QX',
  secret: 'LXobF8KLux606iLv9tckP76S_6RS8UNBGd67VRZDcjM',
  namesShown: true,
  seats: [{ node: 'n1', name: 'Ana', token: 'L9RsO7JTquqo_dAXlBtst1MuF76nin-Xkx1A2-_wUeE' }],
  blocked: ['kvbejHUjgnIMsBrTB-JdmO3RNuBpgUJvvwHdo0UhnXA'],
};

describe('the file of people', () => {
  test('of the first release opens: everybody is where they were, with their token', async () => {
    let text = JSON.stringify(RELEASED);
    const store = {
      readSide: () => Promise.resolve(text),
      writeSide: (_: string, next: string) => Promise.resolve(void (text = next)),
    } as unknown as Parameters<typeof StoredClassroom.load>[0];
    const people = await StoredClassroom.load(store, 'a-class');
    if (people === null) throw new Error('not opened');
    expect([people.code, people.wall.current.namesShown, people.roster.nameOf('p1')]).toEqual([
      'K7M2QX',
      true,
      'Ana',
    ]);
    expect(people.roster.placeOf('p1')).toEqual({ cluster: 'a-class', node: 'n1' });
    expect(people.keys.isInstructor('the-instructor-secret-of-a-released-file')).toBe(true);
    expect(people.roster.find('token-of-ana-at-n1')).toBe('p1');
    expect(people.roster.isBlocked('token-of-a-blocked-one')).toBe(true);
    const { person } = await people.roster.sit(
      { cluster: 'a-class', node: 'n2' },
      { name: 'Ben' },
      'a-reference',
    );
    const again = await StoredClassroom.load(store, 'a-class');
    expect([again?.roster.nameOf('p1'), again?.roster.find('token-of-ana-at-n1')]).toEqual(['Ana', 'p1']);
    expect([again?.roster.findJoin('a-reference'), again?.roster.isUnconfirmed(person)]).toEqual([
      person,
      true,
    ]);
    expect(again?.history.all).toEqual([
      { clusters: ['a-class'], overflow: 'refuse', ref: null, results: null, lesson: null },
    ]);
  });

  test('changes that come at once share a write, and each sees the one before', async () => {
    const writes: string[] = [];
    const store = {
      writeSide: (_: string, text: string) => Promise.resolve(void writes.push(text)),
      appendSide: (_: string, line: string) => Promise.resolve(writes.push(line) > 0),
    } as unknown as Parameters<typeof StoredClassroom.create>[0];
    const { stored: people } = StoredClassroom.create(store, 'a-class', 'K7M2QX');
    const nodes = Array.from({ length: 100 }, (_, i) => `n${i + 1}`);
    const sat = await Promise.all(
      nodes.map((node) => people.roster.sit({ cluster: 'a-class', node }, { name: 'Ana' }, node)),
    );
    expect(new Set(sat.map(({ person }) => people.roster.nameOf(person))).size).toBe(100);
    expect(writes).toHaveLength(2);
  });
});

test('on a full disk nothing about people changes, and afterwards everything can', async () => {
  const faulty = new FaultyDisk();
  const { url } = await startApp({ disk: faulty.disk });
  const room = await openClass(url);
  const teacher = await connectInstructor(url, room.code, room.secret);
  const ana = await join(url, room.code, 'Ana');
  const newcomer = await connectStudent(url, room.code);
  await teacher.next('people', ({ people }) => people[0]?.name === 'Ana');
  const deeds = [
    () => ana.line.request('rename', { name: 'Bea' }),
    () => teacher.request('people', { kind: 'names', shown: true }),
    () => teacher.request('people', { kind: 'block', node: ana.node }),
    () => teacher.request('rotate', {}),
    () => newcomer.request('join', { ref: newRef(), name: 'Cem' }),
  ];
  faulty.failing.set('write', 'ENOSPC');
  for (const deed of deeds) expect(await deed()).toMatchObject({ ok: false, code: 'cannot-record' });
  faulty.failing.clear();
  const lock = { kind: 'lock', locked: false } as const;
  await until(
    'there is space',
    async () => (await teacher.request('command', { ref: newRef(), command: lock })).ok,
  );
  const { people, namesShown } = await (await connectInstructor(url, room.code, room.secret)).next('people');
  expect([namesShown, people[0]?.name, people[1]?.name]).toEqual([false, 'Ana', null]);
  await connectStudent(url, room.code, ana.token);
  for (const deed of deeds.slice(1)) expect(await deed()).toMatchObject({ ok: true });
});

describe('a new instructor secret', () => {
  test('whose answer is lost costs nobody the old one, also not by a restart', async () => {
    const first = await startApp();
    const room = await openClass(first.url);
    const teacher = await connectInstructor(first.url, room.code, room.secret);
    teacher.socket.emit('rotate', {});
    const file = path.join(first.folder, `${room.id}.people.json`);
    await until('the new secret is written', async () => (await readFile(file, 'utf8')).includes('offered'));
    teacher.close();
    await (await connectInstructor(first.url, room.code, room.secret)).next('recording');
    await first.stop();
    const { url } = await startApp({ folder: first.folder });
    const [back, other] = [
      await connectInstructor(url, room.code, room.secret),
      await connectInstructor(url, room.code, room.secret),
    ];
    const rotated = await back.request('rotate', {});
    const fresh = rotated.ok ? rotated.secret : '';
    await connectInstructor(url, room.code, fresh);
    expect((await other.next('gone')).reason).toBe('rotated');
    expect(await refusedInstructor(url, room.code, room.secret)).toBe('not-allowed');
    await connectInstructor(url, room.code, fresh);
  });

  test('is good also when somebody comes in with the one before it', async () => {
    const { url } = await startApp();
    const room = await openClass(url);
    const teacher = await connectInstructor(url, room.code, room.secret);
    const secrets: string[] = [];
    for (let i = 0; i < 2; i++) {
      const rotated = await teacher.request('rotate', {});
      secrets.push(rotated.ok ? rotated.secret : '');
    }
    const [earlier = '', latest = ''] = secrets;
    const other = await connectInstructor(url, room.code, room.secret);
    const behind = await connectInstructor(url, room.code, earlier);
    expect((await other.next('gone')).reason).toBe('rotated');
    await connectInstructor(url, room.code, latest);
    expect((await behind.next('gone')).reason).toBe('rotated');
    expect(await refusedInstructor(url, room.code, earlier)).toBe('not-allowed');
  });

  test('that cannot be written down as used lets the old one be until it can', async () => {
    const faulty = new FaultyDisk();
    const { url } = await startApp({ disk: faulty.disk });
    const room = await openClass(url);
    const [teacher, other] = [
      await connectInstructor(url, room.code, room.secret),
      await connectInstructor(url, room.code, room.secret),
    ];
    const rotated = await teacher.request('rotate', {});
    const fresh = rotated.ok ? rotated.secret : '';
    faulty.failing.set('write', 'ENOSPC');
    const back = await connectInstructor(url, room.code, fresh);
    await back.next('people', ({ trouble }) => trouble !== null);
    await connectInstructor(url, room.code, room.secret);
    expect(other.all('gone')).toEqual([]);
    faulty.failing.clear();
    expect((await other.next('gone')).reason).toBe('rotated');
    expect(await refusedInstructor(url, room.code, room.secret)).toBe('not-allowed');
  });
});
