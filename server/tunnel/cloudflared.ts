import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { createInterface } from 'node:readline';
import * as v from 'valibot';
import { isTunnelUrl } from '#shared/wire/tunnel.ts';
import { FAILURES } from './failures.ts';

export type TunnelEvent =
  | { readonly kind: 'address'; readonly url: string }
  | { readonly kind: 'connected' }
  /** Cloudflare does not know the tunnel: not yet, or no longer. */
  | { readonly kind: 'not-found' }
  | { readonly kind: 'failed'; readonly message: string };

/** `busy`: Cloudflare turns requests away, because the tunnel carries too many at once. */
export type Reachability = 'reachable' | 'busy' | 'unreachable';

/** Everything about a tunnel that leaves this computer. */
export interface TunnelClient {
  /** Forwards a new public address to a loopback port, until `signal` is aborted. */
  launch(port: number, signal: AbortSignal, onEvent: (event: TunnelEvent) => void): void;
  probe(url: string): Promise<Reachability>;
}

const OPTIONS = [
  '--no-autoupdate',
  // Quick tunnels otherwise use UDP, with no fallback.
  ...['--protocol', 'http2'],
  ...['--grace-period', '0s'],
  // Shorter than the server's keep-alive, or a request could be sent on a connection that is closing.
  ...['--proxy-keepalive-timeout', '4s'],
];
const Health = v.object({ ok: v.boolean() });
const HEALTH_TIMEOUT_MS = 10_000;
const QUOTED_CHARACTERS_MAX = 200;

/** Opens quick tunnels with the user's own cloudflared. `program`: its path, or its name on the PATH. */
export function cloudflared(program: string): TunnelClient {
  return {
    launch(port, signal, onEvent) {
      const folder = mkdtempSync(path.join(os.tmpdir(), 'quorum-call-tunnel-'));
      // Ingress rules in the user's own configuration would override --url.
      const config = path.join(folder, 'config.yml');
      writeFileSync(config, '{}\n');
      const args = ['tunnel', '--config', config, ...OPTIONS, '--url', `http://127.0.0.1:${port}`];
      const child = spawn(program, args, {
        env: childEnvironment(),
        stdio: ['ignore', 'ignore', 'pipe'],
        // Like the server, it must survive a closed terminal.
        detached: process.platform !== 'win32',
        windowsHide: true,
      });
      const stop = () => {
        process.off('exit', stop);
        if (child.pid !== undefined) child.kill();
        removeQuietly(folder);
      };
      process.once('exit', stop);
      signal.addEventListener('abort', stop);

      let diagnosis: string | null = null;
      let lastLine = '';
      child.on('error', ({ code = '' }: NodeJS.ErrnoException) => {
        diagnosis = code === 'ENOENT' ? FAILURES.missing : FAILURES.cannotStart(code);
      });
      child.once('close', () => onEvent({ kind: 'failed', message: diagnosis ?? FAILURES.exited(lastLine) }));
      createInterface({ input: child.stderr }).on('line', (line) => {
        if (line.trim() !== '') lastLine = line.trim().slice(0, QUOTED_CHARACTERS_MAX);
        const event = parseLogLine(line);
        if (event !== null) onEvent(event);
      });
    },
    probe: (url) => probe(url).catch(() => 'unreachable'),
  };
}

async function probe(url: string): Promise<Reachability> {
  const response = await fetch(`${url}/healthz`, {
    // A captive portal redirects to a page of its own.
    redirect: 'error',
    signal: AbortSignal.timeout(HEALTH_TIMEOUT_MS),
  });
  const body = await response.text();
  if (response.status === 429) return 'busy';
  // The server's own 503 is about its storage. Cloudflare's and a portal's pages are not JSON.
  return v.is(Health, JSON.parse(body)) ? 'reachable' : 'unreachable';
}

/** The messages are those of cloudflared 2026.8.2, and the refusals of later versions. */
function parseLogLine(line: string): TunnelEvent | null {
  // The address is printed in a box. Error messages name Cloudflare's API, which has the same domain.
  const boxed = line.split('|')[1]?.trim() ?? '';
  if (isTunnelUrl(boxed) && URL.canParse(boxed)) return { kind: 'address', url: new URL(boxed).origin };
  if (line.includes('Registered tunnel connection')) return { kind: 'connected' };
  if (line.includes('Unauthorized: Tunnel not found')) return { kind: 'not-found' };
  const status = /quick tunnel provisioning failed with status (\d+)/i.exec(line)?.[1];
  // 403 comes from a network's filter, not from Cloudflare.
  if (status !== undefined)
    return { kind: 'failed', message: status === '403' ? FAILURES.offline : FAILURES.refused };
  if (/failed to (?:request|read) quick.tunnel/i.test(line))
    return { kind: 'failed', message: FAILURES.offline };
  if (/failed to (?:unmarshal|parse) quick.tunnel/i.test(line))
    return { kind: 'failed', message: FAILURES.refused };
  return null;
}

/** cloudflared reads options from TUNNEL_ variables, which are meant for the user's other tunnels. */
function childEnvironment(): NodeJS.ProcessEnv {
  return Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !/^(?:TUNNEL_|INSTRUCTOR_PASSWORD$)/i.test(name)),
  );
}

function removeQuietly(folder: string): void {
  try {
    rmSync(folder, { recursive: true, force: true });
  } catch {
    // Windows may still have the file open. It holds nothing, and must not stop a class.
  }
}
