import { unreachable } from '#shared/base/assert.ts';
import type { Connection } from '../net/connection.ts';
import type { ConnectionStatus } from '../net/status.ts';
import { t as common } from '../text/messages.ts';
import { announce } from '../ui/announce.svelte.ts';

/** How long "Back" is shown. */
const BACK_BANNER_MS = 4000;
/** A shorter outage shows only in the status dot, not in the banner. */
const BANNER_DELAY_MS = 400;

/** The connection's status as reactive state, with the time of its last change and the banner to show. */
export class ConnectionState {
  #status = $state.raw<ConnectionStatus>({ kind: 'connecting', failed: false });
  #banner = $state.raw<'none' | 'lost' | 'back'>('none');
  #since = $state(Date.now());
  #timer: ReturnType<typeof setTimeout> | undefined;
  readonly #connection: Pick<Connection, 'status' | 'onStatus'>;
  readonly #stop: () => void;

  constructor(connection: Pick<Connection, 'status' | 'onStatus'>) {
    this.#connection = connection;
    this.#status = connection.status;
    this.#stop = connection.onStatus((status) => this.#onStatus(status));
  }

  get status(): ConnectionStatus {
    return this.#status;
  }

  get online(): boolean {
    return this.#status.kind === 'online';
  }

  /** The message of the system banner; `back` for a moment after a reconnection. */
  get banner(): 'none' | 'lost' | 'back' {
    return this.#banner;
  }

  /** Real time of the last change, as `Date.now()` gives it. */
  get since(): number {
    return this.#since;
  }

  /** The label of the status dot. */
  get word(): string {
    switch (this.#status.kind) {
      case 'connecting':
        return common('connection.connecting');
      case 'online':
        return common('connection.live');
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
    this.#stop();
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
