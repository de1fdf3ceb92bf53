import { once } from 'node:events';
import { mkdir, writeFile } from 'node:fs/promises';
import { connect, createServer } from 'node:net';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import tls from 'node:tls';
import { expect, onTestFinished, test } from 'vitest';
import { checkRedis } from '#server/stores/redis-settings.ts';
import { connectRedis } from '#server/stores/redis.ts';
import { openClass, temporaryFolder, until } from '../support/app.ts';
import { BrowserLine, connectStudent, join, newRef, studentHello } from '../support/browser-line.ts';
import { startAppOnRedis } from '../support/redis-app.ts';
import { SAFE, startRedis } from '../support/redis-server.ts';
import { Relay } from '../support/several/relay.ts';

async function connected(url) {
  const redis = await connectRedis(url);
  onTestFinished(() => redis.close());
  return redis;
}

async function listening(server) {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return server.address().port;
}

const write = (line, value) =>
  line.request('operate', { ref: newRef(), request: { kind: 'write', key: 'colour', value } });

async function expectClassRuns(redisUrl) {
  const { url } = await startAppOnRedis(redisUrl);
  const { line } = await join(url, (await openClass(url)).code);
  expect(await write(line, 'red')).toMatchObject({ ok: true });
}

/** A seat that reconnects more than once a second is soon refused as `crowded`. */
const pauseBeforeReconnecting = () => sleep(1000);

/** Reconnects until it has its seat, as a page does. Fails if the class is ever refused. */
async function reconnect(url, code, token) {
  for (;;) {
    const line = new BrowserLine(url, code, studentHello(token));
    const refusals = [];
    line.socket.on('connect_error', ({ message }) => refusals.push(message));
    await until(
      'an answer',
      () => refusals.length + line.all('seat').length + line.all('gone').length > 0,
      60_000,
    );
    expect(refusals).toEqual([]);
    if (line.all('seat').length > 0) return line;
    expect(line.all('gone')).toMatchObject([{ reason: 'draining' }]);
    line.close();
    await pauseBeforeReconnecting();
  }
}

test('after a planned FAILOVER the health checks fail until the address leads to the new primary', async () => {
  const primary = await startRedis([...SAFE, '--repl-diskless-sync-delay', '0']);
  const replica = await startRedis([...SAFE, '--replicaof', '127.0.0.1', String(primary.port)]);
  let target = primary.port;
  // Like a hosted endpoint, it leaves existing connections where they are.
  const endpoint = await Relay.start(() => [target]);
  onTestFinished(() => endpoint.close());
  const { url } = await startAppOnRedis(`redis://127.0.0.1:${endpoint.port}`);
  const room = await openClass(url);
  const ana = await join(url, room.code);
  expect(await write(ana.line, 'before the failover')).toMatchObject({ ok: true });

  const admin = await connected(primary.url);
  await until('the replica is online', async () =>
    String(await admin.send(['INFO'], 10_000)).includes('state=online'),
  );
  await admin.send(['FAILOVER'], 10_000);
  for (const check of ['healthz', 'readyz']) {
    await until(`${check} fails`, async () => {
      const response = await fetch(`${url}/${check}`);
      return (await response.text()).includes('READONLY') && response.status === 503;
    });
  }

  target = replica.port;
  await until('the server is ready', async () => (await fetch(`${url}/readyz`)).ok);
  ana.line.close();
  await until(
    'the class takes a write',
    async () => {
      const line = await reconnect(url, room.code, ana.token);
      const answer = await write(line, 'after the failover').catch(() => ({ ok: false }));
      line.close();
      if (!answer.ok) await pauseBeforeReconnecting();
      return answer.ok;
    },
    60_000,
  );
  expect(await (await fetch(`${url}/api/recordings/${room.id}`)).text()).toMatch(
    /before the failover.*after the failover/s,
  );
  await openClass(url);
});

test('while Redis is down, browsers are told to retry', async () => {
  const redis = await startRedis();
  const { url } = await startAppOnRedis(redis.url);
  const room = await openClass(url);
  await redis.signal('SIGKILL');
  const line = await connectStudent(url, room.code);
  expect(await line.next('gone')).toMatchObject({ reason: 'draining' });
  line.close();
  expect((await fetch(`${url}/api/classrooms/${room.code}`)).status).toBe(503);
  await redis.start();
  await until('the class is back', async () => (await fetch(`${url}/api/classrooms/${room.code}`)).ok);
  await join(url, room.code);
});

test('a Redis that blocks CLIENT can be used', async () => {
  const { url } = await startRedis([...SAFE, '--rename-command', 'CLIENT', '']);
  expect(await checkRedis(url, false)).toEqual([]);
  await expectClassRuns(url);
});

async function userWith(...rules) {
  const { url } = await startRedis();
  await (await connected(url)).send(['ACL', 'SETUSER', 'app', 'on', '>a/b%c', ...rules], 10_000);
  return url.replace('//', '//app:a%2Fb%25c@');
}

test('the documented ACL is enough, with REDIS_UNCHECKED', async () => {
  const url = await userWith('~quorum-call:*', '+@all', '-@dangerous', '-client');
  await expect(checkRedis(url, false)).rejects.toThrow(/INFO is not allowed.*REDIS_UNCHECKED=yes/s);
  expect(await checkRedis(url, true)).toHaveLength(2);
  await expectClassRuns(url);
});

test('with INFO and CONFIG GET added to it, durability is checked', async () => {
  const url = await userWith('~quorum-call:*', '+@all', '-@dangerous', '+info', '+config|get');
  expect(await checkRedis(url, false)).toEqual([]);
});

test.each([
  [/denies Lua scripts/, ['~*', '+@all', '-@scripting']],
  [/or the keys they use/, ['~other:*', '+@all']],
  [/denies ZSCORE, ZREM: grant/, ['~*', '+@all', '-@sortedset']],
])('an ACL that is too narrow is refused at the start: %s', async (message, rules) => {
  await expect(checkRedis(await userWith(...rules), true)).rejects.toThrow(message);
});

test('a Sentinel is recognised', async () => {
  const file = path.join(await temporaryFolder(), 'sentinel.conf');
  await writeFile(file, '');
  const { url } = await startRedis([file, '--sentinel']);
  await expect(checkRedis(url, true)).rejects.toThrow(
    /^REDIS_URL: [^\n]*a Sentinel, which is not supported[^\n]*$/,
  );
});

test('rediss:// sends the host name as SNI', async () => {
  const names = [];
  const SNICallback = (name, done) => {
    names.push(name);
    done(new Error('this test has no certificate'));
  };
  const port = await listening(tls.createServer({ SNICallback }));
  await expect(connectRedis(`rediss://localhost:${port}`, 0)).rejects.toThrow();
  await until('the name arrives', () => names.length > 0);
  expect(names[0]).toBe('localhost');
});

test('a server starts behind NAT, where Redis sees another address', async () => {
  const redis = await startRedis();
  const nat = createServer((inside) => {
    const outside = connect({ host: '127.0.0.1', port: redis.port });
    inside.on('error', () => outside.destroy()).pipe(outside);
    outside.on('error', () => inside.destroy()).setEncoding('latin1');
    outside.on('data', (text) =>
      inside.write(text.replace(' addr=127.0.0.1:', ' addr=127.0.0.2:'), 'latin1'),
    );
  });
  await expectClassRuns(`redis://127.0.0.1:${await listening(nat)}`);
});

test('during a rolling update every server has the scripts of both builds', async () => {
  const redis = await startRedis();
  const startBuild = async (name) => {
    const root = await temporaryFolder();
    await mkdir(path.join(root, 'dist/client/assets'), { recursive: true });
    await writeFile(path.join(root, `dist/client/assets/join-${name}.js`), `// ${name}`);
    return startAppOnRedis(redis.url, { root });
  };
  const [old, updated] = [await startBuild('old'), await startBuild('new')];
  const script = await fetch(`${old.url}/assets/join-new.js`);
  expect([script.headers.get('content-type'), await script.text()]).toEqual([
    'text/javascript; charset=utf-8',
    '// new',
  ]);
  await old.stop();
  const headers = { 'accept-encoding': 'identity' };
  const plain = await fetch(`${updated.url}/assets/join-old.js`, { headers });
  expect([plain.headers.get('content-encoding'), await plain.text()]).toEqual([null, '// old']);
  expect((await fetch(`${updated.url}/assets/join-other.js`)).status).toBe(404);
});
