import { createLog } from '#server/monitoring/create-log.ts';
import { openShared } from '#server/owners/open-shared.ts';
import { startApp } from '../support/app.ts';
import { startRedis } from '../support/redis-server.ts';
import { reusedThreads } from '../support/reused-threads.ts';
import { clockSetTo } from '../support/set-date.ts';
import { readJson } from './fixtures.ts';
import { restoreRedis } from './redis-dump.ts';
import { testStoredClasses } from './stored-classes.ts';

const startThread = reusedThreads();

async function serve(fixture: string, date: number): Promise<string> {
  const redis = await startRedis();
  await restoreRedis(redis.url, readJson(fixture, 'keys.json'));
  const clock = clockSetTo(date);
  const shared = await openShared(redis.url, {}, clock, createLog('silent'));
  return (await startApp({ ...shared, clock, startThread })).url;
}

testStoredClasses('redis', serve);
