import { mkdtemp, rm } from 'node:fs/promises';
import type { Server as HttpServer } from 'node:http';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { Operator } from '#server/access/operator.ts';
import { createApp } from '#server/app.ts';
import { readConfig } from '#server/config.ts';
import { createLog } from '#server/monitoring/create-log.ts';
import { startInlineThread } from '#server/jobs/inline-thread.ts';
import type { Registry } from '#server/registry/registry.ts';
import { openFileStore } from '#server/stores/file.ts';
import { SteppedClock } from './stepped-clock.ts';

export type Server = {
  readonly origin: string;
  readonly http: HttpServer;
  readonly dataDir: string;
  readonly clock: SteppedClock;
  readonly registry: Registry;
  readonly operator: Operator;
  /** Stops this server, and starts another on its port and folder, at a date that is `laterMs` later. */
  restart(laterMs: number): Promise<Server>;
  stop(): Promise<void>;
};

/** The product's server on the loopback interface, with a temporary data folder. `root` has the built pages. */
export async function startServer(
  root: string,
  clock = new SteppedClock(),
  env: Readonly<Record<string, string>> = {},
): Promise<Server> {
  const folder = env['DATA_DIR'] ?? (await mkdtemp(path.join(tmpdir(), 'quorum-call-storyboard-')));
  const config = readConfig({
    HOST: '127.0.0.1',
    PORT: '0',
    DATA_DIR: folder,
    CREATE_PER_HOUR: '10000',
    // A machine that is busy with other work must not lose its class.
    LAG_MAX_MS: '600000',
    PING_TIMEOUT_MS: '60000',
    // Inline jobs stall every connection, and a stepped clock does not refill the pings' rate limit.
    SLOW_AFTER_MS: '0',
    ...env,
  });
  const app = await createApp({
    config,
    clock,
    log: createLog('error'),
    store: await openFileStore(folder),
    // The clock is stepped, so a job on a real thread would seem to take minutes.
    startThread: startInlineThread,
    root,
  });
  const port = await app.listen();
  return {
    origin: `http://127.0.0.1:${port}`,
    http: app.http,
    dataDir: folder,
    clock,
    registry: app.registry,
    operator: app.operator,
    async restart(laterMs) {
      await clock.during('the server to stop', app.close());
      clock.skip(laterMs);
      return startServer(root, clock, { ...env, DATA_DIR: folder, PORT: String(port) });
    },
    async stop() {
      await clock.during('the server to stop', app.close());
      await rm(folder, { recursive: true, force: true });
    },
  };
}
