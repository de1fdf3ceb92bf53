import { Decoder, type Packet } from 'socket.io-parser';

/** The server sends JSON only, never bytes. The default encoder searches each payload for buffers, which takes a third of its time. */
class Encoder {
  encode({ type, nsp = '/', id, data = null }: Omit<Packet, 'nsp'> & { nsp?: string }): string[] {
    const namespace = nsp === '/' ? '' : `${nsp},`;
    return [`${type}${namespace}${id ?? ''}${data === null ? '' : JSON.stringify(data)}`];
  }
}

/** A Socket.IO parser with the default wire format. */
export const jsonParser = { Encoder, Decoder };
