import * as v from 'valibot';
import { impossible } from '../../../shared/base/assert.ts';
import { lookUp } from '../../../shared/base/table.ts';
import { ENGINE_NUMBER } from '../../../shared/engine/number.ts';
import type { Contract } from '../../../shared/wire/event.ts';
import type {
  ClientEventName,
  ClientPayload,
  ClientReply,
  Hello,
  ServerEventName,
  ServerPayload,
} from '../../../shared/wire/events.ts';
import type { ConnectionStatus } from './status.ts';
import { LastingSocket } from './socket.ts';
import { localTransport, type ClassSocket, type LocalTransport } from './transport.ts';

/** The server's answer, or why there is none. `no-answer` alone leaves open whether something was done. */
export type RequestResult<E extends ClientEventName> =
  ClientReply<E> | { readonly ok: false; readonly code: 'offline' | 'no-answer' | 'too-large' };

/** One classroom's socket, typed by the contract: what the state classes need, and all that they get. */
export interface Connection {
  readonly status: ConnectionStatus;
  /** Each returns the function that ends it. */
  on<E extends ServerEventName>(event: E, handler: (payload: ServerPayload<E>) => void): () => void;
  onStatus(handler: (status: ConnectionStatus) => void): () => void;
  request<E extends ClientEventName>(event: E, payload: ClientPayload<E>): Promise<RequestResult<E>>;
  /** Leaves and connects anew at once, with a new hello; also after having been sent away. */
  reconnect(): void;
  close(): void;
}

/** The server takes 16 kB; a payload over its limit would cost the whole connection, without a word. */
const PAYLOAD_MAX = 12_000;

/**
 * Connects to a classroom and stays connected. `hello` is asked before every attempt, so that a
 * reconnection can say what this browser has already; null stays away, as a page does that was sent away. `contract` is what a page of this kind says and hears.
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
      const said = await hello();
      return said === null ? null : { ...said, engine: ENGINE_NUMBER };
    },
    (event, payload) => {
      // Parsed at the door. An event that does not fit the contract is dropped: a missing frame is noticed and mended.
      const known = lookUp(contract.server, event);
      if (known === undefined) return;
      const parsed = v.safeParse(known.schema, payload);
      if (!parsed.success) {
        console.error(`${event}: ${parsed.issues[0].message}`);
        return;
      }
      if (event === 'gone') socket.sentAway(parsed.output as ServerPayload<'gone'>);
      for (const handler of handlers.get(event) ?? []) handler(parsed.output);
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
    request: (event, payload) => sendRequest(socket, contract, event, payload),
    reconnect: () => socket.reconnect(),
    close: () => socket.close(),
  };
}

function createSocket(...parts: Parameters<LocalTransport['createSocket']>): ClassSocket {
  return localTransport()?.createSocket(...parts) ?? new LastingSocket(...parts);
}

/** Asks once. Nothing is kept for later: a cut that arrives a minute late would be worse than none. */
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
  const answer = await socket.emit(event, payload);
  const known = lookUp(contract.client, event) ?? impossible(`this page does not say ${event}`);
  const parsed = v.safeParse(known.reply, answer);
  return parsed.success ? (parsed.output as ClientReply<E>) : { ok: false, code: 'no-answer' };
}
