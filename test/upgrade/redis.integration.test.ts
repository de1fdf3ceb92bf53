import { describe } from 'vitest';
import { createLog } from '#server/monitoring/create-log.ts';
import { openShared } from '#server/owners/open-shared.ts';
import { startApp } from '../support/app.ts';
import { startRedis } from '../support/redis-server.ts';
import { reusedThreads } from '../support/reused-threads.ts';
import { clockSetTo } from '../support/set-date.ts';
import { testClassesOf020 } from './classes-0.2.0.ts';
import { testClassesOf032 } from './classes-0.3.2.ts';
import { testClassesOf040 } from './classes-0.4.0.ts';
import { testClassesOf050 } from './classes-0.5.0.ts';
import { testClassesOf060 } from './classes-0.6.0.ts';
import { testClassesOf070 } from './classes-0.7.0.ts';
import { testClassesOf080 } from './classes-0.8.0.ts';
import { readJson } from './fixtures.ts';
import { restoreRedis } from './redis-dump.ts';

const startThread = reusedThreads();

async function serve(fixture: string, date: number): Promise<string> {
  const redis = await startRedis();
  await restoreRedis(redis.url, readJson(fixture, 'keys.json'));
  const clock = clockSetTo(date);
  const shared = await openShared(redis.url, {}, clock, createLog('silent'));
  return (await startApp({ ...shared, clock, startThread })).url;
}

describe('classes that version 0.2.0 left in Redis', () => testClassesOf020('redis', serve));
describe('classes that version 0.3.2 left in Redis', () => testClassesOf032('redis', serve));
describe('classes that version 0.4.0 left in Redis', () => testClassesOf040('redis', serve));
describe('classes that version 0.5.0 left in Redis', () => testClassesOf050('redis', serve));
describe('classes that version 0.6.0 left in Redis', () => testClassesOf060('redis', serve));
describe('classes that version 0.7.0 left in Redis', () => testClassesOf070('redis', serve));
describe('classes that version 0.8.0 left in Redis', () => testClassesOf080('redis', serve));
