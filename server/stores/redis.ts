import { isIP } from 'node:net';
import type * as Package from 'redis';
import { hostIn } from './redis-url.ts';

/** A Redis reply. Bulk strings arrive as Buffers. */
export type Reply = number | string | Buffer | null | readonly Reply[];

/** A Redis connection that reconnects automatically until it is closed. */
export interface Redis {
  /**
   * Sends one command. Throws RedisRefusal on an error reply. Throws RedisNoReply if there is no reply within
   * `withinMs`; the command may then have run, or may still run.
   */
  send(command: readonly (string | Buffer)[], withinMs?: number): Promise<Reply>;
  close(): void;
}

/** Redis rejected a command without running it. The message is Redis's own. */
export class RedisRefusal extends Error {
  override readonly name = 'RedisRefusal';
}

/** There was no reply, so the command may or may not have run. */
export class RedisNoReply extends Error {
  override readonly name = 'RedisNoReply';
}

const ANSWER_WITHIN_MS = 1000;
/** Reconnect after this long without a reply, because the connection may be half-open. */
const RECONNECT_AFTER_MS = 5000;
/** Limits pending commands, so that a stalled Redis cannot exhaust this process's memory. */
const PENDING_MAX = 20_000;
const CONNECT_WITHIN_MS = 2000;
const RECONNECT_MAX_MS = 500;
const DEMOTED = /^(READONLY|MASTERDOWN)\b/;

/**
 * Connects to redis://… or rediss://…. Throws RedisRefusal if Redis rejects the connection, and RedisNoReply if there
 * is no reply within `timeoutMs`. `answerWithinMs`: the default command timeout.
 */
export async function connectRedis(
  url: string,
  timeoutMs = 10_000,
  answerWithinMs = ANSWER_WITHIN_MS,
): Promise<Redis> {
  // Imported lazily: it takes half a second and 25 MB, and most servers use the file store.
  const connection = new RedisConnection(await import('redis'), url, answerWithinMs);
  try {
    await connection.open(timeoutMs);
    return connection;
  } catch (error) {
    connection.close();
    throw connection.isRefusal(error)
      ? new RedisRefusal(error.message)
      : new RedisNoReply(error instanceof Error ? error.message : String(error));
  }
}

type Client = ReturnType<typeof clientOf>;

/** `mayRetry`: whether to reconnect after a failed or lost connection. It is told each failure. */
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
    // A command queued while offline could arrive after newer writes by other processes.
    disableOfflineQueue: true,
    commandsQueueMaxLength: PENDING_MAX,
    maintNotifications: 'disabled',
    commandOptions: { typeMapping: { [RESP_TYPES.BLOB_STRING]: Buffer } },
    socket: {
      ...tls,
      connectTimeout: CONNECT_WITHIN_MS,
      reconnectStrategy: (retries, cause) =>
        mayRetry(cause) ? Math.min(50 * 2 ** Math.min(retries, 10), RECONNECT_MAX_MS) : cause,
    },
  });
  // Failed commands report their own errors. Without a listener, the process would crash.
  client.on('error', () => undefined);
  // Not the `name` option, which fails the connection where CLIENT is blocked.
  client.on(
    'ready',
    () => void client.sendCommand(['CLIENT', 'SETNAME', 'quorum-call']).catch(() => undefined),
  );
  return client;
}

class RedisConnection implements Redis {
  readonly #package: typeof Package;
  readonly #url: string;
  readonly #answerWithinMs: number;
  #client: Client;
  #isClosed = false;
  /** The time of the last reply or reconnection. */
  #lastReplyAt = performance.now();
  #reconnectedAt = -Infinity;
  /** The deadline for retrying the initial connection. An error reply ends the retries at once. */
  #connectDeadline = Infinity;
  #failure = new Error('no reply');

  constructor(redis: typeof Package, url: string, answerWithinMs: number) {
    this.#answerWithinMs = answerWithinMs;
    this.#package = redis;
    this.#url = url;
    this.#client = clientOf(redis, url, (cause) => {
      this.#failure = cause;
      const isFirst = this.#connectDeadline !== Infinity;
      return !isFirst || (!this.isRefusal(cause) && performance.now() < this.#connectDeadline);
    });
  }

  isRefusal(error: unknown): error is Error {
    return error instanceof this.#package.ErrorReply;
  }

  async open(timeoutMs: number): Promise<void> {
    this.#connectDeadline = performance.now() + timeoutMs;
    const connected = this.#client.connect().catch(() => {
      throw this.#failure;
    });
    await withTimeout(connected, timeoutMs + CONNECT_WITHIN_MS, () => this.#failure);
    this.#connectDeadline = Infinity;
    // Redis accepts a connection without a password, and refuses only its commands.
    await withTimeout(this.#client.ping(), CONNECT_WITHIN_MS, () => this.#failure).catch((error: unknown) => {
      if (this.isRefusal(error) && error.message.startsWith('NOAUTH')) throw error;
    });
  }

  async send(command: readonly (string | Buffer)[], withinMs = this.#answerWithinMs): Promise<Reply> {
    try {
      const pendingReply = this.#client.sendCommand<Reply>(command);
      const reply = await withTimeout(
        pendingReply,
        withinMs,
        () => new Error(`no reply within ${withinMs} ms`),
      );
      this.#lastReplyAt = performance.now();
      return reply;
    } catch (error) {
      if (this.isRefusal(error)) {
        this.#lastReplyAt = performance.now();
        // A planned failover leaves connections to the old primary open. A new one reaches its successor.
        if (DEMOTED.test(error.message) && this.#lastReplyAt - this.#reconnectedAt > RECONNECT_MAX_MS)
          this.#reconnect();
        throw new RedisRefusal(error.message);
      }
      if (performance.now() - this.#lastReplyAt > RECONNECT_AFTER_MS) this.#reconnect();
      const reason = error instanceof Error ? error.message : String(error);
      // Being offline alone would make revoked credentials look like an outage.
      const isOffline = error instanceof this.#package.ClientOfflineError;
      throw new RedisNoReply(
        isOffline ? `${reason}; last connection error: ${this.#failure.message}` : reason,
      );
    }
  }

  close(): void {
    this.#isClosed = true;
    if (this.#client.isOpen) this.#client.destroy();
  }

  #reconnect(): void {
    if (this.#isClosed) return;
    this.#lastReplyAt = this.#reconnectedAt = performance.now();
    const old = this.#client;
    this.#client = clientOf(this.#package, this.#url, (cause) => {
      this.#failure = cause;
      return true;
    });
    this.#client.connect().catch(() => undefined);
    if (old.isOpen) old.destroy();
  }
}

/** Adds a reply timeout. The client's own timeout ends once the command is written. */
function withTimeout<T>(pendingReply: Promise<T>, ms: number, failure: () => Error): Promise<T> {
  return new Promise((resolve, reject) => {
    // After a stall, timers run before I/O and the reply may be waiting, so allow one more poll phase.
    const timer = setTimeout(() => setImmediate(() => reject(failure())), ms);
    pendingReply.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}
