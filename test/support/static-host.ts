import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import { exportSite } from '#server/cli/support/static-site.ts';

const BELOW = '/courses/distributed%20systems/';
const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
};

export type StaticHost = {
  /** The site's address, ending in a slash. Its host is not localhost, so pages are no secure context. */
  readonly url: string;
  readonly port: number;
  /** Bytes sent, compressed, for each request so far. */
  readonly sent: { readonly path: string; readonly bytes: number }[];
  /** Paths that were asked for and do not exist. */
  readonly missing: string[];
  close(): void;
};

/** Exports the built site and serves it below a subdirectory, as a web host that knows nothing of the product would. */
export async function hostExportedSite(): Promise<StaticHost> {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorum-call-site-'));
  exportSite('dist/client', folder);
  const sent: StaticHost['sent'] = [];
  const missing: string[] = [];
  const packed = new Map<string, Buffer>();
  const server = createServer((request, response) => {
    const { pathname } = new URL(request.url ?? '', 'http://host');
    const file = path.join(folder, pathname.slice(BELOW.length) || 'index.html');
    if (!pathname.startsWith(BELOW) || !existsSync(file) || !statSync(file).isFile()) {
      missing.push(pathname);
      response
        .writeHead(404, { 'content-type': 'text/html' })
        .end(readFileSync(path.join(folder, '404.html')));
      return;
    }
    const body = packed.get(file) ?? gzipSync(readFileSync(file));
    packed.set(file, body);
    sent.push({ path: pathname, bytes: body.length });
    const type = TYPES[path.extname(file)] ?? 'application/octet-stream';
    response.writeHead(200, {
      'content-type': type,
      'content-encoding': 'gzip',
      'cache-control': 'max-age=600',
    });
    response.end(body);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  return {
    url: `http://classroom.test:${port}${BELOW}`,
    port,
    sent,
    missing,
    close() {
      server.closeAllConnections();
      server.close();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}
