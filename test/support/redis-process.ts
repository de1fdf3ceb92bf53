import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';

/** A real redis-server on loopback, with a port of its own. Whoever starts it ends it. */
export type RedisServer = {
  readonly url: string;
  readonly port: number;
  readonly folder: string;
  /** Everything it has written since it was last started. */
  output(): string;
  /** Ends it as a crash does, or lets it stand still and go on. Resolves when a killed one is gone. */
  signal(name: 'SIGKILL' | 'SIGTERM' | 'SIGSTOP' | 'SIGCONT'): Promise<void>;
  /** Starts it again at the same port, with what its folder has. `args` stand in the place of those it had. */
  start(args?: readonly string[]): Promise<void>;
};

/** Settings under which every promise holds. */
export const SAFE = [
  ...['--appendonly', 'yes', '--appendfsync', 'always'],
  ...['--maxmemory-policy', 'noeviction', '--save', ''],
];

export async function startRedisIn(folder: string, args: readonly string[] = SAFE): Promise<RedisServer> {
  let latest = args;
  let child: ChildProcess | null = null;
  let text = '';
  const run = async (port: number): Promise<boolean> => {
    text = '';
    const own = ['--port', String(port), '--bind', '127.0.0.1', '--dir', folder];
    child = spawn(process.env['REDIS_SERVER'] ?? 'redis-server', [...latest, ...own], { cwd: folder });
    const started = child;
    started.stdout?.on('data', (bytes: Buffer) => (text += bytes.toString()));
    started.stderr?.on('data', (bytes: Buffer) => (text += bytes.toString()));
    return new Promise((resolve, reject) => {
      started.on('error', (error) => {
        reject(new Error(`Cannot start redis-server: install it, or set REDIS_SERVER. ${error.message}`));
      });
      started.on('exit', () => resolve(false));
      started.stdout?.on('data', () => {
        if (/Ready to accept connections|Sentinel ID is/.test(text)) resolve(true);
      });
    });
  };
  let port = await freePort();
  // Somebody else may have taken it meanwhile.
  for (let tries = 1; !(await run(port)); tries++) {
    if (!text.includes('Address already in use') || tries === 5) throw new Error(`redis-server: ${text}`);
    port = await freePort();
  }
  return {
    url: `redis://127.0.0.1:${port}`,
    port,
    folder,
    output: () => text,
    async signal(name) {
      if (child === null || child.exitCode !== null || child.signalCode !== null) return;
      const gone = name === 'SIGKILL' || name === 'SIGTERM' ? once(child, 'exit') : null;
      child.kill(name);
      await gone;
    },
    async start(next = latest) {
      latest = next;
      if (!(await run(port))) throw new Error(`redis-server: ${text}`);
    },
  };
}

export async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const address = server.address();
  server.close();
  await once(server, 'close');
  return typeof address === 'object' && address !== null ? address.port : 0;
}
