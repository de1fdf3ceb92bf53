import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { createServer, type Socket } from 'node:net';
import path from 'node:path';
import { onTestFinished, vi } from 'vitest';
import { SteppedClock } from '#scripts/support/storyboard/stepped-clock.ts';
import { tunnelNotice } from '#server/network/startup-banner.ts';
import { cloudflared } from '#server/tunnel/cloudflared.ts';
import { startApp, temporaryFolder, until, type TestAppOptions } from './app.ts';
import { runHaproxy } from './haproxy.ts';

/** Only ever text: no test looks this name up. */
export const SHARED_HOST = 'stand-in-for-a-tunnel-with-long-words.trycloudflare.com';
export const SHARED_URL = `https://${SHARED_HOST}`;

export const LOG = {
  address: (url = SHARED_URL) => `INF |  ${url}   |`,
  connected: 'INF Registered tunnel connection connIndex=0 protocol=http2',
  notFound: 'ERR Register tunnel error from server side error="Unauthorized: Tunnel not found"',
  offline: 'failed to request quick Tunnel: Post "https://api.trycloudflare.com/tunnel": no such host',
  refused: 'failed to unmarshal quick Tunnel: invalid character',
  status: (status: number) => `quick tunnel provisioning failed with status ${status}`,
  noId: 'failed to parse quick Tunnel ID: invalid UUID length: 0',
};

/** Reports how it was started, logs what the test sends it in small chunks, and exits when the test hangs up. */
const standInSource = (port: number) => `#!/usr/bin/env node
const args = process.argv.slice(2);
const config = require('node:fs').readFileSync(args[args.indexOf('--config') + 1], 'utf8');
const control = require('node:net').connect(${port}, '127.0.0.1');
control.write(JSON.stringify({ args, config, variables: Object.keys(process.env) }));
(async () => {
  for await (const bytes of control) {
    for (let at = 0; at < bytes.length; at += 17) {
      process.stderr.write(bytes.subarray(at, at + 17));
      await new Promise((resolve) => setTimeout(resolve, 1));
    }
  }
  process.exit(1);
})();
`;

/** A program that takes the place of cloudflared, and opens no tunnel. */
export async function createStandIn() {
  const sockets: Socket[] = [];
  const server = createServer((socket) => sockets.push(socket.on('error', () => undefined)));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => {
    server.close();
    for (const socket of sockets) socket.destroy();
  });
  const program = path.join(await temporaryFolder(), 'stand in.cjs');
  await writeFile(program, standInSource(server.address().port), { mode: 0o755 });
  let taken = 0;
  async function nextRun() {
    await until('the stand-in has started', () => sockets.length > taken);
    const socket = sockets[taken++];
    const started = JSON.parse(String(await once(socket, 'data')));
    return {
      ...started,
      target: started.args.at(-1),
      log: (...lines: string[]) =>
        socket.write(lines.map((line) => `2026-09-01T08:00:00Z ${line}\n`).join('')),
      exit: () => socket.end(),
      ended: () => until('the stand-in has ended', () => socket.destroyed),
    };
  }
  return { program, nextRun };
}

/** A server on a stepped clock, with the real launcher, the stand-in, and a health check that sends nothing. */
export async function startShareableApp(options: TestAppOptions & { readonly program?: string } = {}) {
  const standIn = await createStandIn();
  const clock = new SteppedClock();
  const events: unknown[] = [];
  const notices: string[] = [];
  const probe = vi.fn(() => Promise.resolve('reachable'));
  const launch = vi.fn((port, signal, onEvent) =>
    cloudflared(options.program ?? standIn.program).launch(port, signal, (event) => {
      if (!signal.aborted) events.push(event);
      onEvent(event);
    }),
  );
  const server = await startApp({
    ...options,
    clock,
    tunnel: {
      client: { launch, probe },
      onStatus: (status) => notices.push(tunnelNotice(status, false)),
    },
  });
  const wait = <T>(work: Promise<T>) => clock.during('the server', work);
  onTestFinished(() => wait(server.stop()));
  const { tunnel } = server.app;

  /** Resolves once the server has read the lines. */
  async function log(run, ...lines: string[]): Promise<void> {
    const expected = events.length + lines.length;
    run.log(...lines);
    await until('the log has been read', () => events.length >= expected);
  }
  /** Lets a tunnel that is starting succeed. */
  async function connect(url = SHARED_URL) {
    const run = await standIn.nextRun();
    await log(run, LOG.address(url), LOG.connected);
    await clock.until('the tunnel', () => tunnel.status.state !== 'starting');
    return run;
  }
  return { ...server, ...standIn, tunnel, clock, wait, launch, probe, notices, log, connect };
}

/** HAProxy in Cloudflare's place. Clients reach it at a loopback address, so it fills in the public name for them. */
export function startEdge(target: string): Promise<string> {
  return runHaproxy(
    (port) => `listen edge
  mode http
  bind 127.0.0.1:${port}
  timeout connect 10s
  timeout client 5m
  timeout server 5m
  retries 0
  option forwardfor
  option http-server-close
  http-request set-header Host ${SHARED_HOST}
  http-request replace-header Origin ^http://127.0.0.1:${port} ${SHARED_URL}
  server tunnel ${new URL(target).host}
`,
  );
}
