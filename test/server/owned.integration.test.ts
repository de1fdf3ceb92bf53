import { gunzipSync, gzipSync } from 'node:zlib';
import { describe, expect, onTestFinished, test } from 'vitest';
import { RedisFencedWriter, type ClassroomLease, type WriteCommand } from '#server/stores/fenced-writer.ts';
import { keysOf } from '#server/stores/redis-keys.ts';
import { connectRedis, RedisRefusal, RedisNoReply } from '#server/stores/redis.ts';
import { startRedis } from '../support/redis-server.ts';

const LOG = '2026-01-02-abcdefgh';
const mine: ClassroomLease = { classroom: LOG, token: 'a 1' };
const other: ClassroomLease = { classroom: LOG, token: 'b 2' };
const append = (place: number, text: string): WriteCommand => {
  return { verb: 'append', log: LOG, place, bytes: Buffer.from(text) };
};

async function connected() {
  const server = await startRedis();
  const redis = await connectRedis(server.url);
  onTestFinished(() => redis.close());
  const owned = new RedisFencedWriter(redis);
  const keys = keysOf(LOG);
  const read = async () => {
    const [packed, text] = await Promise.all([keys.packed, keys.text].map((key) => redis.send(['GET', key])));
    return (packed === null ? '' : String(gunzipSync(packed as Buffer))) + String(text ?? '');
  };
  return { server, redis, owned, read };
}

describe('the script', () => {
  test('only the owner writes, and only at the end of what it wrote', async () => {
    const { owned, read } = await connected();
    expect(await owned.order(mine, append(0, 'a'))).toBe('not-owner');
    expect(await owned.order(mine, { verb: 'take', forMs: 60_000 })).toBe('done');
    expect(await owned.order(mine, { verb: 'take', forMs: 60_000 })).toBe('done');
    expect(await owned.order(other, { verb: 'take', forMs: 60_000 })).toBe('not-owner');
    expect(await owned.ownerOf(LOG)).toBe('a 1');
    expect(await owned.order(mine, append(0, 'one\n'))).toBe('done');
    expect(await owned.order(mine, append(4, 'Zwölf\n'))).toBe('done');
    // The same call again tells what the first one would have.
    expect(await owned.order(mine, append(4, 'Zwölf\n'))).toBe('done');
    expect(await owned.order(mine, append(4, 'three\n'))).toBe('differs');
    expect(await owned.order(other, append(11, 'x\n'))).toBe('not-owner');
    expect(await owned.order(mine, { verb: 'leave' })).toBe('done');
    expect(await owned.order(other, { verb: 'take', forMs: 60_000 })).toBe('done');
    expect(await owned.order(mine, append(11, 'late\n'))).toBe('not-owner');
    expect(await owned.order(other, append(11, 'two\n'))).toBe('done');
    expect(await read()).toBe('one\nZwölf\ntwo\n');
  });

  test('packs the first lines, once, and goes on behind them', async () => {
    const { owned, read } = await connected();
    await owned.order(mine, { verb: 'take', forMs: 60_000 });
    await owned.order(mine, append(0, 'one\ntwo\n'));
    const pack: WriteCommand = { verb: 'pack', log: LOG, place: 0, size: 4, bytes: gzipSync('one\n') };
    expect(await owned.order(mine, pack)).toBe('done');
    expect(await owned.order(mine, pack)).toBe('done');
    expect(await owned.order(mine, { ...pack, size: 8 })).toBe('differs');
    expect(await owned.order(mine, append(8, 'three\n'))).toBe('done');
    expect(await owned.order(mine, { verb: 'cut', log: LOG, place: 8, length: 14 })).toBe('done');
    expect(await read()).toBe('one\ntwo\n');
  });

  test('a text that comes late does not replace a later one', async () => {
    const { owned, redis } = await connected();
    await owned.order(mine, { verb: 'take', forMs: 60_000 });
    const put = (number: number, text: string): WriteCommand => {
      return { verb: 'put', log: LOG, what: 'people', number, bytes: Buffer.from(text) };
    };
    for (const order of [put(1, 'old'), put(2, 'new'), put(1, 'old')]) await owned.order(mine, order);
    expect(String(await redis.send(['HGET', keysOf(LOG).people, 'text']))).toBe('new');
  });
});

describe('a line to Redis', () => {
  test('tells silence from refusal, and comes back by itself', async () => {
    const { server, redis, owned } = await connected();
    await expect(redis.send(['HGET', 'one argument'])).rejects.toBeInstanceOf(RedisRefusal);
    await server.signal('SIGSTOP');
    await expect(redis.send(['PING'], 50)).rejects.toBeInstanceOf(RedisNoReply);
    await server.signal('SIGCONT');
    await expect.poll(() => redis.send(['PING']).catch(() => null), { timeout: 10_000 }).toBe('PONG');
    await owned.order(mine, { verb: 'take', forMs: 60_000 });
    await server.signal('SIGKILL');
    await expect(redis.send(['PING'])).rejects.toBeInstanceOf(RedisNoReply);
    await server.start();
    await expect.poll(() => redis.send(['PING']).catch(() => null), { timeout: 10_000 }).toBe('PONG');
    // It has forgotten the script, and not who owns the class.
    expect(await owned.order(mine, append(0, 'one\n'))).toBe('done');
  });

  test('an answer that came while this process stood still is no silence', async () => {
    const { redis } = await connected();
    await redis.send(['PING']);
    const answer = redis.send(['PING'], 100);
    // The command leaves at the end of this turn.
    await new Promise((resolve) => setImmediate(resolve));
    for (const until = performance.now() + 300; performance.now() < until;);
    expect(await answer).toBe('PONG');
  });

  test('a line that nothing answers on is given up for a new one', async () => {
    const { server, redis } = await connected();
    const idOf = async () => redis.send(['CLIENT', 'ID']).catch(() => null);
    const first = await idOf();
    await server.signal('SIGSTOP');
    const until = performance.now() + 6000;
    while (performance.now() < until) await redis.send(['PING'], 200).catch(() => undefined);
    await server.signal('SIGCONT');
    await expect.poll(idOf, { timeout: 10_000 }).toBeGreaterThan(first as number);
  });

  test('a first line that is refused, or that nobody answers, fails with the reason', async () => {
    const server = await startRedis(['--requirepass', 'secret']);
    await expect(connectRedis(server.url)).rejects.toThrow(/NOAUTH|WRONGPASS/);
    const redis = await connectRedis(server.url.replace('//', '//:secret@'));
    redis.close();
    await server.signal('SIGKILL');
    await expect(connectRedis(server.url, 300)).rejects.toThrow(/ECONNREFUSED/);
  });
});
