import { expect, test } from 'vitest';
import { TickScheduler } from '#server/clusters/tick-scheduler.ts';

/** An event loop as Node has it: each turn runs the timers that are due, and then accepts one connection. */
class EventLoop {
  time = 0;
  backlog = 0;
  #timers = new Set<{ at: number; task: () => void }>();

  now = () => this.time;
  wall = () => this.time;

  after(ms: number, task: () => void) {
    const timer = { at: this.time + Math.max(1, ms), task };
    this.#timers.add(timer);
    return () => void this.#timers.delete(timer);
  }

  every(ms: number, task: () => void) {
    const again = () => {
      cancel = this.after(ms, again);
      task();
    };
    let cancel = this.after(ms, again);
    return () => cancel();
  }

  runFor(ms: number, onConnection = () => undefined) {
    for (const end = this.time + ms; this.time < end; this.time += 0.5) {
      for (const timer of [...this.#timers].filter(({ at }) => at <= this.time))
        if (this.#timers.delete(timer)) timer.task();
      if (this.backlog === 0) continue;
      this.backlog--;
      onConnection();
    }
  }
}

function startClusters(loop: EventLoop, clock, count: number, costMs: number): number[] {
  const ticks = Array.from({ length: count }, () => 0);
  ticks.forEach((_, i) =>
    clock.every(50, () => {
      loop.time += costMs;
      ticks[i]++;
    }),
  );
  return ticks;
}

test.each([
  ['one large cluster', 1, 55],
  ['many small ones', 200, 0.5],
])('a lecture reconnects within two seconds although %s would fill the event loop', (_, count, costMs) => {
  const [plain, scheduled] = [new EventLoop(), new EventLoop()];
  const scheduler = new TickScheduler(scheduled);
  startClusters(plain, plain, count, costMs);
  startClusters(scheduled, scheduler, count, costMs);
  plain.backlog = scheduled.backlog = 1000;
  plain.runFor(2000);
  scheduled.runFor(2000, () => scheduler.connectionArrived());
  expect(plain.backlog).toBeGreaterThan(800);
  expect(scheduled.backlog).toBe(0);
});

test('nor does it wait for a class that is being reopened in slices', () => {
  const loop = new EventLoop();
  const scheduler = new TickScheduler(loop);
  let slices = 0;
  const slice = () => {
    loop.time += 20;
    slices++;
    scheduler.after(0, slice);
  };
  slice();
  loop.backlog = 1000;
  loop.runFor(2000, () => scheduler.connectionArrived());
  expect([loop.backlog, slices > 50]).toEqual([0, true]);
});

test('an endless stream of connections slows every cluster alike, and stops none', () => {
  const loop = new EventLoop();
  const scheduler = new TickScheduler(loop);
  const ticks = startClusters(loop, scheduler, 200, 0.5);
  loop.backlog = Infinity;
  loop.runFor(3000, () => scheduler.connectionArrived());
  expect(Math.min(...ticks)).toBeGreaterThanOrEqual(5);
  expect(Math.max(...ticks) - Math.min(...ticks)).toBeLessThanOrEqual(1);
});

test('ticks that fit into the time are not slowed', () => {
  const loop = new EventLoop();
  const ticks = startClusters(loop, new TickScheduler(loop), 20, 1);
  loop.runFor(1049);
  expect(new Set(ticks)).toEqual(new Set([20]));
});

test('a tick that is cancelled while it waits does not run', () => {
  const loop = new EventLoop();
  const scheduler = new TickScheduler(loop);
  let ticks = 0;
  scheduler.every(50, () => (loop.time += 10));
  const cancel = scheduler.every(50, () => ticks++);
  loop.runFor(55);
  cancel();
  loop.runFor(200);
  expect(ticks).toBe(0);
});
