import type { Page } from 'playwright-core';

/** The most that a cluster catches up in one tick. */
const STEP_MS = 500;

/**
 * Moves the clock of a lesson that runs in the browser one step ahead. Timers keep real time, so nothing times out
 * sooner.
 */
export async function stepSoloClock(page: Page): Promise<void> {
  // The service's worker starts before those that run its jobs.
  const [service] = page.workers();
  await service?.evaluate(`
    self.skippedMs = (self.skippedMs ?? 0) + ${STEP_MS};
    performance.now = () => Performance.prototype.now.call(performance) + self.skippedMs;
    undefined;
  `);
}
