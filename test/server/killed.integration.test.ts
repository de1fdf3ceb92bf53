import { cpSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { openClass, startApp, temporaryFolder, until, type OpenedClass } from '../support/app.ts';
import {
  BrowserLine,
  connectInstructor,
  connectStudent,
  join,
  newRef,
  studentHello,
} from '../support/browser-line.ts';
import { FaultyDisk } from '../support/faulty-disk.ts';

vi.setConfig({ testTimeout: 60_000 });

/** Nobody is given up within the test. */
const PATIENT = { UNCONFIRMED_AFTER_MS: '600000' };
/** A seat that nobody asks for is given up at once. */
const IMPATIENT = { UNCONFIRMED_AFTER_MS: '50' };

/** A class with one node on a disk whose every state can be kept. */
async function classOfOne() {
  const faulty = new FaultyDisk();
  const { url, folder } = await startApp({ disk: faulty.disk, env: PATIENT });
  const room = await openClass(url, { nodes: 1, groups: 1 });
  /** Does something, and gives the folder as a kill before each of its effects on the disk would have left it. */
  const killedDuring = async (deed: () => Promise<unknown>): Promise<string[]> => {
    const kept = await temporaryFolder();
    const folders: string[] = [];
    const keep = () => {
      const copy = path.join(kept, String(folders.length));
      cpSync(folder, copy, { recursive: true, filter: (file) => !file.includes('lock') });
      folders.push(copy);
    };
    faulty.onCall = keep;
    await deed();
    keep();
    faulty.onCall = null;
    // At least a write and a sync of both the people and the recording, and the end.
    expect(folders.length).toBeGreaterThanOrEqual(5);
    return folders;
  };
  return { url, room, killedDuring };
}

async function mayJoin(url: string, room: OpenedClass): Promise<boolean> {
  const line = await connectStudent(url, room.code);
  const { ok } = await line.request('join', { ref: newRef(), name: 'Ben' });
  line.close();
  return ok;
}

describe('a server that is killed at any moment of a join', () => {
  test('gives the same seat to whoever asks again, under a fresh token', async () => {
    const { url, room, killedDuring } = await classOfOne();
    const ref = newRef();
    const line = await connectStudent(url, room.code);
    const folders = await killedDuring(() => line.request('join', { ref, name: 'Ana' }));
    for (const folder of folders) {
      const second = await startApp({ folder, env: PATIENT });
      const again = await connectStudent(second.url, room.code);
      const answer = await again.request('join', { ref, name: 'Ana' });
      expect(answer).toMatchObject({ ok: true, node: 'n1', name: 'Ana' });
      await again.request('confirm', {});
      await second.stop();
      const third = await startApp({ folder, env: IMPATIENT });
      const token = answer.ok ? answer.token : '';
      await (await connectStudent(third.url, room.code, token)).next('seat');
      await third.stop();
    }
  });

  test('gives the seat to somebody else when nobody asks again', async () => {
    const { url, room, killedDuring } = await classOfOne();
    const line = await connectStudent(url, room.code);
    const folders = await killedDuring(() => line.request('join', { ref: newRef(), name: 'Ana' }));
    for (const folder of folders) {
      const second = await startApp({ folder, env: IMPATIENT });
      await until('the seat is free', () => mayJoin(second.url, room));
      await second.stop();
    }
  });
});

describe('a server that is killed while a seat is taken away', () => {
  test.each(['leave', 'remove', 'block'] as const)(
    '%s: the seat has its student, or is free',
    async (how) => {
      const { url, room, killedDuring } = await classOfOne();
      const ana = await join(url, room.code, 'Ana');
      const teacher = await connectInstructor(url, room.code, room.secret);
      const folders = await killedDuring(() =>
        how === 'leave'
          ? ana.line.request('leave', {})
          : teacher.request('people', { kind: how, node: ana.node }),
      );
      const ends = new Set<string>();
      for (const folder of folders) {
        const second = await startApp({ folder, env: PATIENT });
        const back = new BrowserLine(second.url, room.code, studentHello(ana.token));
        const told = () => back.heard.find(({ event }) => ['seat', 'gone', '*refused'].includes(event));
        await until('she is let in or not', () => told() !== undefined);
        const first = told();
        ends.add(first?.event ?? '');
        if (first?.event !== 'seat') {
          expect(first?.event).toBe(how === 'block' ? 'gone' : '*refused');
          expect(back.all('activity')).toEqual([]);
          await until('the seat is free', () => mayJoin(second.url, room));
        }
        await second.stop();
      }
      expect(ends.size).toBe(2);
    },
  );
});
