import { describe } from 'vitest';
import { startRedis } from '../support/redis-server.ts';
import { startServerProcess } from '../support/server-process.ts';
import { restoreRedis } from './redis-dump.ts';
import { readJson, testStoredClasses } from './stored-classes.ts';

describe('classes that version 0.2.0 left in Redis', () => {
  testStoredClasses('redis', async (fixture) => {
    const redis = await startRedis();
    await restoreRedis(redis.url, readJson(fixture, 'keys.json'));
    return (await startServerProcess({ REDIS_URL: redis.url })).url;
  });
});
