import { createClient, RESP_TYPES } from 'redis';

/** Redis keys as JSON, with values in base64. Unlike an RDB file, it loads into any version of Redis. */
export type RedisDump = Record<string, { type: 'string' | 'hash' | 'zset'; values: string[] }>;

const READ = {
  string: (key: string) => ['GET', key],
  hash: (key: string) => ['HGETALL', key],
  zset: (key: string) => ['ZRANGE', key, '0', '-1', 'WITHSCORES'],
};
const WRITE = { string: 'SET', hash: 'HSET', zset: 'ZADD' };

const connect = (url: string) => createClient({ url, RESP: 2 }).connect();

/** Every key that does not expire. The others are leases of a running server. */
export async function dumpRedis(url: string): Promise<RedisDump> {
  const client = await connect(url);
  const dump: RedisDump = {};
  for (const key of (await client.keys('*')).sort()) {
    if ((await client.ttl(key)) !== -1) continue;
    const type = await client.type(key);
    const typeMapping = { [RESP_TYPES.BLOB_STRING]: Buffer };
    const values = [await client.sendCommand(READ[type](key), { typeMapping })].flat();
    // ZRANGE returns member and score; ZADD takes score and member.
    if (type === 'zset') values.reverse();
    dump[key] = { type, values: values.map((value) => value.toString('base64')) };
  }
  await client.close();
  return dump;
}

export async function restoreRedis(url: string, dump: RedisDump): Promise<void> {
  const client = await connect(url);
  for (const [key, { type, values }] of Object.entries(dump)) {
    await client.sendCommand([WRITE[type], key, ...values.map((value) => Buffer.from(value, 'base64'))]);
  }
  await client.close();
}
