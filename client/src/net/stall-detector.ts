import type { ClientReply } from '#shared/wire/events.ts';

/** Resolves to the reply to a `ping`, or to null if none came. */
type Ping = () => Promise<ClientReply<'ping'> | null>;

/** The server's `slowAfterMs` is divided into this many ticks: half before a ping, and half for its reply. */
const TICKS = 8;
const DEFAULT_SLOW_AFTER_MS = 2000;
/** This gives at most four pings a second. The server disconnects a wall that sends more than five messages. */
const SLOW_AFTER_MIN_MS = 500;

/**
 * Notices that an open connection has stalled, long before it times out. Silence or an overdue acknowledgement only
 * triggers a ping, because a class may be quiet and a request may be slow by nature. The ping decides.
 *
 * It counts ticks instead of reading a clock. However long the page is busy or asleep, that adds only one tick.
 */
export class StallDetector {
  readonly #sendPing: Ping;
  readonly #onChange: (isSlow: boolean) => void;
  /** Null until the server has answered a ping, and 0 if it has turned detection off. */
  #slowAfterMs: number | null = null;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #isSlow = false;
  #ping: { ticks: number } | null = null;
  #unacknowledged = 0;
  #ticksSinceMessage = 0;
  /** Counts only while a request is unacknowledged. */
  #ticksSinceReply = 0;

  constructor(sendPing: Ping, onChange: (isSlow: boolean) => void) {
    this.#sendPing = sendPing;
    this.#onChange = onChange;
  }

  start(): void {
    this.stop();
    void this.#probe();
    this.#scheduleTick();
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.#ping = null;
    this.#slowAfterMs = null;
    this.#setSlow(false);
  }

  onMessage(): void {
    this.#ticksSinceMessage = 0;
  }

  async watch<T>(acknowledgement: Promise<T>): Promise<T> {
    this.#unacknowledged++;
    try {
      return await acknowledgement;
    } finally {
      if (--this.#unacknowledged === 0) this.#ticksSinceReply = 0;
    }
  }

  #scheduleTick(): void {
    const slowAfterMs = Math.max(SLOW_AFTER_MIN_MS, this.#slowAfterMs ?? DEFAULT_SLOW_AFTER_MS);
    this.#timer = setTimeout(() => this.#tick(), slowAfterMs / TICKS);
  }

  #tick(): void {
    if (this.#slowAfterMs === 0) return;
    this.#scheduleTick();
    if (this.#ping === null) {
      this.#ticksSinceMessage++;
      if (this.#unacknowledged > 0) this.#ticksSinceReply++;
      if (Math.max(this.#ticksSinceMessage, this.#ticksSinceReply) >= TICKS / 2) void this.#probe();
    } else if (++this.#ping.ticks > TICKS / 2) {
      this.#setSlow(this.#slowAfterMs !== null);
      void this.#probe();
    }
  }

  /** Only a reply that comes in time ends a stall, so the notice does not flicker on a line that stays slow. */
  async #probe(): Promise<void> {
    const ping = { ticks: 0 };
    this.#ping = ping;
    const reply = await this.#sendPing();
    if (reply === null || this.#ping === null) return;
    this.#slowAfterMs = reply.ok ? reply.slowAfterMs : (this.#slowAfterMs ?? DEFAULT_SLOW_AFTER_MS);
    if (this.#ping !== ping) return;
    this.#ping = null;
    this.#ticksSinceMessage = this.#ticksSinceReply = 0;
    this.#setSlow(false);
  }

  #setSlow(isSlow: boolean): void {
    if (isSlow === this.#isSlow) return;
    this.#isSlow = isSlow;
    this.#onChange(isSlow);
  }
}
