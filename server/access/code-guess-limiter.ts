import { sleep, type Clock } from '#server/base/clock.ts';
import { KeyedBuckets, TokenBucket } from '#server/base/token-bucket.ts';

/** Above this rate someone is guessing from many addresses, and every new wrong code is answered late. */
const GLOBAL_PER_MINUTE = 600;
const GUESS_DELAY_MS = 1000;
/** An address may try this many times as many codes as it may get wrong. Typing mistakes never come near that. */
const TRIES_PER_FAILURE = 20;
const REMEMBERED_MAX = 10_000;

/**
 * Slows down the guessing of room codes without locking out a school that shares one address. Only distinct attempts
 * count: 300 phones that open the same expired code are one guess, and all of them are told that it does not exist.
 */
export class CodeGuessLimiter {
  readonly #clock: Clock;
  readonly #failures: KeyedBuckets;
  readonly #tries: KeyedBuckets;
  readonly #everybody: TokenBucket;
  /** The attempts that may be repeated at the limit of failures. */
  readonly #exempt = new RecentAttempts();
  readonly #tried = new RecentAttempts();

  constructor(clock: Clock, failuresPerMinute: number) {
    this.#clock = clock;
    this.#failures = new KeyedBuckets(failuresPerMinute / 60, failuresPerMinute);
    const triesPerMinute = failuresPerMinute * TRIES_PER_FAILURE;
    this.#tries = new KeyedBuckets(triesPerMinute / 60, triesPerMinute);
    this.#everybody = new TokenBucket(GLOBAL_PER_MINUTE / 60, GLOBAL_PER_MINUTE, clock.now());
  }

  /** Counts a code, right or wrong, unless this address has tried it before. False if it has tried too many. */
  tryCode(address: string, code: string): boolean {
    const isKnown = this.#tried.has(address, code) || this.#exempt.has(address, code);
    if (!isKnown && !this.#tries.take(address, this.#clock.now())) return false;
    this.#tried.add(address, code);
    return true;
  }

  /** `attempt`: a room code, or whatever else identifies a guess. */
  allows(address: string, attempt: string): boolean {
    return this.#exempt.has(address, attempt) || this.#failures.has(address, this.#clock.now());
  }

  /** Counts a wrong guess, unless this address has made it before. */
  async failed(address: string, attempt: string): Promise<void> {
    if (this.#exempt.has(address, attempt)) return;
    this.exempt(address, attempt);
    const now = this.#clock.now();
    this.#failures.take(address, now);
    if (!this.#everybody.take(now)) await sleep(this.#clock, GUESS_DELAY_MS);
  }

  exempt(address: string, attempt: string): void {
    this.#exempt.add(address, attempt);
  }

  sweep(): void {
    this.#failures.sweep(this.#clock.now());
    this.#tries.sweep(this.#clock.now());
  }
}

/** Pairs of an address and its attempt. When there are too many, the one that was added longest ago is dropped. */
class RecentAttempts {
  readonly #pairs = new Set<string>();

  has(address: string, attempt: string): boolean {
    return this.#pairs.has(`${address} ${attempt}`);
  }

  add(address: string, attempt: string): void {
    const pair = `${address} ${attempt}`;
    this.#pairs.delete(pair);
    this.#pairs.add(pair);
    const [oldest] = this.#pairs;
    if (this.#pairs.size > REMEMBERED_MAX && oldest !== undefined) this.#pairs.delete(oldest);
  }
}
