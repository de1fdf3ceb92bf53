import { io, type Socket } from 'socket.io-client';
import { CONNECTION_REFUSALS, type ConnectionRefusal } from '#shared/wire/refusals.ts';
import type { ClientReply, Hello, ServerPayload } from '#shared/wire/events.ts';
import { expandEvents } from './expand-events.ts';
import { StallDetector } from './stall-detector.ts';
import type { ConnectionStatus } from './status.ts';
import { onPageResume } from './page-resume.ts';
import type { ClassSocket } from './transport.ts';
import { serverPath } from '#client/src/ui/server-path.ts';

const ACK_TIMEOUT_MS = 8000;
const RETRY_DELAY_MS = 1000;
const CROWDED_RETRY_MS = 4000;
/** An operator may fix whatever prevents a class from resuming. */
const RESUME_RETRY_MS = 10_000;

/** A Socket.IO socket with reconnection and transport fallback. `Connection` handles the events themselves. */
export class ReconnectingSocket implements ClassSocket {
  readonly #room: string;
  readonly #socket: Socket;
  readonly #listeners = new Set<(status: ConnectionStatus) => void>();
  readonly #slowListeners = new Set<(isSlow: boolean) => void>();
  readonly #stalls = new StallDetector(
    () => this.#send('ping', {}) as Promise<ClientReply<'ping'> | null>,
    (isSlow) => {
      for (const listener of this.#slowListeners) listener(isSlow);
    },
  );
  readonly #stopWatching: () => void;
  #status: ConnectionStatus = { kind: 'connecting', failed: false };
  #reconnectTimer: ReturnType<typeof setTimeout> | undefined;
  #wasOnline = false;

  /** `hello` returns null if another page has taken over this page's seat. */
  constructor(
    room: string,
    hello: () => Hello | Promise<Hello | null>,
    onEvent: (event: string, payload: unknown) => void,
  ) {
    this.#room = room;
    this.#socket = io({
      path: serverPath('/socket.io'),
      autoConnect: false,
      // A socket that is closed and reopened must not reuse a cached manager.
      forceNew: true,
      // Our pages do not need the whole `classroom` each time.
      query: { room, classroom: 'deltas', frames: 'compressed' },
      auth: (sendAuth) =>
        void Promise.resolve(hello()).then((greeting) =>
          greeting === null
            ? this.handleGone({ reason: 'superseded', retryAfterMs: null })
            : sendAuth(greeting),
        ),
      // Where a school network blocks WebSocket, the next transport is tried at once.
      transports: ['websocket', 'polling'],
      tryAllTransports: true,
      // Short delays: a restarted server is ready within a second, and the class waits for its last student.
      reconnectionDelay: 400,
      reconnectionDelayMax: 1000,
      timeout: 6000,
    });
    this.#socket.on('connect', () => {
      this.#wasOnline = true;
      this.#setStatus({ kind: 'online' });
    });
    this.#socket.on('disconnect', (reason) => this.#onDisconnect(reason));
    this.#socket.on('connect_error', (error) => this.#onConnectError(error));
    this.#socket.io.on('reconnect_attempt', () => setTimeout(() => this.#watchHandshake()));
    this.#socket.onAny(() => this.#stalls.onMessage());
    this.#socket.onAny(expandEvents(onEvent, () => this.reconnect()));
    this.#stopWatching = onPageResume((absence) => this.#onPageResume(absence));
  }

  get status(): ConnectionStatus {
    return this.#status;
  }

  onStatus(listener: (status: ConnectionStatus) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  onSlow(listener: (isSlow: boolean) => void): () => void {
    this.#slowListeners.add(listener);
    return () => this.#slowListeners.delete(listener);
  }

  open(): void {
    this.#connect();
  }

  /** Resolves to null if the acknowledgement times out or the connection drops. */
  emit(event: string, payload: unknown): Promise<unknown> {
    return this.#stalls.watch(this.#send(event, payload));
  }

  reconnect(): void {
    clearTimeout(this.#reconnectTimer);
    const wasOnline = this.#wasOnline;
    this.#socket.disconnect();
    this.#setStatus(wasOnline ? { kind: 'lost', because: null } : { kind: 'connecting', failed: false });
    this.#connect();
  }

  close(): void {
    clearTimeout(this.#reconnectTimer);
    this.#stopWatching();
    this.#socket.disconnect();
    this.#setStatus({ kind: 'closed' });
    this.#listeners.clear();
    this.#slowListeners.clear();
  }

  /** Handles `gone`. The server then closes the socket itself. */
  handleGone({ reason, retryAfterMs }: ServerPayload<'gone'>): void {
    if (reason !== 'draining') {
      this.#setStatus({ kind: 'gone', reason });
      this.#socket.disconnect();
      return;
    }
    this.#setStatus({ kind: 'lost', because: 'draining' });
    this.#scheduleReconnect(retryAfterMs ?? 1000);
  }

  async #send(event: string, payload: unknown): Promise<unknown> {
    try {
      return (await this.#socket.timeout(ACK_TIMEOUT_MS).emitWithAck(event, payload)) as unknown;
    } catch {
      return null;
    }
  }

  #connect(): void {
    this.#socket.connect();
    this.#watchHandshake();
  }

  /**
   * Some proxies accept a WebSocket and close it at once. Socket.IO sees no error and would wait for its timeout, so
   * switch to polling immediately.
   */
  #watchHandshake(): void {
    const manager = this.#socket.io;
    const engine = manager.engine as typeof manager.engine | undefined;
    if (manager._readyState !== 'opening' || engine === undefined) return;
    engine.once('close', () => {
      if (manager.engine !== engine || manager._readyState !== 'opening' || !this.#startWithPolling()) return;
      this.#socket.disconnect();
      this.#connect();
    });
  }

  /** Returns false if polling is already the first transport. */
  #startWithPolling(): boolean {
    const options = this.#socket.io.opts;
    if (options.transports?.[0] !== 'websocket') return false;
    options.transports = ['polling', 'websocket'];
    return true;
  }

  #onDisconnect(reason: string): void {
    if (this.#status.kind !== 'online') return;
    this.#setStatus({ kind: 'lost', because: null });
    // Socket.IO treats this reason as deliberate and does not reconnect.
    if (reason === 'io server disconnect') this.#scheduleReconnect(RETRY_DELAY_MS);
  }

  #onConnectError(error: Error): void {
    const refusal = CONNECTION_REFUSALS.find((known) => known === error.message);
    if (refusal !== undefined) {
      this.#onRefusal(refusal);
      return;
    }
    // Some networks silently drop the WebSocket handshake.
    if (error.message === 'timeout') this.#startWithPolling();
    if (this.#status.kind === 'connecting') this.#setStatus({ kind: 'connecting', failed: true });
    // Socket.IO does not retry after a refusal, and this page does not recognise the reason.
    if (!this.#socket.active) this.#scheduleReconnect(CROWDED_RETRY_MS);
  }

  #onRefusal(reason: ConnectionRefusal): void {
    if (reason === 'ended') {
      void this.#fetchClosedReason();
      return;
    }
    if (reason !== 'crowded' && reason !== 'reload') {
      this.#setStatus({ kind: 'refused', reason });
      return;
    }
    // During an upgrade of several servers, the next attempt may reach one that has this page's version.
    this.#setStatus({ kind: 'lost', because: reason === 'reload' ? 'outdated' : reason });
    this.#scheduleReconnect(CROWDED_RETRY_MS);
  }

  /** Fetches the reason for an `ended` refusal, which also covers a class that cannot be resumed. */
  async #fetchClosedReason(): Promise<void> {
    // Loaded lazily, because few pages need it.
    const closed = await import('./http.ts').then(
      ({ describeClosed }) => describeClosed(this.#room),
      () => null,
    );
    if (this.#status.kind === 'closed') return;
    if (closed === null) {
      // A transient disk error or an unreachable server: do not report a running class as ended.
      this.#setStatus(
        this.#wasOnline ? { kind: 'lost', because: null } : { kind: 'connecting', failed: true },
      );
      this.#scheduleReconnect(RETRY_DELAY_MS);
      return;
    }
    this.#setStatus({ kind: 'refused', reason: 'ended', closed });
    if (closed.obstacle !== null) this.#scheduleReconnect(RESUME_RETRY_MS);
  }

  /** Adds jitter so that pages do not all reconnect at once. */
  #scheduleReconnect(ms: number): void {
    clearTimeout(this.#reconnectTimer);
    this.#reconnectTimer = setTimeout(
      () => {
        if (!this.#socket.connected) this.#connect();
      },
      ms + jitter(ms),
    );
  }

  /** Skips the reconnection delay when the user returns, and replaces a socket that may be half-open. */
  #onPageResume(absence: 'short' | 'long'): void {
    const kind = this.#status.kind;
    const isRetrying = kind === 'connecting' || kind === 'lost';
    if (isRetrying || (kind === 'online' && absence === 'long')) this.reconnect();
  }

  #setStatus(status: ConnectionStatus): void {
    this.#status = status;
    for (const listener of this.#listeners) listener(status);
    if (this.#status.kind === 'online') this.#stalls.start();
    else this.#stalls.stop();
  }
}

function jitter(ms: number): number {
  const random = crypto.getRandomValues(new Uint32Array(1))[0] ?? 0;
  return Math.floor((random / 0x1_0000_0000) * ms);
}
