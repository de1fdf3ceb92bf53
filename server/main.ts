import path from 'node:path';
import { setFlagsFromString } from 'node:v8';
import { createApp, type App } from './app.ts';
import { banner, signOutNotice, tunnelNotice, type StartupInfo } from './network/startup-banner.ts';
import { realClock } from './base/clock.ts';
import { ConfigError, readConfig } from './config.ts';
import { createLog } from './monitoring/create-log.ts';
import { nodeThreads } from './jobs/node-thread.ts';
import { describeError } from './monitoring/log.ts';
import { openShared } from './owners/open-shared.ts';
import { projectRoot } from './platform/project-root.ts';
import { openFileStore } from './stores/file.ts';
import { makePrivate } from './stores/private-folder.ts';
import { checkRedis } from './stores/redis-settings.ts';
import { describeRedis } from './stores/redis-url.ts';
import { StoreError } from './stores/store.ts';
import { cloudflared } from './tunnel/cloudflared.ts';

/** After this long, the process exits and leaves the rest to the operating system. */
const DRAIN_MAX_MS = 9000;

try {
  await start();
} catch (error) {
  console.error(messageOf(error));
  process.exit(error instanceof ConfigError ? 2 : 1);
}

async function start(): Promise<void> {
  // On a machine with much memory, V8 otherwise lets the heap grow to four times what is in use before it collects.
  setFlagsFromString('--heap-growing-percent=40');
  // After one pass over a hall's nodes, V8 otherwise takes node views for long-lived, and puts all later ones in the
  // old generation.
  setFlagsFromString('--no-allocation-site-pretenuring');
  const config = readConfig(process.env);
  const log = createLog(config.LOG_LEVEL);
  // An error in one classroom stops only that classroom. One that gets here leaves the process in an unknown state, in
  // which it must not write. A supervisor restarts it, and every class resumes from its recording.
  process.on('uncaughtException', (error) => die(log.fatal.bind(log), error));
  process.on('unhandledRejection', (error) => die(log.fatal.bind(log), error));
  const folder = path.resolve(config.DATA_DIR);
  const { REDIS_URL, REDIS_UNCHECKED } = config;
  if (REDIS_URL !== undefined) {
    for (const fault of await checkRedis(REDIS_URL, REDIS_UNCHECKED === 'yes'))
      log.warn({ fault }, 'this Redis may lose acknowledged writes');
  }
  const storage =
    REDIS_URL === undefined
      ? { store: await openFileStore(folder) }
      : await openShared(REDIS_URL, config, realClock, log);
  const warning = REDIS_URL === undefined ? await makePrivate(folder) : null;
  if (warning !== null) log.warn(warning);
  const dev = process.argv.includes('--dev');
  const startThread = nodeThreads();
  const isTerminal = process.stdout.isTTY && process.env['TERM'] !== 'dumb';
  const app = await createApp({
    config,
    clock: realClock,
    log,
    ...storage,
    startThread,
    root: projectRoot(),
    dev,
    tunnel: {
      client: cloudflared(config.CLOUDFLARED),
      onStatus: (status) => console.log(`\n${tunnelNotice(status, isTerminal)}`),
    },
  });
  for (const signal of ['SIGTERM', 'SIGINT'] as const) process.on(signal, () => stop(app));
  process.on('SIGHUP', () => {
    // A closed terminal or a dropped SSH connection must not end a class. Windows kills the process soon after.
    if (process.platform === 'win32') stop(app);
  });
  // Writing to a closed terminal fails, and there is nowhere to report that.
  for (const output of [process.stdout, process.stderr]) output.on('error', () => undefined);
  const port = await app.listen();
  const where = REDIS_URL === undefined ? folder : describeRedis(REDIS_URL);
  const hasPassword = config.INSTRUCTOR_PASSWORD !== undefined;
  // Redirected output is a log, which others may read. With Redis, a request may reach a server that lacks the token.
  const hasOperator = process.stdout.isTTY && REDIS_URL === undefined;
  const withNewToken = (): StartupInfo => ({
    addresses: app.addresses(),
    port,
    where,
    hasPassword,
    operatorToken: hasOperator ? app.operator.issueToken() : null,
    isTerminal,
  });
  console.log(banner(withNewToken()));
  app.operator.onSignOut(() => console.log(`\n${signOutNotice(withNewToken())}`));
  if (process.argv.includes('--share')) app.tunnel?.start();
}

let stopping = false;

/** Flushes everything, tells browsers to reconnect, and exits. A second signal is ignored. */
function stop(app: App): void {
  if (stopping) return;
  stopping = true;
  setTimeout(() => process.exit(0), DRAIN_MAX_MS).unref();
  app.close().then(
    () => process.exit(0),
    (error: unknown) => {
      console.error(messageOf(error));
      process.exit(1);
    },
  );
}

function die(write: (fields: object, message: string) => void, error: unknown): void {
  write(describeError(error), 'uncaught exception; exiting');
  process.exit(1);
}

function messageOf(error: unknown): string {
  if (error instanceof ConfigError || error instanceof StoreError) return error.message;
  const code = (error as { code?: unknown }).code;
  if (code === 'EADDRINUSE')
    return 'PORT: the port is already in use (EADDRINUSE). Choose another port, or set PORT=0 for any free one.';
  if (code === 'EADDRNOTAVAIL' || code === 'ENOTFOUND' || code === 'EAI_AGAIN') {
    const host = process.env['HOST'] ?? '';
    return `HOST: ${host} is not an address of this machine (${code}). Unset HOST to listen on all interfaces.`;
  }
  if (code === 'EACCES' || code === 'EROFS' || code === 'EPERM') {
    return `DATA_DIR or PORT: ${(error as Error).message}`;
  }
  return error instanceof Error ? (error.stack ?? error.message) : String(error);
}
