import { mkdir, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { expect, test } from 'vitest';
import { builtPages } from '#server/http/pages.ts';
import express from 'express';
import { openClass, startApp, temporaryFolder } from '../support/app.ts';
import { connectInstructor } from '../support/browser-line.ts';
import { rawLine } from '../support/raw-line.ts';

const env = { PUBLIC_URL: 'https://class.example/quorum/', ALLOWED_ORIGINS: 'https://lms.example' };
const polling = '/socket.io/?EIO=4&transport=polling';

test('pages at PUBLIC_URL may connect, also when the proxy gives another name as the host', async () => {
  const { url } = await startApp({ env });
  expect((await rawLine(url, { origin: 'https://class.example' })).status).toBe(101);
  expect((await rawLine(url, { origin: 'https://class.example.evil.example' })).status).toBe(400);
  expect((await fetch(url + polling, { headers: { origin: 'https://class.example' } })).status).toBe(200);
});

test('a browser shows pages of other origins what they ask by polling, if they are allowed to', async () => {
  const { url } = await startApp({ env });
  const permission = async (origin: string, method = 'GET') => {
    const response = await fetch(url + polling, { method, headers: { origin } });
    return response.headers.get('access-control-allow-origin');
  };
  expect(await permission('https://lms.example')).toBe('https://lms.example');
  expect(await permission('https://lms.example', 'OPTIONS')).toBe('https://lms.example');
  expect(await permission('https://evil.example')).toBe(null);
});

test('everything answers below the path of PUBLIC_URL as well, whether the proxy takes it away or not', async () => {
  const { url } = await startApp({ env });
  for (const base of ['', '/quorum']) {
    expect((await fetch(`${url}${base}/healthz`)).status).toBe(200);
    expect((await fetch(`${url}${base}/api/systems?a=/quorum/`)).status).toBe(200);
    const room = await openClass(url + base);
    const teacher = await connectInstructor(url, room.code, room.secret, { path: `${base}/socket.io` });
    expect((await teacher.next('people')).joinUrls[0]).toBe(`https://class.example/quorum/j/${room.code}`);
  }
  for (const other of ['/quorums/healthz', '/quorum/quorum/healthz'])
    expect(await (await fetch(url + other)).text()).not.toBe('{"ok":true}');
});

test('pages find their files below the path, and are told of it', async () => {
  const root = await temporaryFolder();
  await mkdir(path.join(root, 'dist/client'), { recursive: true });
  const html = '<head><script src="/assets/a.js"></script><link href="/icon.svg"></head>';
  await writeFile(path.join(root, 'dist/client/index.html'), html);
  const served = async (base?: string) => {
    const server = express()
      .use((await builtPages(root, base)).router)
      .listen(0, '127.0.0.1');
    try {
      await new Promise((resolve) => server.once('listening', resolve));
      const address = server.address();
      const port = typeof address === 'object' ? address?.port : undefined;
      return await (await fetch(`http://127.0.0.1:${port}/console/K7M2QD`)).text();
    } finally {
      server.close();
    }
  };
  expect(await served()).toBe(html);
  const below = await served('/quorum');
  expect(below).toContain('<meta name="server-path" content="/quorum" />');
  expect(below).toContain('src="/quorum/assets/a.js"');
  expect(below).toContain('href="/quorum/icon.svg"');
});
