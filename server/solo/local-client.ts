import type { ServerEventName, ServerPayload } from '#shared/wire/events.ts';
import type { ConnectionRefusal } from '#shared/wire/refusals.ts';
import type { ConnectRequest, PageMessage, ServiceMessage } from '#shared/wire/solo.ts';
import type { GoneReason } from '#server/clusters/seats/connection.ts';
import type { Gateway, Session } from '#server/sockets/gateway.ts';
import type { ClientConnection } from '#server/sockets/visitor.ts';
import type { Port } from './port.ts';

/** What rate limits know every client in the tab as. */
export const LOCAL_ADDRESS = 'local';

/** A connection to the gateway from inside the same tab. It never congests. */
export class LocalClient implements ClientConnection {
  readonly congested = false;
  readonly polls = false;
  readonly acceptsDeltas = false;
  open = true;
  flooded = false;
  readonly #deliver: (message: ServiceMessage) => void;
  #session: Session | null = null;

  constructor(deliver: (message: ServiceMessage) => void = () => undefined) {
    this.#deliver = deliver;
  }

  /** Resolves to null once it is admitted, or else to the reason. */
  async connect(gateway: Gateway, room: string, hello: object): Promise<ConnectionRefusal | null> {
    const admission = await gateway.admit(LOCAL_ADDRESS, room, hello);
    if (admission.kind === 'refused') return admission.code;
    if (!this.open) return null;
    this.#deliver({ kind: 'connected' });
    this.#session = gateway.attach(admission, {
      connect: () => this,
      pageAddress: null,
    });
    return null;
  }

  /** Sends an event to the service, and resolves to its acknowledgement. */
  request(event: string, payload: unknown): Promise<unknown> {
    return new Promise((resolve) => this.#session?.receive(event, [payload, resolve]));
  }

  send<E extends ServerEventName>(event: E, payload: ServerPayload<E>): void {
    if (this.open) this.#deliver({ kind: 'event', event, payload });
  }

  disconnectWith(reason: GoneReason, retryAfterMs?: number): void {
    this.send('gone', { reason, retryAfterMs: retryAfterMs ?? null });
    this.flooded = reason === 'flooding';
    this.close();
  }

  checkTimeout(): void {
    // A message port has no backlog to watch.
  }

  close(): void {
    if (!this.open) return;
    this.open = false;
    // Not while the classroom is still in the call that sent it away.
    queueMicrotask(() => this.#session?.closed());
  }
}

/** Connects a page to its class through a message port. */
export async function servePort(
  gateway: Gateway,
  { room, hello }: ConnectRequest,
  port: Port,
): Promise<void> {
  const post = (message: ServiceMessage): void => port.postMessage(JSON.stringify(message));
  const client = new LocalClient(post);
  port.onmessage = ({ data }) => {
    const message = JSON.parse(data as string) as PageMessage;
    if (message.kind === 'event') {
      const { id, event, payload } = message;
      void client.request(event, payload).then((answer) => post({ kind: 'ack', id, answer }));
      return;
    }
    client.close();
    port.close();
  };
  const code = await client.connect(gateway, room, hello);
  if (code !== null) post({ kind: 'refused', code });
}
