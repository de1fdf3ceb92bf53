import { describe, expect, test } from 'vitest';
import { LoadQueue } from '#server/registry/load-queue.ts';
import type { Pause } from '#server/stores/store.ts';
import { realClock, type Clock } from '#server/base/clock.ts';
import { openClass, startApp } from '../support/app.ts';
import { connectStudent, join } from '../support/browser-line.ts';
import { boundStore } from '../support/bound-store.ts';
import { FakeClock } from '../support/clock.ts';

describe('classes that are opened', () => {
  test('four at a time, and of those that wait the one that was used last comes first', async () => {
    const openings = new LoadQueue(new FakeClock());
    const begun: number[] = [];
    const ends: (() => void)[] = [];
    const works = [5, 1, 2, 3, 4, 9, 7].map((lastUsed) =>
      openings.do(lastUsed, () => {
        begun.push(lastUsed);
        return new Promise<void>((resolve) => ends.push(resolve));
      }),
    );
    const breathe = () => new Promise((resolve) => setImmediate(resolve));
    expect(begun).toEqual([5, 1, 2, 3]);
    while (ends.length > 0) {
      ends.shift()?.();
      await breathe();
    }
    await Promise.all(works);
    expect(begun).toEqual([5, 1, 2, 3, 9, 7, 4]);
  });

  test('long work lets others have their turn, and one that fails makes room', async () => {
    // Time that passes only by computing.
    let now = 0;
    const clock: Clock = {
      ...realClock,
      now: () => (now += 15),
      after: (_, task) => {
        setImmediate(task);
        return () => undefined;
      },
    };
    const openings = new LoadQueue(clock);
    const done: string[] = [];
    const work = (name: string, chunks: number) => async (pause: Pause) => {
      for (let i = 0; i < chunks; i++) await pause();
      done.push(name);
    };
    const works = [openings.do(2, work('long', 40)), openings.do(1, work('short', 4))];
    await expect(openings.do(3, () => Promise.reject(new Error('by the test')))).rejects.toThrow(
      'by the test',
    );
    await Promise.all(works);
    expect(done).toEqual(['short', 'long']);
  });
});

test('a server that starts reads no recording, and a class is back before all others are known', async () => {
  const first = await startApp();
  const rooms = [await openClass(first.url), await openClass(first.url)];
  const [old, recent] = rooms;
  if (old === undefined || recent === undefined) throw new Error('no classes');
  const ana = await join(first.url, recent.code);
  await first.stop();
  const opened: string[] = [];
  const second = await startApp({
    folder: first.folder,
    wrapStore: (store) => ({
      ...boundStore(store),
      // A disk that never answers.
      readSide: (id) => (id === old.id ? new Promise(() => undefined) : store.readSide(id)),
      open: (id, how) => {
        opened.push(id);
        return store.open(id, how);
      },
    }),
  });
  expect((await fetch(`${second.url}/healthz`)).status).toBe(200);
  expect(opened).toEqual([]);
  const back = await connectStudent(second.url, recent.code, ana.token);
  await back.next('seat');
  expect(opened).toEqual([recent.id]);
});
