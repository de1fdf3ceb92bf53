import { createHash } from 'node:crypto';
import { RedisRefusal, type Redis, type Reply } from './redis.ts';

/** A Lua script, which Redis runs atomically. */
export class RedisScript {
  readonly #text: string;
  readonly #digest: string;

  constructor(text: string) {
    this.#text = text;
    this.#digest = createHash('sha1').update(text).digest('hex');
  }

  /** Throws RedisRefusal and RedisNoReply as `Redis.send` does. */
  async run(redis: Redis, keys: readonly string[], values: readonly (string | Buffer)[]): Promise<Reply> {
    const rest = [String(keys.length), ...keys, ...values];
    try {
      return await redis.send(['EVALSHA', this.#digest, ...rest]);
    } catch (error) {
      // Redis loses its script cache on restart.
      if (error instanceof RedisRefusal && error.message.startsWith('NOSCRIPT'))
        return redis.send(['EVAL', this.#text, ...rest]);
      throw error;
    }
  }
}
