import type { Hello, ServerPayload } from '#shared/wire/events.ts';
import { CONNECTION_REFUSALS } from '#shared/wire/refusals.ts';
import type { FetchReply, PageMessage, ServiceMessage, WorkerRequest } from '#shared/wire/solo.ts';
import { describeClosed } from './http.ts';
import type { ConnectionStatus } from './status.ts';
import type { ClassSocket, LocalTransport } from './transport.ts';

/** Passes a request to the worker, with the port for its replies. */
export type PostToWorker = (request: WorkerRequest, port: MessagePort) => void;

const RETRY_MS = 1000;

/** Reaches the classroom service in this tab's Web Worker. */
export function portTransport(post: PostToWorker): LocalTransport {
  const send = (request: WorkerRequest): MessagePort => {
    const { port1, port2 } = new MessageChannel();
    post(request, port2);
    return port1;
  };
  return {
    createSocket: (room, hello, onEvent) =>
      new PortSocket((greeting) => send({ kind: 'connect', room, hello: greeting }), room, hello, onEvent),
    fetch: (url, { method = 'GET', headers, body } = {}) =>
      new Promise((resolve) => {
        const authorization = new Headers(headers).get('authorization') ?? undefined;
        const text = typeof body === 'string' ? body : undefined;
        const port = send({ kind: 'fetch', method, url, authorization, body: text });
        port.onmessage = ({ data }: MessageEvent<FetchReply>) => {
          port.close();
          const content = new Blob(data.parts as BlobPart[]);
          resolve(new Response(content.size === 0 ? null : content, data));
        };
      }),
  };
}

class PortSocket implements ClassSocket {
  status: ConnectionStatus = { kind: 'connecting', failed: false };
  readonly #dial: (hello: Hello) => MessagePort;
  readonly #room: string;
  readonly #hello: () => Promise<Hello | null>;
  readonly #onEvent: (event: string, payload: unknown) => void;
  readonly #listeners = new Set<(status: ConnectionStatus) => void>();
  readonly #pendingAcks = new Map<number, (answer: unknown) => void>();
  #port: MessagePort | null = null;
  #lastId = 0;
  /** Incremented whenever a connection ends, so that its pending callbacks are ignored. */
  #attempt = 0;

  constructor(
    dial: (hello: Hello) => MessagePort,
    room: string,
    hello: () => Promise<Hello | null>,
    onEvent: (event: string, payload: unknown) => void,
  ) {
    this.#dial = dial;
    this.#room = room;
    this.#hello = hello;
    this.#onEvent = onEvent;
  }

  onStatus(listener: (status: ConnectionStatus) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  open(): void {
    const attempt = this.#attempt;
    void this.#hello().then((hello) => {
      if (attempt !== this.#attempt) return;
      if (hello === null) return this.handleGone({ reason: 'superseded', retryAfterMs: null });
      this.#port = this.#dial(hello);
      this.#port.onmessage = ({ data }: MessageEvent<string>) => {
        if (attempt === this.#attempt) this.#receive(JSON.parse(data) as ServiceMessage);
      };
    });
  }

  emit(event: string, payload: unknown): Promise<unknown> {
    if (this.#port === null) return Promise.resolve(null);
    const id = ++this.#lastId;
    this.#post({ kind: 'event', id, event, payload });
    return new Promise((resolve) => this.#pendingAcks.set(id, resolve));
  }

  reconnect(): void {
    this.#end({ kind: 'lost', because: null });
    this.open();
  }

  close(): void {
    this.#end({ kind: 'closed' });
    this.#listeners.clear();
  }

  handleGone({ reason }: ServerPayload<'gone'>): void {
    if (reason === 'draining') this.#retry(reason);
    else this.#end({ kind: 'gone', reason });
  }

  #receive(message: ServiceMessage): void {
    switch (message.kind) {
      case 'connected':
        return this.#setStatus({ kind: 'online' });
      case 'event':
        return this.#onEvent(message.event, message.payload);
      case 'ack':
        this.#pendingAcks.get(message.id)?.(message.answer);
        return void this.#pendingAcks.delete(message.id);
      case 'refused':
        return void this.#onRefusal(message.code);
    }
  }

  async #onRefusal(code: string): Promise<void> {
    const reason = CONNECTION_REFUSALS.find((known) => known === code) ?? 'crowded';
    if (reason === 'crowded' || reason === 'reload') return this.#retry('crowded');
    const attempt = this.#attempt;
    const closed = reason === 'ended' ? await describeClosed(this.#room) : null;
    if (attempt === this.#attempt) this.#end({ kind: 'refused', reason, ...(closed && { closed }) });
  }

  #retry(because: 'draining' | 'crowded'): void {
    this.#end({ kind: 'lost', because });
    const attempt = this.#attempt;
    setTimeout(() => attempt === this.#attempt && this.open(), RETRY_MS);
  }

  #end(status: ConnectionStatus): void {
    this.#attempt++;
    this.#post({ kind: 'close' });
    this.#port?.close();
    this.#port = null;
    for (const resolve of this.#pendingAcks.values()) resolve(null);
    this.#pendingAcks.clear();
    this.#setStatus(status);
  }

  #post(message: PageMessage): void {
    this.#port?.postMessage(JSON.stringify(message));
  }

  #setStatus(status: ConnectionStatus): void {
    this.status = status;
    for (const listener of this.#listeners) listener(status);
  }
}
