import { realClock } from '#server/base/clock.ts';
import { createLog } from '#server/monitoring/create-log.ts';
import { openShared } from '#server/owners/open-shared.ts';
import { startApp, type TestApp, type TestAppOptions } from './app.ts';

/** A real server in this process that keeps its classes in a Redis. */
export async function startAppOnRedis(url: string, options: TestAppOptions = {}): Promise<TestApp> {
  return startApp({ ...options, ...(await openShared(url, {}, realClock, createLog('silent'))) });
}
