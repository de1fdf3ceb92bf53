import type { IncomingMessage, Server as HttpServer } from 'node:http';
import { Server, type ServerOptions, type Socket } from 'socket.io';
import type { Registry } from '../registry/registry.ts';
import type { ConnectionRefusal } from '../../shared/wire/refusals.ts';
import type { Config } from '../config.ts';
import { addressOf, type CodeGuard } from '../guard.ts';
import type { HostCheck } from '../http/hosts.ts';
import { drawBelow } from '../secrets.ts';
import { admit, isOwnPage, pageAddress, type Admission } from './admission.ts';
import { Arrivals, HELD_MS } from './arrivals.ts';
import { SocketConnection } from './connection.ts';
import { Dispatcher, type DispatchParts } from './dispatch.ts';
import { Doorway, type WaitingLine } from './doorway.ts';
import { PersonLimits, SeatLimits } from './limits.ts';
import type { Visitor } from './visitor.ts';

export interface SocketParts extends DispatchParts {
  readonly config: Config;
  readonly registry: Registry;
  readonly guard: CodeGuard;
  readonly isOwnHost: HostCheck;
}

/** Longest message from a browser; the largest sensible command has some 2 kB. */
const MESSAGE_MAX = 16_384;
const CHECK_EVERY_MS = 1000;
/** Browsers that come while the server stops try again within this time, not all at once. */
const RETURN_SPREAD_MS = 1000;

/** The sockets of a server. */
export interface Sockets {
  close(): Promise<void>;
}

type Admitted = Exclude<Admission, { kind: 'refused' }>;

/** Makes the Socket.IO server. */
export type Listen = (options: Partial<ServerOptions>) => Server;

export function listenOn(http: HttpServer): Listen {
  return (options) => new Server(http, options);
}

export function createSockets(listen: Listen, parts: SocketParts): Sockets {
  const { config, clock } = parts;
  const arrivals = new Arrivals();
  const doorway = new Doorway((request) => addressOf(request, config.TRUSTED_PROXIES));
  const own = config.PUBLIC_URL === undefined ? [] : [new URL(config.PUBLIC_URL).origin];
  const allowed = [...own, ...config.ALLOWED_ORIGINS];
  const io = listen({
    // A browser shows a page from elsewhere no answer of polling without it. WebSockets need nothing.
    cors: { origin: allowed },
    // WebSocket first; polling is for school networks that let nothing else through.
    transports: ['websocket', 'polling'],
    serveClient: false,
    allowEIO3: false,
    maxHttpBufferSize: MESSAGE_MAX,
    perMessageDeflate: false,
    httpCompression: false,
    pingInterval: config.PING_INTERVAL_MS,
    pingTimeout: config.PING_TIMEOUT_MS,
    // A connection that never says who it is costs memory: 45 seconds of it by default.
    connectTimeout: 5000,
    allowRequest: (request, decide) => {
      const isOurs = parts.isOwnHost(request.headers.host) && isOwnPage(request, allowed);
      // Requests of a connection that is in already come with its id.
      const isKnown = /[?&]sid=/.test(request.url ?? '');
      if (!isOurs || isKnown || arrivals.knock(addressOf(request, config.TRUSTED_PROXIES), clock.now())) {
        return decide(null, isOurs);
      }
      clock.after(HELD_MS, () => decide(null, false));
    },
  });
  limitFragments(io);
  io.engine.on('connection', (line: Line) => {
    doorway.entered(line, line.request);
    line.on('packetCreate', ({ data }) => parts.gauge.wrote(typeof data === 'string' ? data.length : 0));
  });

  const live = new Map<SocketConnection, Visitor>();
  const seatLimits = new SeatLimits();

  const mayEnter = (admission: Admitted) => {
    if (admission.kind === 'blocked' || admission.kind === 'draining') return true;
    const { kind, classroom } = admission;
    const now = clock.now();
    return kind === 'student' && admission.person !== null
      ? seatLimits.of(classroom, admission.person).comeBack(now)
      : arrivals.enter(classroom, kind, now);
  };

  io.use((socket, next) => {
    const { auth, query } = socket.handshake;
    const address = addressOf(socket.request, config.TRUSTED_PROXIES);
    admit(parts.registry, parts.guard, address, query['room'], auth)
      .then((admission) => {
        const refuse = (code: ConnectionRefusal) => {
          parts.gauge.refusedConnection(code);
          next(new Error(code));
        };
        if (admission.kind === 'refused') return refuse(admission.code);
        if (!mayEnter(admission)) return void clock.after(HELD_MS, () => refuse('crowded'));
        admissions.set(socket, admission);
        next();
      })
      .catch((error: unknown) => {
        parts.log.error({ error: String(error).slice(0, 200) }, 'a connection could not be judged');
        next(new Error('crowded'));
      });
  });
  const admissions = new WeakMap<Socket, Admitted>();

  io.on('connection', (socket) => {
    const admission = admissions.get(socket);
    if (admission === undefined) return socket.disconnect(true);
    doorway.left(socket.conn);
    const isServed = () => admission.kind !== 'draining' && parts.registry.serves(admission.classroom);
    const connection = new SocketConnection(socket, clock, parts.gauge, isServed);
    if (admission.kind === 'draining') return connection.sendAway('draining', drawBelow(RETURN_SPREAD_MS));
    const { classroom } = admission;
    // Its classroom left memory since it said hello: the next attempt brings it back.
    if (!isServed()) return connection.sendAway('draining', 0);
    if (admission.kind === 'blocked') return connection.sendAway('blocked');
    const role = admission.kind;
    const person = admission.kind === 'student' ? admission.person : null;
    const visitor: Visitor = { role, classroom, connection, person };
    const own = new PersonLimits(role === 'student' ? 'newcomer' : role);
    const limits = () => (visitor.person === null ? own : seatLimits.of(classroom, visitor.person));
    const dispatcher = new Dispatcher(visitor, { limits, isServed }, parts);
    socket.onAny((event: unknown, ...args: unknown[]) => dispatcher.receive(event, args));
    live.set(connection, visitor);
    parts.gauge.connected(role);
    socket.once('disconnect', () => {
      live.delete(connection);
      if (connection.flooded) limits().cool(clock.now());
      parts.gauge.disconnected(role);
      classroom.detach(connection, visitor.person);
    });
    if (admission.kind === 'screen') classroom.attachScreen(connection, admission.cluster);
    else if (admission.kind === 'instructor')
      classroom.attachConsole(connection, {
        secret: admission.secret,
        cluster: admission.cluster,
        address: pageAddress(socket.request),
        wantsPoints: socket.handshake.query['lessons'] !== 'slides',
      });
    else if (person !== null) classroom.attachStudent(person, connection, admission.resume);
  });

  const cancelChecks = clock.every(CHECK_EVERY_MS, () => {
    const now = clock.now();
    for (const connection of live.keys()) connection.checkPatience(now);
    parts.guard.sweep();
    arrivals.sweep(now);
  });

  return {
    async close() {
      cancelChecks();
      await io.close();
    },
  };
}

/** An engine.io connection, before anybody has said who they are. */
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
