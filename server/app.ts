import { createServer, type Server } from 'node:http';
import type { Socket } from 'node:net';
import express from 'express';
import type { Operator } from './access/operator.ts';
import { revokedInFolder } from './access/revoked-in-folder.ts';
import type { Registry } from './registry/registry.ts';
import type { Clock } from './base/clock.ts';
import type { Config } from './config.ts';
import { createApi } from './http/api.ts';
import { answerBelow } from './http/below.ts';
import { errorHandler, mountApi, notFound } from './http/express.ts';
import { demandOwnHost, ownHosts } from './http/hosts.ts';
import { builtPages, securityHeaders, sourcePages } from './http/pages.ts';
import type { StartThread } from './jobs/thread.ts';
import type { Log } from './monitoring/log.ts';
import { createMetrics } from './monitoring/metrics.ts';
import { joinAddresses, serverAddresses } from './network/addresses.ts';
import { followNetwork, type Look } from './network/machine.ts';
import { OwnerRouter } from './owners/owner-router.ts';
import type { Sharing } from './owners/owners.ts';
import { HANDLERS, type Handlers } from './sockets/handlers.ts';
import { createService } from './service.ts';
import { listenOn, socketTransport } from './sockets/sockets.ts';
import type { Store } from './stores/store.ts';
import { TickScheduler } from './clusters/tick-scheduler.ts';
import { Tunnel, type TunnelOptions } from './tunnel/tunnel.ts';

/** The server's dependencies on the outside world. */
export interface AppDeps {
  readonly config: Config;
  readonly clock: Clock;
  readonly log: Log;
  readonly store: Store;
  readonly startThread: StartThread;
  /** Set when classes are shared with other processes. */
  readonly sharing?: Sharing | null;
  /** Without it, the server cannot be shared over the internet. */
  readonly tunnel?: TunnelOptions;
  /** The project folder, which contains the built pages. */
  readonly root: string;
  /** Serves pages from source, rebuilding them on change. */
  readonly dev?: boolean;
  /** Lists this machine's networks. Tests replace it. */
  readonly look?: Look;
  /** The event handlers. Tests substitute one that fails. */
  readonly handlers?: Handlers;
}

export interface App {
  readonly http: Server;
  readonly registry: Registry;
  readonly operator: Operator;
  readonly tunnel: Tunnel | null;
  /** Resolves to the port. */
  listen(): Promise<number>;
  /** Where this server can be reached. */
  addresses(): string[];
  metrics(): Promise<string>;
  close(): Promise<void>;
}

/** The operating system must not reject a thousand simultaneous joins, and the default backlog is 511. */
const BACKLOG = 2048;
/** A lecture of 1,000 browsers, each with six connections for its page and one for its class. */
const CONNECTIONS_MAX = 10_000;
/** Time for browsers to receive the final event. */
const GOODBYE_MS = 1000;

/** Wires up a server without starting to listen. */
export async function createApp(deps: AppDeps): Promise<App> {
  const { config, clock, log, store, sharing = null } = deps;
  const metrics = createMetrics();
  const web = express();
  const http = createServer({ maxHeaderSize: 16_384, keepAliveTimeout: 5000 }, web);
  http.headersTimeout = 10_000;
  http.requestTimeout = 15_000;
  http.maxConnections = CONNECTIONS_MAX;
  const ticks = new TickScheduler(clock);
  const lines = new Set<Socket>();
  http.on('connection', (line) => {
    ticks.connectionArrived();
    // Node stops listening for errors at an upgrade request, so a reset during a held handshake would end the process.
    line.on('error', () => undefined);
    lines.add(line);
    line.once('close', () => lines.delete(line));
  });

  let port = config.PORT;
  const network = await followNetwork(clock, deps.look);
  const settings = () => ({
    host: config.HOST,
    port,
    publicUrl: config.PUBLIC_URL,
    surroundings: network.surroundings,
  });
  const tunnel = deps.tunnel === undefined ? null : new Tunnel(http, config, clock, deps.tunnel);
  // The shared address replaces all others, including one that the instructor chose and phones could not reach.
  const studentAddresses = (openedAt: string | null) => {
    const shared = tunnel?.url ?? null;
    return shared === null ? serverAddresses(settings(), openedAt) : [shared];
  };
  const isOwnHost = ownHosts(config);
  const service = createService({
    config,
    clock: ticks,
    log,
    store,
    startThread: deps.startThread,
    sharing,
    revokedTokens: sharing?.revokedTokens ?? (await revokedInFolder(config.DATA_DIR, clock)),
    classroomGauge: metrics.classroom,
    gauge: metrics.gauge,
    handlers: deps.handlers ?? HANDLERS,
    transport: socketTransport(listenOn(http, clock), {
      config,
      clock,
      log,
      gauge: metrics.gauge,
      isOwnHost,
    }),
    joinUrls: (code, openedAt) => joinAddresses(studentAddresses(openedAt), code),
  });
  const { registry, guard, signIn, operator, library, pool } = service;
  metrics.watch(registry);
  // Protects running classes. If there are none, even a slow machine may open one.
  const overload = () =>
    metrics.loopLag() > config.LAG_MAX_MS && registry.classrooms.some(({ act }) => act.connected > 0)
      ? 'the server is at its limit: try again later'
      : null;

  const ownerRouter =
    sharing === null
      ? null
      : new OwnerRouter(http, {
          owners: sharing.owners,
          clock,
          trustedProxies: config.TRUSTED_PROXIES,
          idOf: (code) => registry.idOf(code),
          isOpen: (id) => registry.classroomOf(id) !== undefined,
          open: (code) => registry.find(code),
        });
  if (sharing !== null) metrics.watchOwners(sharing.owners);
  if (ownerRouter !== null)
    metrics.show(
      'passed_on',
      'Requests and connections forwarded to the server that owns the class',
      () => ownerRouter.passing,
    );
  const base = config.PUBLIC_URL === undefined ? '' : new URL(config.PUBLIC_URL).pathname.replace(/\/$/, '');
  if (base !== '') answerBelow(http, base);
  const pages =
    deps.dev === true
      ? await sourcePages(deps.root, http)
      : await builtPages(deps.root, base, sharing?.assets, config.PUBLIC_URL);
  const monitor = {
    health() {
      const { problem } = service;
      const owned = sharing === null ? {} : { server: sharing.name, classes: sharing.owners.size };
      return problem === null ? { ok: true, ...owned } : { ok: false, reason: problem, ...owned };
    },
    readiness() {
      const reason = registry.isDraining ? 'the server is shutting down' : service.storeProblem;
      return { ready: reason === null, server: sharing?.name, reason };
    },
    metrics: () => metrics.text(),
  };
  const owners = sharing?.owners ?? null;
  const api = createApi({
    config,
    clock,
    log,
    registry,
    guard,
    signIn,
    operator,
    library,
    pool,
    owners,
    monitor,
    tunnel,
    overload,
  });
  web.disable('x-powered-by');
  web.use(securityHeaders(deps.dev === true));
  web.use(demandOwnHost(isOwnHost));
  web.use(mountApi(api, config.TRUSTED_PROXIES));
  web.use(pages.router);
  web.use(notFound);
  web.use(errorHandler(log));

  return {
    http,
    registry,
    operator,
    tunnel,
    addresses: () => serverAddresses(settings()),
    metrics: () => metrics.text(),
    async listen() {
      await new Promise<void>((resolve, reject) => {
        http.once('error', reject);
        http.listen({ port: config.PORT, host: config.HOST, backlog: BACKLOG }, resolve);
      });
      const address = http.address();
      if (typeof address === 'object' && address !== null) port = address.port;
      await sharing?.start(port);
      service.start();
      return port;
    },
    async close() {
      network.close();
      await service.drain();
      // A browser that ignores the WebSocket close handshake would delay shutdown by half a minute.
      const cancel = clock.after(GOODBYE_MS, () => lines.forEach((line) => line.destroy()));
      ownerRouter?.close();
      await service.close();
      cancel();
      tunnel?.stop();
      http.closeAllConnections();
      await pages.close();
      await store.close();
      metrics.close();
    },
  };
}
