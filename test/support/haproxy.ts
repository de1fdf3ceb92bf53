import { readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { find, HAPROXY } from '#scripts/test-tools.ts';
import { temporaryFolder } from './app.ts';
import { runProxy } from './proxy-process.ts';
import { freePort } from './redis-process.ts';

/** A real HAProxy with the shipped configuration, in which loopback ports replace Docker's DNS. It ends with its test. */
export async function startHaproxy(serverPorts: readonly number[]): Promise<string> {
  const servers = serverPorts.map((one) => `  server s${one} 127.0.0.1:${one}\n`).join('');
  const shipped = await readFile(path.join(import.meta.dirname, '../../haproxy.cfg'), 'utf8');
  return runHaproxy((port) => {
    const config = shipped
      .replace(/^resolvers docker\n(?: .*\n)+/m, '')
      .replace('bind :3000', `bind 127.0.0.1:${port}`)
      .replace(/^ {2}server-template .*\n/m, servers);
    if (/docker|:3000/.test(config))
      throw new Error('haproxy.cfg has addresses that this helper does not replace');
    return config;
  });
}

/** Runs HAProxy until the test ends, and resolves to its URL. `configure` is given a free port. */
export async function runHaproxy(configure: (port: number) => string): Promise<string> {
  const port = await freePort();
  const file = path.join(await temporaryFolder(), 'haproxy.cfg');
  await writeFile(file, configure(port));

  const program = process.env['HAPROXY'] ?? find(HAPROXY, process) ?? 'haproxy';
  return runProxy(program, ['-db', '-n', '200', '-f', file], port);
}
