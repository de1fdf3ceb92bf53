import { drawRoomCode, type RoomCode } from '#shared/classroom/room-code.ts';
import type { Codes, Known } from './codes.ts';
import { drawBelow } from '#server/base/secrets.ts';
import { storeErrorOf } from '#server/stores/redis-retry.ts';
import { CODES } from '#server/stores/redis-keys.ts';
import type { Redis, Reply } from '#server/stores/redis.ts';

/**
 * Room codes shared by several processes. A code stays reserved after its class is deleted, so it never leads to
 * another class, and a restored class keeps it. The registry checks whether the class exists.
 */
export class RedisCodes implements Codes {
  readonly #redis: Redis;

  constructor(redis: Redis) {
    this.#redis = redis;
  }

  async take(id: string): Promise<RoomCode> {
    for (;;) {
      const code = drawRoomCode(drawBelow);
      // Atomic, so that two processes cannot issue the same code.
      if ((await this.#request(['HSETNX', CODES, code, id])) === 1) return code;
      // The answer to the first attempt may have been lost.
      if (String(await this.#request(['HGET', CODES, code])) === id) return code;
    }
  }

  async find(code: RoomCode): Promise<Known | undefined> {
    const found = await this.#request(['HGET', CODES, code]);
    return found === null ? undefined : { id: String(found), lastUsed: Infinity };
  }

  add(): void {
    // Nothing to do: a class that can be opened was found by its code.
  }

  remove(): void {
    // Nothing to do: without its list of people, the class is no longer found.
  }

  read(): Promise<void> {
    return Promise.resolve();
  }

  rescan(): Promise<void> {
    return Promise.resolve();
  }

  async #request(command: readonly string[]): Promise<Reply> {
    try {
      return await this.#redis.send(command);
    } catch (error) {
      throw storeErrorOf('unreadable', 'cannot access the room codes in Redis', error);
    }
  }
}
