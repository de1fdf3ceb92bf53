import { once } from 'node:events';
import { createServer } from 'node:http';
import { expect, onTestFinished, test } from 'vitest';
import { until } from '../support/app.ts';
import { startHaproxy } from '../support/haproxy.ts';

/** Stands in for a server: it answers with its port, and never answers `/hold`. */
async function startBackend() {
  const backend = { port: 0, status: 200, delayMs: 0, checks: 0, held: 0 };
  const server = createServer((request, response) => {
    if (request.url === '/hold') {
      backend.held++;
      response.once('close', () => backend.held--);
    } else if (request.url === '/readyz') {
      backend.checks++;
      setTimeout(() => response.writeHead(backend.status).end(), backend.delayMs);
    } else response.end(String(backend.port));
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => void server.close().closeAllConnections());
  backend.port = server.address().port;
  return backend;
}

test('the sockets and HTTP requests of a class go to one server, and so do a page and its scripts', async () => {
  const backends = await Promise.all([startBackend(), startBackend(), startBackend()]);
  const url = await startHaproxy(backends.map(({ port }) => port));
  const serversFor = async (paths) =>
    new Set(await Promise.all(paths.map(async (path) => (await fetch(url + path)).text())));

  const used = new Set();
  for (const letter of 'ABCDEFGHJKMN') {
    const servers = await serversFor([
      `/socket.io/?EIO=4&room=K7M2Q${letter}`,
      `/socket.io/?room=K7M-2Q${letter}&transport=polling`,
      `/api/classrooms/K7M2Q${letter}`,
      `/api/classrooms/k7m-2q${letter}/questions?names`,
      `/quorum/api/classrooms/K7M-2Q${letter}/lesson`,
    ]);
    expect(servers.size).toBe(1);
    used.add(...servers);
  }
  expect(used.size).toBeGreaterThan(1);
  expect((await serversFor(['/j/K7M-2QD', '/assets/a.js', '/assets/b.js', '/assets/c.css'])).size).toBe(1);
});

test('a slow server keeps its connections; one that is not ready loses them, and the error page retries', async () => {
  const backend = await startBackend();
  const url = await startHaproxy([backend.port]);
  const held = fetch(`${url}/hold`).catch(() => null);
  await until('the request is held', () => backend.held === 1);

  // Longer than the interval of the checks, which is HAProxy's default timeout for them.
  backend.delayMs = 1100;
  const before = backend.checks;
  await until('three slow checks are over', () => backend.checks >= before + 4, 60_000);
  expect(backend.held).toBe(1);

  Object.assign(backend, { status: 503, delayMs: 0 });
  await held;
  const page = await fetch(`${url}/j/K7M-2QD`);
  expect([page.status, await page.text()]).toEqual([503, expect.stringContaining('http-equiv=refresh')]);
  backend.status = 200;
  await until('the server is back', async () => (await fetch(`${url}/j/K7M-2QD`)).ok);
});
