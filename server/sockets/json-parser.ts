import { Decoder, type Packet } from 'socket.io-parser';

/** The server sends JSON only, never bytes. The default encoder searches each payload for buffers, which takes a third of its time. */
class Encoder {
  encode({ type, nsp = '/', id, data = null }: Omit<Packet, 'nsp'> & { nsp?: string }): string[] {
    const namespace = nsp === '/' ? '' : `${nsp},`;
    return [`${type}${namespace}${id ?? ''}${data === null ? '' : toJson(data)}`];
  }
}

/** An event's payload that is JSON already. */
export class EncodedPayload {
  readonly json: string;

  constructor(json: string) {
    this.json = json;
  }
}

const encodedPayloads = new WeakMap<object, string>();

/** An event's frozen payload goes to many connections, so it is encoded only once. */
function toJson(data: unknown): string {
  if (!Array.isArray(data) || data.length !== 2) return JSON.stringify(data);
  const [event, payload] = data as [unknown, unknown];
  if (payload instanceof EncodedPayload) return `[${JSON.stringify(event)},${payload.json}]`;
  const isShared = typeof payload === 'object' && payload !== null && Object.isFrozen(payload);
  if (!isShared) return JSON.stringify(data);
  const json = encodedPayloads.get(payload) ?? JSON.stringify(payload);
  encodedPayloads.set(payload, json);
  return `[${JSON.stringify(event)},${json}]`;
}

/** A Socket.IO parser with the default wire format. */
export const jsonParser = { Encoder, Decoder };
