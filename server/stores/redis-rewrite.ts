import type { Clock } from '#server/base/clock.ts';
import { REWRITE_DUE } from './redis-keys.ts';
import { RedisRefusal, type Redis } from './redis.ts';

export const REMAINS_WARNING =
  "Redis refuses BGREWRITEAOF, so erased names and deleted classes remain in its append-only file. Allow that command, or run it as Redis's administrator.";

/** A rewrite forks Redis and writes all its data, so erasing many students must not cause one each. */
const PAUSE_MS = 60_000;
const CHECK_EVERY_MS = 10_000;

/** These refusals pass by themselves. A rewrite that is already running began before the erasure, so it is not enough. */
const TEMPORARY_REFUSAL = /already in progress|^(?:LOADING|BUSY) /;

/**
 * Redis logs every write in its append-only file, so deleted data stays on its disk until that file is rewritten. This
 * asks for the rewrite, and keeps asking until Redis starts one.
 */
export class AppendOnlyRewriter {
  readonly #redis: Redis;
  readonly #clock: Clock;
  readonly #onRefused: (reason: string) => void;
  /** Redis has this too, for other servers and after a crash. But a full Redis cannot store it. */
  #isDue = false;
  #askedAt = -Infinity;
  /** Why Redis refused the latest attempt, or null. */
  #refusal: Promise<string | null> = Promise.resolve(null);
  #stopChecking: (() => void) | null = null;

  /** `onRefused` is called when Redis begins to refuse. */
  constructor(redis: Redis, clock: Clock, onRefused: (reason: string) => void) {
    this.#redis = redis;
    this.#clock = clock;
    this.#onRefused = onRefused;
  }

  /** Starts looking for rewrites that have been put off, also by other processes. */
  start(): void {
    this.#stopChecking = this.#clock.every(CHECK_EVERY_MS, () => void this.#check());
  }

  /** Call it after erasing. False if Redis refuses, so that the erased data stays on its disk. */
  async request(): Promise<boolean> {
    this.#isDue = true;
    if (!this.#isPaused) this.#attempt();
    const refusal = await this.#refusal;
    if (this.#isDue) await this.#redis.send(['SET', REWRITE_DUE, '']).catch(() => undefined);
    return refusal === null;
  }

  /** This may be the last server, so a rewrite that is due does not wait for the pause to end. */
  async close(): Promise<void> {
    this.#stopChecking?.();
    await this.#refusal;
    if (this.#isDue) this.#attempt();
    await this.#refusal;
  }

  get #isPaused(): boolean {
    return this.#clock.now() - this.#askedAt < PAUSE_MS;
  }

  async #check(): Promise<void> {
    const isDue = this.#isDue || (await this.#redis.send(['GET', REWRITE_DUE]).catch(() => null)) !== null;
    if (isDue && !this.#isPaused) this.#attempt();
  }

  #attempt(): void {
    this.#isDue = false;
    this.#askedAt = this.#clock.now();
    this.#refusal = this.#rewrite(this.#refusal);
  }

  async #rewrite(previousRefusal: Promise<string | null>): Promise<string | null> {
    try {
      if (await this.#mayHaveFile()) await this.#redis.send(['BGREWRITEAOF']);
    } catch (error) {
      this.#isDue = true;
      if (!(error instanceof RedisRefusal) || TEMPORARY_REFUSAL.test(error.message)) return null;
      if ((await previousRefusal) === null) this.#onRefused(error.message);
      return error.message;
    }
    await this.#redis.send(['DEL', REWRITE_DUE]).catch(() => undefined);
    return null;
  }

  /** With `appendonly no`, a rewrite would create the file, and so another copy of all names. */
  async #mayHaveFile(): Promise<boolean> {
    const info = await this.#redis.send(['INFO', 'persistence']).catch(() => '');
    return !String(info).includes('aof_enabled:0');
  }
}
