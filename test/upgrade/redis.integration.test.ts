import { describe } from 'vitest';
import { startRedis } from '../support/redis-server.ts';
import { startServerProcess } from '../support/server-process.ts';
import { envSettingDate } from '../support/set-date.ts';
import { testClassesOf020 } from './classes-0.2.0.ts';
import { testClassesOf032 } from './classes-0.3.2.ts';
import { testClassesOf040 } from './classes-0.4.0.ts';
import { testClassesOf050 } from './classes-0.5.0.ts';
import { testClassesOf060 } from './classes-0.6.0.ts';
import { testClassesOf070 } from './classes-0.7.0.ts';
import { readJson } from './fixtures.ts';
import { restoreRedis } from './redis-dump.ts';

async function serve(fixture: string, date: number): Promise<string> {
  const redis = await startRedis();
  await restoreRedis(redis.url, readJson(fixture, 'keys.json'));
  return (await startServerProcess({ REDIS_URL: redis.url, ...envSettingDate(date) })).url;
}

describe('classes that version 0.2.0 left in Redis', () => testClassesOf020('redis', serve));
describe('classes that version 0.3.2 left in Redis', () => testClassesOf032('redis', serve));
describe('classes that version 0.4.0 left in Redis', () => testClassesOf040('redis', serve));
describe('classes that version 0.5.0 left in Redis', () => testClassesOf050('redis', serve));
describe('classes that version 0.6.0 left in Redis', () => testClassesOf060('redis', serve));
describe('classes that version 0.7.0 left in Redis', () => testClassesOf070('redis', serve));
