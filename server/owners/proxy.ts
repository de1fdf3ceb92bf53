import { request as httpRequest, type IncomingMessage, type ServerResponse } from 'node:http';
import { connect, type Socket } from 'node:net';
import type { Owner } from './owners.ts';

/** The header of a forwarded request that identifies the lease acquisition and the browser's address. */
export const FORWARDED_FOR = 'quorum-call-for';
/** The status from a process that does not own the class under that acquisition. */
export const MISDIRECTED = 421;

/**
 * `passed`: the owner is responding. The request had no effect if `refused` (nothing listens there), `unreachable` (the
 * connection attempt got no answer) or `misdirected` (that process does not own the class). `cut`: the connection
 * closed before any response, so the effect is unknown.
 */
export type ProxyOutcome = 'passed' | 'refused' | 'unreachable' | 'misdirected' | 'cut';

const CONNECT_WITHIN_MS = 1000;
/** These headers apply to a single connection and must not be forwarded. */
const HOP_BY_HOP = new Set(['connection', 'keep-alive', 'transfer-encoding', 'te', 'trailer', FORWARDED_FOR]);

/** A request to forward. */
export type ForwardedRequest = {
  readonly request: IncomingMessage;
  /** The class's ID. */
  readonly id: string;
  readonly owner: Owner;
  /** The browser's address. */
  readonly browser: string;
};

type Line = { readonly id: string; readonly owner: Owner; readonly cut: () => void };

/** Proxies connections from browsers to the owners of their classes. */
export class Pipes {
  readonly #lines = new Set<Line>();

  get size(): number {
    return this.#lines.size;
  }

  /** The classes that traffic is being forwarded for, each once, with its owner. */
  get owners(): ReadonlyMap<Owner['nonce'], Pick<Line, 'id' | 'owner'>> {
    return new Map([...this.#lines].map((line) => [line.owner.nonce, line]));
  }

  /** Closes every connection to an owner that has lost the class or is unresponsive. */
  cut(nonce: string): void {
    for (const { owner, cut } of [...this.#lines]) if (owner.nonce === nonce) cut();
  }

  /** Forwards a request whose body has been read. */
  request(passed: ForwardedRequest, body: Buffer, response: ServerResponse): Promise<ProxyOutcome> {
    const { request, owner, browser } = passed;
    const headers = [...endToEnd(request.rawHeaders), FORWARDED_FOR, `${owner.nonce} ${browser}`];
    if (body.length > 0 || request.method === 'POST') {
      const at = headers.findIndex((name, i) => i % 2 === 0 && name.toLowerCase() === 'content-length');
      if (at >= 0) headers.splice(at, 2);
      headers.push('Content-Length', String(body.length));
    }
    return new Promise((resolve) => {
      const { host, port } = placeOf(owner.address);
      const { method, url: path } = request;
      const asked = httpRequest({ host, port, method, path, headers, agent: false, setHost: false });
      const done = this.#note({ ...passed, cut: () => asked.destroy() });
      const timer = setTimeout(() => asked.destroy(), CONNECT_WITHIN_MS);
      let isConnected = false;
      asked.once('socket', (socket) =>
        socket.once('connect', () => {
          isConnected = true;
          clearTimeout(timer);
        }),
      );
      asked.once('response', (answer) => {
        if (answer.statusCode === MISDIRECTED) {
          answer.resume();
          return resolve('misdirected');
        }
        response.writeHead(answer.statusCode ?? 502, answer.statusMessage, endToEnd(answer.rawHeaders));
        answer.pipe(response);
        // A truncated response must not look complete.
        answer.once('error', () => response.destroy());
        resolve('passed');
      });
      asked.on('error', (error) => resolve(isConnected ? 'cut' : failureOf(error)));
      asked.once('close', () => {
        clearTimeout(timer);
        done();
        resolve(isConnected ? 'cut' : 'unreachable');
      });
      // If the browser abandons a long poll, abort the forwarded request too.
      response.once('close', () => asked.destroy());
      asked.end(body);
    });
  }

  /** Forwards a WebSocket upgrade as raw bytes. `head`: the bytes received after the request. */
  upgrade(passed: ForwardedRequest, line: Socket, head: Buffer): Promise<ProxyOutcome> {
    const { request, owner, browser } = passed;
    return new Promise((resolve) => {
      const { host, port } = placeOf(owner.address);
      const there = connect({ host, port, noDelay: true });
      const done = this.#note({ ...passed, cut: () => there.destroy() });
      const timer = setTimeout(() => there.destroy(), CONNECT_WITHIN_MS);
      let isConnected = false;
      let isPassed = false;
      const leave = () => there.destroy();
      line.once('close', leave);
      there.once('connect', () => {
        isConnected = true;
        clearTimeout(timer);
        there.write(headOf(request, `${owner.nonce} ${browser}`));
        there.write(head);
      });
      there.once('data', (first) => {
        if (first.toString('latin1', 0, 12) === `HTTP/1.1 ${MISDIRECTED}`) {
          there.destroy();
          return resolve('misdirected');
        }
        isPassed = true;
        line.setNoDelay(true);
        line.write(first);
        line.pipe(there);
        there.pipe(line);
        resolve('passed');
      });
      there.on('error', (error) => resolve(isConnected ? 'cut' : failureOf(error)));
      there.once('close', () => {
        clearTimeout(timer);
        done();
        line.off('close', leave);
        if (isPassed) line.destroy();
        resolve(isConnected ? 'cut' : 'unreachable');
      });
    });
  }

  /** Tracks a connection until the returned function is called. */
  #note(line: Line): () => void {
    this.#lines.add(line);
    return () => this.#lines.delete(line);
  }
}

function failureOf(error: Error): ProxyOutcome {
  return (error as { code?: unknown }).code === 'ECONNREFUSED' ? 'refused' : 'unreachable';
}

/** The original request line and headers, with the forwarding header set. */
function headOf({ method, url, rawHeaders }: IncomingMessage, passedFor: string): string {
  const lines = [`${method} ${url} HTTP/1.1`];
  for (let i = 0; i < rawHeaders.length; i += 2) {
    const [name = '', value = ''] = rawHeaders.slice(i, i + 2);
    if (name.toLowerCase() !== FORWARDED_FOR) lines.push(`${name}: ${value}`);
  }
  return `${[...lines, `${FORWARDED_FOR}: ${passedFor}`].join('\r\n')}\r\n\r\n`;
}

function endToEnd(rawHeaders: readonly string[]): string[] {
  return rawHeaders.filter((_, i) => !HOP_BY_HOP.has((rawHeaders[i - (i % 2)] ?? '').toLowerCase()));
}

function placeOf(address: string): { host: string; port: number } {
  const { hostname, port } = new URL(`http://${address}`);
  return { host: hostname.replace(/^\[|\]$/g, ''), port: Number(port) || 80 };
}
