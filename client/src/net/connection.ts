import { lookUp } from '#shared/base/table.ts';
import { ENGINE_NUMBER } from '#shared/engine/number.ts';
import type { Contract } from '#shared/wire/event.ts';
import type {
  ClientEventName,
  ClientPayload,
  ClientReply,
  Hello,
  ServerEventName,
  ServerPayload,
} from '#shared/wire/events.ts';
import { Refusal } from '#shared/wire/refusals.ts';
import { parseKnownFields } from './known-fields.ts';
import { watchForUpgrade } from './outdated.ts';
import type { ConnectionStatus } from './status.ts';
import { ReconnectingSocket } from './socket.ts';
import { localTransport, type ClassSocket, type LocalTransport } from './transport.ts';

/** The server's reply, or why there is none. Only `no-answer` leaves it unknown whether the request took effect. */
export type RequestResult<E extends ClientEventName> =
  | ClientReply<E>
  | { readonly ok: false; readonly code: 'offline' | 'no-answer' | 'too-large' };

/** One classroom's socket, typed by the contract. The state classes depend on this interface only. */
export interface Connection {
  readonly status: ConnectionStatus;
  /** `on` and `onStatus` return a function that unsubscribes. */
  on<E extends ServerEventName>(event: E, handler: (payload: ServerPayload<E>) => void): () => void;
  onStatus(handler: (status: ConnectionStatus) => void): () => void;
  /** Reports when the connection stalls and recovers while its status stays `online`. Missing without a network. */
  onSlow?(handler: (isSlow: boolean) => void): () => void;
  request<E extends ClientEventName>(event: E, payload: ClientPayload<E>): Promise<RequestResult<E>>;
  /** Keeps a request across a reload, until its `delivery` has ended. Only a student's page does that. */
  keep?(event: ClientEventName, payload: unknown, delivery: Promise<unknown>): void;
  /** Reconnects immediately with a new hello, even after the server has sent `gone`. */
  reconnect(): void;
  close(): void;
}

/** The server's limit is 16 kB, and a larger payload would close the connection without an error message. */
const PAYLOAD_MAX = 12_000;

/**
 * Connects to a classroom and reconnects automatically. `hello` is called before every attempt, so that it can report
 * what this browser already has; if it returns null, the connection ends as `superseded`. `contract` lists the events
 * that this kind of page sends and receives.
 */
export function openConnection(
  room: string,
  contract: Contract,
  hello: () => Hello | Promise<Hello | null>,
): Connection {
  const handlers = new Map<string, Set<(payload: unknown) => void>>();
  const socket = createSocket(
    room,
    async () => {
      const greeting = await hello();
      return greeting === null ? null : { ...greeting, engine: ENGINE_NUMBER };
    },
    (event, payload) => {
      // Events that violate the contract are dropped. A missing frame is detected later and causes a resync.
      const definition = lookUp(contract.server, event);
      if (definition === undefined) return;
      const parsed = parseKnownFields(definition.schema, payload);
      if (!parsed.ok) {
        console.error(`${event}: ${parsed.message}`);
        return;
      }
      if (event === 'gone') socket.handleGone(parsed.value as ServerPayload<'gone'>);
      for (const handler of handlers.get(event) ?? []) handler(parsed.value);
    },
  );
  socket.open();

  return {
    get status() {
      return socket.status;
    },
    on(event, handler) {
      const set = handlers.get(event) ?? new Set();
      handlers.set(event, set);
      set.add(handler as (payload: unknown) => void);
      return () => set.delete(handler as (payload: unknown) => void);
    },
    onStatus: (handler) => socket.onStatus(handler),
    ...(socket.onSlow && { onSlow: socket.onSlow.bind(socket) }),
    request: (event, payload) => sendRequest(socket, contract, event, payload),
    reconnect: () => socket.reconnect(),
    close: () => socket.close(),
  };
}

function createSocket(...args: Parameters<LocalTransport['createSocket']>): ClassSocket {
  const local = localTransport();
  if (local !== null) return local.createSocket(...args);
  const socket = new ReconnectingSocket(...args);
  watchForUpgrade(socket);
  return socket;
}

/** Sends once and never queues while offline: a partition that starts a minute late is worse than none. */
async function sendRequest<E extends ClientEventName>(
  socket: ClassSocket,
  contract: Contract,
  event: E,
  payload: ClientPayload<E>,
): Promise<RequestResult<E>> {
  if (socket.status.kind !== 'online') return { ok: false, code: 'offline' };
  if (new TextEncoder().encode(JSON.stringify(payload)).length > PAYLOAD_MAX) {
    return { ok: false, code: 'too-large' };
  }
  const reply = await socket.emit(event, payload);
  // A request that an earlier build has stored may no longer exist, and the server then refuses it.
  const parsed = parseKnownFields(lookUp(contract.client, event)?.reply ?? Refusal, reply);
  return parsed.ok ? (parsed.value as ClientReply<E>) : { ok: false, code: 'no-answer' };
}
