import { connect, type Socket } from 'node:net';

/** A reply in RESP2. A server's error is a value, so that it is not mistaken for a broken connection. */
export type RedisValue = string | number | null | { readonly error: string } | readonly RedisValue[];

/** The connection was refused, closed or timed out. */
export class ConnectionError extends Error {
  override readonly name = 'ConnectionError';
}

/**
 * A connection that carries one command at a time and is reset when it times out, as Jedis's are (SO_LINGER 0).
 * node-redis can only close a socket, and the kernel would then deliver the abandoned command after the partition heals.
 */
export class RedisConnection {
  readonly #socket: Socket;

  /** `address`: `host:port`, as Redis reports it. */
  constructor(address: string) {
    const [host = '', port = ''] = address.split(':');
    this.#socket = connect({ host, port: Number(port), noDelay: true });
    // Every error is followed by `close`, which `send` reports.
    this.#socket.on('error', () => {});
  }

  /** Rejects with ConnectionError, after which the connection is unusable. `timeout` includes connecting. */
  send(command: readonly string[], timeout: number): Promise<RedisValue> {
    const socket = this.#socket;
    return new Promise((resolve, reject) => {
      let received = Buffer.alloc(0);
      const onData = (data: Buffer) => {
        received = Buffer.concat([received, data]);
        const reply = parseReply(received, 0);
        if (reply === null) return;
        stopListening();
        resolve(reply.value);
      };
      const fail = (message: string) => {
        stopListening();
        if (socket.connecting || socket.destroyed) socket.destroy();
        else socket.resetAndDestroy();
        reject(new ConnectionError(message));
      };
      const onClose = () => fail('Unexpected end of stream.');
      const timer = setTimeout(() => fail('java.net.SocketTimeoutException: Read timed out'), timeout);
      const stopListening = () => {
        clearTimeout(timer);
        socket.off('data', onData).off('close', onClose);
      };
      socket.on('data', onData).on('close', onClose);
      if (socket.destroyed) return onClose();
      const words = command.map((word) => `$${Buffer.byteLength(word)}\r\n${word}\r\n`);
      socket.write(`*${words.length}\r\n${words.join('')}`);
    });
  }
}

/** The reply that begins at `start`, and where it ends; null while it is incomplete. */
function parseReply(bytes: Buffer, start: number): { value: RedisValue; end: number } | null {
  const lineEnd = bytes.indexOf('\r\n', start);
  if (lineEnd < 0) return null;
  const type = bytes.toString('utf8', start, start + 1);
  const line = bytes.toString('utf8', start + 1, lineEnd);
  const number = Number(line);
  let end = lineEnd + 2;
  if (type === '+') return { value: line, end };
  if (type === '-') return { value: { error: line }, end };
  if (type === ':') return { value: number, end };
  if (number < 0) return { value: null, end };
  if (type === '$') {
    if (bytes.length < end + number + 2) return null;
    return { value: bytes.toString('utf8', end, end + number), end: end + number + 2 };
  }
  const items: RedisValue[] = [];
  while (items.length < number) {
    const item = parseReply(bytes, end);
    if (item === null) return null;
    items.push(item.value);
    end = item.end;
  }
  return { value: items, end };
}
