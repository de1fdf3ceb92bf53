import type { IncomingMessage, Server as HttpServer } from 'node:http';
import { Server, type ServerOptions, type Socket } from 'socket.io';
import { tunnelOf } from '#server/access/request-source.ts';
import type { Clock } from '#server/base/clock.ts';
import type { Config } from '#server/config.ts';
import { addressOf } from '#server/access/client-address.ts';
import type { HostCheck } from '#server/http/hosts.ts';
import type { Log } from '#server/monitoring/log.ts';
import { isOwnPage, pageAddress } from './admission.ts';
import { HELD_MS } from './arrivals.ts';
import { SocketConnection } from './connection.ts';
import { acceptFirst } from './accept-first.ts';
import { HandshakeQueue, type WaitingLine } from './handshake-queue.ts';
import type { Admitted, Gateway, Transport } from './gateway.ts';
import type { SocketGauge } from './gauge.ts';
import { jsonParser } from './json-parser.ts';
import { batchWrites, releaseSentPackets } from './write-batching.ts';

export interface SocketDeps {
  readonly config: Config;
  readonly clock: Clock;
  readonly log: Log;
  readonly gauge: SocketGauge;
  readonly isOwnHost: HostCheck;
}

/** Longest message from a browser; the largest sensible command has some 2 kB. */
const MESSAGE_MAX = 16_384;
/** How long a browser may wait for its class to be reopened. */
const ADMISSION_MAX_MS = 20_000;

/** Makes the Socket.IO server. */
export type Listen = (options: Partial<ServerOptions>) => Server;

export function listenOn(http: HttpServer, clock: Clock): Listen {
  return (options) => {
    const io = new Server(http, options);
    const afterAccepting = acceptFirst(http, clock);
    io.engine.use((request: IncomingMessage, _: unknown, next: () => void) =>
      hasSession(request) ? next() : afterAccepting(next),
    );
    io.engine.on('connection', batchWrites);
    io.engine.on('connection', releaseSentPackets);
    extendTimeoutAfterHello(io);
    return io;
  };
}

/** Requests on an established connection carry its session ID. */
function hasSession({ url = '' }: IncomingMessage): boolean {
  return /[?&]sid=/.test(url);
}

/**
 * Socket.IO's `connectTimeout` also cuts off browsers that have said hello and wait for their class to be reopened. They
 * would all connect again, and slow the reopening further.
 */
function extendTimeoutAfterHello(io: Server): void {
  const extended = new WeakSet<object>();
  io.use((socket, next) => {
    const client = socket.client as unknown as { connectTimeout?: NodeJS.Timeout };
    if (client.connectTimeout !== undefined && !extended.has(client)) {
      extended.add(client);
      clearTimeout(client.connectTimeout);
      client.connectTimeout = setTimeout(() => socket.conn.close(), ADMISSION_MAX_MS);
    }
    next();
  });
}

export function socketTransport(listen: Listen, deps: SocketDeps): Transport {
  return (gateway) => {
    const io = serve(listen, gateway, deps);
    return { close: () => io.close() };
  };
}

function serve(listen: Listen, gateway: Gateway, deps: SocketDeps): Server {
  const { config, clock } = deps;
  const handshakes = new HandshakeQueue((request) => addressOf(request, config.TRUSTED_PROXIES));
  const own = config.PUBLIC_URL === undefined ? [] : [new URL(config.PUBLIC_URL).origin];
  const allowed = [...own, ...config.ALLOWED_ORIGINS];
  const io = listen({
    // Cross-origin polling needs this. WebSockets do not.
    cors: { origin: allowed },
    // WebSocket first; polling is for school networks that let nothing else through.
    transports: ['websocket', 'polling'],
    parser: jsonParser,
    serveClient: false,
    allowEIO3: false,
    maxHttpBufferSize: MESSAGE_MAX,
    perMessageDeflate: false,
    httpCompression: false,
    pingInterval: config.PING_INTERVAL_MS,
    pingTimeout: config.PING_TIMEOUT_MS,
    // An unidentified connection holds memory, by default for 45 seconds.
    connectTimeout: 5000,
    allowRequest: (request, decide) => {
      const isOurs = deps.isOwnHost(request) && isOwnPage(request, allowed);
      if (!isOurs || hasSession(request) || gateway.knock(addressOf(request, config.TRUSTED_PROXIES))) {
        return decide(null, isOurs);
      }
      clock.after(HELD_MS, () => decide(null, false));
    },
  });
  limitFragments(io);
  io.engine.on('connection', (line: Line) => {
    handshakes.entered(line, line.request);
    line.on('packetCreate', ({ data }) => deps.gauge.wrote(typeof data === 'string' ? data.length : 0));
  });

  const admissions = new WeakMap<Socket, Admitted>();
  io.use((socket, next) => {
    const { auth, query } = socket.handshake;
    const address = addressOf(socket.request, config.TRUSTED_PROXIES);
    gateway
      .admit(address, query['room'], auth)
      .then((admission) => {
        if (admission.kind === 'refused') {
          const { code, advice } = admission;
          return next(new Error(advice === undefined ? code : `${code}: ${advice}`));
        }
        admissions.set(socket, admission);
        next();
      })
      .catch((error: unknown) => {
        deps.log.error(
          { error: String(error).slice(0, 200) },
          'failed to decide whether to admit a connection',
        );
        next(new Error('crowded'));
      });
  });

  io.on('connection', (socket) => {
    const admission = admissions.get(socket);
    if (admission === undefined) return void socket.disconnect(true);
    handshakes.left(socket.conn);
    const session = gateway.attach(admission, {
      connect: (mayShow) => new SocketConnection(socket, clock, deps.gauge, mayShow),
      // A class must not remember an address that ends with the tunnel.
      pageAddress: tunnelOf(socket.request) === undefined ? pageAddress(socket.request) : null,
      slowAfterMs: config.SLOW_AFTER_MS,
    });
    if (session === null) return;
    socket.onAny((event: unknown, ...args: unknown[]) => session.receive(event, args));
    // Attaching may already have disconnected it.
    if (socket.connected) socket.once('disconnect', () => session.closed());
    else session.closed();
  });
  return io;
}

/** An engine.io connection that has not identified itself yet. */
type Line = WaitingLine & {
  readonly request: IncomingMessage;
  on(event: 'packetCreate', listener: (packet: { readonly data?: unknown }) => void): unknown;
};

/**
 * A message in thousands of unfinished fragments pins megabytes before any login; the limit of the `ws`
 * package is 16,384. Browsers send messages of this size in one piece.
 */
function limitFragments(io: Server): void {
  const { ws } = io.engine as unknown as {
    ws: { options: { maxFragments: number; maxBufferedChunks: number } };
  };
  ws.options.maxFragments = 8;
  ws.options.maxBufferedChunks = 256;
}
