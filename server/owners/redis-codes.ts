import { drawRoomCode, type RoomCode } from '../../shared/classroom/room-code.ts';
import type { Codes, Known } from './codes.ts';
import { ClassroomFile } from '../classrooms/state/classroom-file.ts';
import { drawBelow } from '../base/secrets.ts';
import { storeErrorOf } from '../stores/redis-retry.ts';
import { CODES } from '../stores/redis-keys.ts';
import type { Redis, Reply } from '../stores/redis.ts';
import type { Store } from '../stores/store.ts';

/**
 * Room codes shared by several processes. A code stays reserved after its class is deleted, so it never leads to
 * another class, and a restored class keeps it. The list of people shows whether the class exists.
 */
export class RedisCodes implements Codes {
  readonly #redis: Redis;
  readonly #store: Store;

  constructor(redis: Redis, store: Store) {
    this.#redis = redis;
    this.#store = store;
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
    if (found === null) return undefined;
    const id = String(found);
    return (await ClassroomFile.codeOf(this.#store, id)) === code ? { id, lastUsed: Infinity } : undefined;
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

  async #request(command: readonly string[]): Promise<Reply> {
    try {
      return await this.#redis.send(command);
    } catch (error) {
      throw storeErrorOf('unreadable', 'cannot access the room codes in Redis', error);
    }
  }
}
