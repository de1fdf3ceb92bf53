import { expect, test } from 'vitest';
import { RequestPacer } from '#server/http/request-pacer.ts';

/** A pacer whose turns of the event loop are taken by hand. Each takes 50 ms. */
function openPacer() {
  const timers: (() => void)[] = [];
  let [now, sent] = [0, 0];
  const pacer = new RequestPacer({ now: () => now, after: (_ms, task) => void timers.push(task) });
  const started: number[] = [];
  const errors: unknown[] = [];
  return {
    started,
    errors,
    send(count: number, work = () => Promise.resolve()) {
      for (const end = sent + count; sent < end;) {
        const number = sent++;
        pacer.run(() => (started.push(number), work())).catch((error) => errors.push(error));
      }
    },
    /** Returns how many requests have started so far. */
    async turns(count = 1) {
      for (let turn = 0; turn < count; turn++) {
        now += 50;
        for (const task of timers.splice(0)) task();
        await new Promise((resolve) => setImmediate(resolve));
      }
      return started.length;
    },
  };
}

test('a crowd is served a few requests per turn, in the order of arrival', async () => {
  const { started, send, turns } = openPacer();
  send(20);
  expect([await turns(), await turns(), await turns(), await turns()]).toEqual([0, 8, 16, 20]);
  send(1);
  await turns();
  expect(started).toEqual(Array.from({ length: 21 }, (_, i) => i));
});

test('the queue gives way while requests keep arriving, but not for ever', async () => {
  const { send, turns } = openPacer();
  const counts: number[] = [];
  while (counts.length < 8) {
    send(10);
    counts.push(await turns());
  }
  expect(counts).toEqual([0, 0, 0, 8, 8, 8, 8, 16]);
});

test('only so many requests run at once, and one that fails frees its place', async () => {
  const { send, turns, errors } = openPacer();
  let fail;
  const load = new Promise<void>((_, reject) => (fail = reject));
  send(64, () => load);
  send(10);
  expect(await turns(20)).toBe(64);
  fail(new Error('unreadable'));
  expect(await turns(4)).toBe(74);
  expect(errors).toHaveLength(64);
});

test('the queue is bounded, and takes requests again once it has moved', async () => {
  const { errors, send, turns } = openPacer();
  send(5001);
  await turns(2);
  send(1);
  await turns();
  expect(errors).toMatchObject([{ status: 503, code: 'overloaded' }]);
});
