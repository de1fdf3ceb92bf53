import { expect, onTestFinished, test } from 'vitest';
import { ConfigError } from '#server/config.ts';
import { checkSettings } from '#server/stores/redis-settings.ts';
import { connectRedis, type Redis } from '#server/stores/redis.ts';
import { SAFE, startRedis } from '../support/redis-server.ts';

async function started(...more: string[]): Promise<Redis> {
  const { url } = await startRedis([...SAFE, ...more]);
  const redis = await connectRedis(url);
  onTestFinished(() => redis.close());
  return redis;
}

test('settings that keep every promise are taken as they are', async () => {
  expect(await checkSettings(await started(), false)).toEqual([]);
});

test.each([
  [/appendonly is no.+set "appendonly yes" and "appendfsync always"/, ['--appendonly', 'no']],
  [/appendfsync is everysec.+set "appendfsync always"/, ['--appendfsync', 'everysec']],
  [/no-appendfsync-on-rewrite is yes/, ['--no-appendfsync-on-rewrite', 'yes']],
  [/maxmemory-policy is allkeys-lru.+"maxmemory-policy noeviction"/, ['--maxmemory-policy', 'allkeys-lru']],
  [/CONFIG GET/, ['--rename-command', 'CONFIG', '']],
])('%s: refused unless told to go on', async (message, args) => {
  const redis = await started(...args);
  const failed = checkSettings(redis, false);
  await expect(failed).rejects.toBeInstanceOf(ConfigError);
  await expect(failed).rejects.toThrow(message);
  await expect(failed).rejects.toThrow(
    /^this Redis may lose data:.+Set REDIS_UNCHECKED=yes to use it anyway\.$/s,
  );
  expect(await checkSettings(redis, true)).toEqual([expect.stringMatching(message)]);
});

test('all that is wrong is told at once', async () => {
  const redis = await started('--appendonly', 'no', '--maxmemory-policy', 'volatile-ttl');
  await expect(checkSettings(redis, false)).rejects.toThrow(/- appendonly is no.+\n- maxmemory-policy is/);
});

test('what cannot work at all is refused in any case', async () => {
  const master = await startRedis();
  const replica = await started('--replicaof', '127.0.0.1', String(master.port));
  await expect(checkSettings(replica, true)).rejects.toThrow(
    new RegExp(`it is a read-only replica: use its primary, 127\\.0\\.0\\.1:${master.port}`),
  );
  await expect(checkSettings(await started('--cluster-enabled', 'yes'), true)).rejects.toThrow(
    /cluster-enabled is yes/,
  );
  const old: Redis = {
    send: () => Promise.resolve('redis_version:6.2.14\r\nrole:master\r\ncluster_enabled:0\r\n'),
    close: () => undefined,
  };
  await expect(checkSettings(old, true)).rejects.toThrow(/version 6\.2\.14: install 7\.0/);
});
