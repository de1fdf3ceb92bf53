import { isIP } from 'node:net';
import type * as Package from 'redis';
import { hostIn } from './redis-url.ts';

/** What Redis answers; texts come as bytes. */
export type Reply = number | string | Buffer | null | readonly Reply[];

/** A line to one Redis. It comes back by itself for as long as it is not closed. */
export interface Redis {
  /**
   * Sends one command. Throws RedisRefusal when Redis answered with an error, and RedisSilence when it did not answer
   * within `withinMs`: then the command may have been carried out, or still will be.
   */
  send(command: readonly (string | Buffer)[], withinMs?: number): Promise<Reply>;
  close(): void;
}

/** Redis has refused a command, and has done nothing. The message is its own. */
export class RedisRefusal extends Error {
  override readonly name = 'RedisRefusal';
}

/** Nobody knows whether a command was carried out. */
export class RedisSilence extends Error {
  override readonly name = 'RedisSilence';
}

const ANSWER_WITHIN_MS = 1000;
/** A line without an answer for so long is given up for a new one: its other end may be gone without a word. */
const SILENT_MAX_MS = 5000;
/** Commands that wait for an answer, together. A Redis that stands still must not fill our memory. */
const WAITING_MAX = 20_000;
const CONNECT_WITHIN_MS = 2000;
const RECONNECT_MAX_MS = 500;
const DEMOTED = /^(READONLY|MASTERDOWN)\b/;

/**
 * Connects to redis://… or rediss://…. Throws RedisRefusal when it does not let us in, and RedisSilence when nothing
 * has answered for `timeoutMs`. `answerWithinMs`: the default timeout of a command.
 */
export async function connectRedis(
  url: string,
  timeoutMs = 10_000,
  answerWithinMs = ANSWER_WITHIN_MS,
): Promise<Redis> {
  // Here and not above: it takes half a second and 25 MB, and most servers keep their recordings in a folder.
  const line = new Line(await import('redis'), url, answerWithinMs);
  try {
    await line.open(timeoutMs);
    return line;
  } catch (error) {
    line.close();
    throw line.isRefusal(error)
      ? new RedisRefusal(error.message)
      : new RedisSilence(error instanceof Error ? error.message : String(error));
  }
}

type Client = ReturnType<typeof clientOf>;

/** `mayRetry`: whether a line that could not be made, or was lost, is to be made again. */
function clientOf(
  { createClient, RESP_TYPES }: typeof Package,
  url: string,
  mayRetry: (cause: Error) => boolean,
) {
  const host = hostIn(url);
  // Node.js sends no SNI unless told to, and some hosted services route by it.
  const tls = url.startsWith('rediss:') && isIP(host) === 0 ? { tls: true as const, servername: host } : {};
  const client = createClient({
    url,
    RESP: 2,
    // What is sent later than its sender believes would follow what others have written meanwhile.
    disableOfflineQueue: true,
    commandsQueueMaxLength: WAITING_MAX,
    maintNotifications: 'disabled',
    commandOptions: { typeMapping: { [RESP_TYPES.BLOB_STRING]: Buffer } },
    socket: {
      ...tls,
      connectTimeout: CONNECT_WITHIN_MS,
      reconnectStrategy: (retries, cause) =>
        mayRetry(cause) ? Math.min(50 * 2 ** Math.min(retries, 10), RECONNECT_MAX_MS) : cause,
    },
  });
  // Each command that fails says so itself. Without a listener the process would end.
  client.on('error', () => undefined);
  // Not the `name` option, which fails the connection where CLIENT is blocked.
  client.on(
    'ready',
    () => void client.sendCommand(['CLIENT', 'SETNAME', 'quorum-call']).catch(() => undefined),
  );
  return client;
}

class Line implements Redis {
  readonly #package: typeof Package;
  readonly #url: string;
  readonly #answerWithinMs: number;
  #client: Client;
  #isClosed = false;
  /** When something was heard of Redis, or a new line begun. */
  #heardAt = performance.now();
  #renewedAt = -Infinity;
  /** Until when a first line is tried for; a refusal ends that at once. */
  #patientUntil = Infinity;
  #failure = new Error('no reply');

  constructor(redis: typeof Package, url: string, answerWithinMs: number) {
    this.#answerWithinMs = answerWithinMs;
    this.#package = redis;
    this.#url = url;
    this.#client = clientOf(redis, url, (cause) => {
      this.#failure = cause;
      const isFirst = this.#patientUntil !== Infinity;
      return !isFirst || (!this.isRefusal(cause) && performance.now() < this.#patientUntil);
    });
  }

  isRefusal(error: unknown): error is Error {
    return error instanceof this.#package.ErrorReply;
  }

  async open(timeoutMs: number): Promise<void> {
    this.#patientUntil = performance.now() + timeoutMs;
    const connected = this.#client.connect().catch(() => {
      throw this.#failure;
    });
    await within(connected, timeoutMs + CONNECT_WITHIN_MS, () => this.#failure);
    this.#patientUntil = Infinity;
    // Redis accepts a connection without a password, and refuses only its commands.
    await within(this.#client.ping(), CONNECT_WITHIN_MS, () => this.#failure).catch((error: unknown) => {
      if (this.isRefusal(error) && error.message.startsWith('NOAUTH')) throw error;
    });
  }

  async send(command: readonly (string | Buffer)[], withinMs = this.#answerWithinMs): Promise<Reply> {
    try {
      const answer = this.#client.sendCommand<Reply>(command);
      const reply = await within(answer, withinMs, () => new Error(`no reply within ${withinMs} ms`));
      this.#heardAt = performance.now();
      return reply;
    } catch (error) {
      if (this.isRefusal(error)) {
        this.#heardAt = performance.now();
        // A planned failover leaves connections to the old primary open. A new one reaches its successor.
        if (DEMOTED.test(error.message) && this.#heardAt - this.#renewedAt > RECONNECT_MAX_MS) this.#renew();
        throw new RedisRefusal(error.message);
      }
      if (performance.now() - this.#heardAt > SILENT_MAX_MS) this.#renew();
      throw new RedisSilence(error instanceof Error ? error.message : String(error));
    }
  }

  close(): void {
    this.#isClosed = true;
    if (this.#client.isOpen) this.#client.destroy();
  }

  #renew(): void {
    if (this.#isClosed) return;
    this.#heardAt = this.#renewedAt = performance.now();
    const old = this.#client;
    this.#client = clientOf(this.#package, this.#url, () => true);
    this.#client.connect().catch(() => undefined);
    if (old.isOpen) old.destroy();
  }
}

/** The client's own deadline ends when a command is written, and says nothing about its answer. */
function within<T>(answer: Promise<T>, ms: number, failure: () => Error): Promise<T> {
  return new Promise((resolve, reject) => {
    // After a standstill of this process timers come first, and the answer may lie there unread: one more look at it.
    const timer = setTimeout(() => setImmediate(() => reject(failure())), ms);
    answer.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}
