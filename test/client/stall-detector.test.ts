import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { StallDetector } from '#client/src/net/stall-detector.ts';
import { PersonLimits } from '#server/sockets/limits.ts';

const wait = (ms: number) => vi.advanceTimersByTimeAsync(ms);
const NEVER = new Promise(() => undefined);

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** A connection whose pings take `delayMs`, or are lost if that is null. */
async function connect(slowAfterMs = 2000) {
  const line = { delayMs: 20 as number | null, pings: 0, changes: [] as boolean[] };
  const detector = new StallDetector(
    () =>
      new Promise((resolve) => {
        line.pings++;
        if (line.delayMs !== null) setTimeout(() => resolve({ ok: true, slowAfterMs }), line.delayMs);
      }),
    (isSlow) => line.changes.push(isSlow),
  );
  detector.start();
  await wait(100);
  return { line, detector };
}

test('a page that sends nothing notices a stall after about two seconds, and its end', async () => {
  const { line } = await connect();
  line.delayMs = null;
  await wait(1500);
  expect(line.changes).toEqual([]);
  await wait(750);
  expect(line.changes).toEqual([true]);
  line.delayMs = 20;
  await wait(1500);
  expect(line.changes).toEqual([true, false]);
});

test('while messages arrive, only an unacknowledged request leads to a ping', async () => {
  const { line, detector } = await connect();
  setInterval(() => detector.onMessage(), 200);
  await detector.watch(Promise.resolve());
  await wait(10_000);
  expect(line.pings).toBe(1);
  line.delayMs = null;
  void detector.watch(NEVER);
  await wait(2250);
  expect(line.changes).toEqual([true]);
});

test('a quiet class and a request that is slow by nature are no stall', async () => {
  const { line, detector } = await connect();
  await wait(10_000);
  void detector.watch(NEVER);
  await wait(10_000);
  expect(line.changes).toEqual([]);
});

test('time that passes while the page is busy or asleep is no stall', async () => {
  const { line } = await connect();
  line.delayMs = 600;
  await wait(1000);
  expect(line.pings).toBe(2);
  vi.setSystemTime(Date.now() + 60_000);
  await wait(1000);
  expect(line.changes).toEqual([]);
});

test('the notice stays while replies keep coming late, and ends with the connection', async () => {
  const { line, detector } = await connect();
  line.delayMs = 3000;
  await wait(20_000);
  expect(line.changes).toEqual([true]);
  detector.stop();
  const { pings } = line;
  await wait(20_000);
  expect(line).toMatchObject({ pings, changes: [true, false] });
});

test('a server can turn pings and the notice off', async () => {
  const { line } = await connect(0);
  line.delayMs = null;
  await wait(20_000);
  expect(line).toMatchObject({ pings: 1, changes: [] });
});

test.each([1, 200])(
  'with SLOW_AFTER_MS=%i, a wall’s pings stay within the server’s limits',
  async (slowAfterMs) => {
    const limits = new PersonLimits('screen');
    const accepted: boolean[] = [];
    const ping = () => {
      accepted.push(limits.hear(Date.now()) && limits.take('ping', Date.now()));
      return Promise.resolve({ ok: true, slowAfterMs } as const);
    };
    new StallDetector(ping, () => undefined).start();
    await wait(60_000);
    expect(new Set(accepted)).toEqual(new Set([true]));
    expect(accepted.length).toBeGreaterThan(200);
  },
);
