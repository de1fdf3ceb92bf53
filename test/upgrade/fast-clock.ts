import { setTimeout as sleep } from 'node:timers/promises';
import { onTestFinished } from 'vitest';
import { FakeClock } from '../support/clock.ts';

/** A clock that advances in small steps, between which the sockets have their turn. It outlasts servers that start later. */
export function fastClock(): FakeClock {
  const clock = new FakeClock();
  let isRunning = true;
  onTestFinished(() => void (isRunning = false));
  void (async () => {
    while (isRunning) await Promise.all([clock.pass(50), sleep(4)]);
  })();
  return clock;
}
