import { unreachable } from '#shared/base/assert.ts';
import type { Connection } from '#client/src/net/connection.ts';
import type { ConnectionStatus } from '#client/src/net/status.ts';
import { t as common } from '#client/src/text/messages.ts';
import { announce } from '#client/src/ui/announce.svelte.ts';

/** How long "Back" is shown. */
const BACK_BANNER_MS = 4000;
/** A shorter outage shows only in the status dot, not in the banner. */
const BANNER_DELAY_MS = 400;

type Watched = Pick<Connection, 'status' | 'onStatus' | 'onSlow'>;

/** The connection's status as reactive state, with the time of its last change and the banner to show. */
export class ConnectionState {
  #status = $state.raw<ConnectionStatus>({ kind: 'connecting', failed: false });
  #banner = $state.raw<'none' | 'lost' | 'back'>('none');
  #isSlow = $state(false);
  #since = $state(Date.now());
  #timer: ReturnType<typeof setTimeout> | undefined;
  readonly #connection: Watched;
  readonly #stops: readonly ((() => void) | undefined)[];

  constructor(connection: Watched) {
    this.#connection = connection;
    this.#status = connection.status;
    this.#stops = [
      connection.onStatus((status) => this.#onStatus(status)),
      connection.onSlow?.((isSlow) => this.#onSlow(isSlow)),
    ];
  }

  get status(): ConnectionStatus {
    return this.#status;
  }

  get online(): boolean {
    return this.#status.kind === 'online';
  }

  /** Online, but the server's replies are overdue. */
  get isSlow(): boolean {
    return this.#isSlow;
  }

  /** The message of the system banner; `back` for a moment after a reconnection. */
  get banner(): 'none' | 'slow' | 'lost' | 'back' {
    return this.#isSlow ? 'slow' : this.#banner;
  }

  /** Real time of the last change, as `Date.now()` gives it. */
  get since(): number {
    return this.#since;
  }

  /** The label of the status dot, which shows only while something is wrong. */
  get word(): string | null {
    switch (this.#status.kind) {
      case 'connecting':
        return common('connection.connecting');
      case 'online':
        return this.#isSlow ? common('connection.slowWord') : null;
      case 'lost':
        return common('connection.offline');
      case 'refused':
      case 'gone':
      case 'closed':
        return common('connection.stopped');
      default:
        return unreachable(this.#status);
    }
  }

  stop(): void {
    clearTimeout(this.#timer);
    for (const stop of this.#stops) stop?.();
  }

  #onSlow(isSlow: boolean): void {
    this.#isSlow = isSlow;
    if (isSlow) announce(common('connection.slow'), 'assertive');
    // A stall that ends in a disconnection leaves no gap between the two banners.
    else if (this.#status.kind === 'lost') {
      clearTimeout(this.#timer);
      this.#show('lost');
    }
  }

  #onStatus(status: ConnectionStatus): void {
    const before = this.#status;
    this.#status = status;
    if (status.kind !== before.kind) this.#since = Date.now();
    if (status.kind === 'lost') {
      if (before.kind !== 'lost') this.#schedule(BANNER_DELAY_MS, () => this.#show('lost'));
    } else if (status.kind === 'online' && this.#banner === 'lost') {
      this.#show('back');
      this.#schedule(BACK_BANNER_MS, () => this.#show('none'));
    } else if (status.kind !== 'connecting' && this.#banner !== 'back') {
      // The banner stays while connecting; otherwise the `back` message would never be shown.
      clearTimeout(this.#timer);
      this.#show('none');
    }
  }

  #show(banner: 'none' | 'lost' | 'back'): void {
    if (banner === 'lost' && this.#connection.status.kind !== 'lost') return;
    this.#banner = banner;
    if (banner === 'lost') announce(common('connection.lost'), 'assertive');
    if (banner === 'back') announce(common('connection.back'));
  }

  #schedule(ms: number, callback: () => void): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(callback, ms);
  }
}
