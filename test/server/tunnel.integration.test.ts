import { createServer as createHttpServer } from 'node:http';
import { existsSync } from 'node:fs';
import http from 'node:http';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { cloudflared } from '#server/tunnel/cloudflared.ts';
import { operatorSessionOf, PASSWORD, request } from '../support/api.ts';
import { openClass, startApp, until } from '../support/app.ts';
import {
  BrowserLine,
  connectInstructor,
  connectScreen,
  connectStudent,
  join,
  studentHello,
} from '../support/browser-line.ts';
import { advanceTo, playCards } from '../support/lesson-line.ts';
import { LOG, SHARED_HOST, SHARED_URL, startEdge, startShareableApp } from '../support/tunnel.ts';

vi.setConfig({ testTimeout: 60_000 });

/** Unlike `fetch`, this can set `Host`. */
function statusOf(url: string, headers: Record<string, string>, method = 'GET'): Promise<number> {
  return new Promise((resolve, reject) => {
    http
      .request(url, { method, headers, agent: false }, (response) => resolve(response.resume().statusCode))
      .on('error', reject)
      .end();
  });
}

async function startShared(options = {}) {
  const server = await startShareableApp(options);
  server.tunnel.start();
  return { ...server, run: await server.connect() };
}

describe('the launcher', () => {
  test('is off until asked, starts once, and shows the address only after a delay and a health check', async () => {
    vi.stubEnv('TUNNEL_NAME', 'another');
    onTestFinished(() => void vi.unstubAllEnvs());
    const { app, url, tunnel, clock, launch, probe, nextRun, log, wait, stop } = await startShareableApp();
    const room = await openClass(url);
    const read = async () =>
      (await request(url, `GET /api/classrooms/${room.code}/tunnel`, room.secret)).body;
    expect(await read()).toEqual({ status: { state: 'off' } });
    const session = operatorSessionOf(app);
    const start = () => request(url, 'POST /api/tunnel', session);
    await Promise.all([start(), start()]);
    const run = await nextRun();
    expect(launch).toHaveBeenCalledOnce();
    expect(run.args.join(' ')).toMatch(
      /^tunnel --config .+ --no-autoupdate --protocol http2 --grace-period 0s --proxy-keepalive-timeout 4s --url http:\/\/127\.0\.0\.1:\d+$/,
    );
    expect(run.config).toBe('{}\n');
    expect(run.variables).not.toContain('TUNNEL_NAME');

    await log(run, LOG.address(), LOG.notFound, LOG.notFound, LOG.notFound, LOG.connected);
    await clock.pass(19_000);
    expect(probe).not.toHaveBeenCalled();
    probe.mockResolvedValueOnce('unreachable');
    await clock.pass(2000);
    expect(tunnel.status.state).toBe('starting');
    await clock.pass(15_000);
    expect((await read()).status).toEqual({ state: 'on', url: SHARED_URL });

    await wait(stop());
    await run.ended();
    expect(existsSync(run.args[2])).toBe(false);
  });

  test.each([
    ['offline', [LOG.offline], /offline.*hotspot/],
    ['silent', [], /offline.*hotspot/],
    ['refused', [LOG.refused], /refused.*few minutes/],
    ['rate-limited', [LOG.status(429)], /refused.*few minutes/],
    ['filtered', [LOG.status(403)], /blocks it.*hotspot/],
    ['given no ID', [LOG.noId], /refused.*few minutes/],
    ['blocked', [LOG.address()], /7844.*hotspot/],
    ['unreachable', [LOG.address(), LOG.connected], /does not answer.*hotspot/],
  ])('%s: says what to do, keeps the class, and retries only when asked', async (_, lines, advice) => {
    const { url, tunnel, clock, launch, probe, nextRun, log, wait, connect } = await startShareableApp();
    const room = await openClass(url);
    probe.mockResolvedValue('unreachable');
    tunnel.start();
    const run = await nextRun();
    await log(run, ...lines);
    await clock.pass(40_000);
    expect(tunnel.status).toEqual({ state: 'failed', message: expect.stringMatching(advice) });
    await run.ended();
    await expect(statusOf(run.target, {})).rejects.toThrow('ECONNREFUSED');
    expect(launch).toHaveBeenCalledOnce();
    expect((await wait(join(url, room.code, 'Ana'))).name).toBe('Ana');

    probe.mockResolvedValue('reachable');
    tunnel.start();
    await connect();
    expect(tunnel.status.state).toBe('on');
  });

  test.each([
    ['missing', `${import.meta.dirname}/missing`, /not found\. Install it/],
    ['a folder', import.meta.dirname, /EACCES.*CLOUDFLARED/],
  ])('says what to do if the program is %s', async (_, program, advice) => {
    const { tunnel } = await startShareableApp({ program });
    tunnel.start();
    await until('it has failed', () => tunnel.status.state === 'failed');
    expect(tunnel.status.message).toMatch(advice);
  });

  test('replaces an expired tunnel, keeps one that recovers, and reports a crash', async () => {
    const { tunnel, run, log, connect } = await startShared();
    await log(run, LOG.notFound, LOG.notFound, LOG.connected, LOG.notFound, LOG.notFound);
    expect(tunnel.status.state).toBe('on');
    await log(run, LOG.notFound);
    expect(tunnel.status).toEqual({ state: 'starting', isRestart: true });
    await run.ended();
    const url = SHARED_URL.replace('long', 'other');
    const second = await connect(url);
    expect(tunnel.status).toEqual({ state: 'on', url });
    second.log('out of memory');
    second.exit();
    await until('it has failed', () => tunnel.status.state === 'failed');
    expect(tunnel.status.message).toMatch(/stopped unexpectedly.*out of memory/);
  });

  test('reports an address that stops answering, and keeps its name for when it answers again', async () => {
    const { url, tunnel, clock, launch, probe, notices, wait } = await startShared();
    const room = await wait(openClass(url));
    const noticesBefore = notices.length;
    probe.mockResolvedValueOnce('unreachable');
    await clock.pass(30_000);
    expect(notices).toHaveLength(noticesBefore);

    // The slowest failure: every check runs into its timeout.
    probe.mockImplementation(
      () => new Promise((resolve) => clock.after(10_000, () => resolve('unreachable'))),
    );
    await clock.pass(50_000);
    const { body } = await wait(request(url, `GET /api/classrooms/${room.code}/tunnel`, room.secret));
    expect(body.status).toEqual({
      state: 'failed',
      message: expect.stringMatching(/stopped answering/),
      url: SHARED_URL,
    });
    const wall = await wait(connectScreen(url, room.code));
    expect((await wait(wall.next('names'))).joinUrls).toEqual([SHARED_URL + room.joinUrl]);
    await clock.pass(30_000);

    probe.mockResolvedValue('reachable');
    await clock.pass(20_000);
    expect(tunnel.status).toEqual({ state: 'on', url: SHARED_URL });
    expect(launch).toHaveBeenCalledOnce();
    expect(notices.slice(noticesBefore)).toEqual([
      expect.stringMatching(/^Sharing is interrupted.*stopped answering/),
      expect.stringContaining(SHARED_URL),
    ]);
  });

  test.each(['expires', 'is started again', 'is stopped'])(
    'gives up a failing address that %s',
    async (how) => {
      const { tunnel, clock, probe, run, log, nextRun } = await startShared();
      probe.mockResolvedValue('unreachable');
      await clock.until('the outage', () => tunnel.status.state === 'failed');
      if (how === 'expires') await log(run, LOG.notFound, LOG.notFound, LOG.notFound);
      else if (how === 'is started again') tunnel.start();
      else tunnel.stop();
      await run.ended();
      if (how !== 'is stopped') await nextRun();
      probe.mockClear();
      await clock.pass(20_000);
      expect(tunnel.status.state).toBe(how === 'is stopped' ? 'off' : 'starting');
      expect(probe).not.toHaveBeenCalled();
    },
  );

  test('stays off when it is stopped at once, or during the health check', async () => {
    const { tunnel, launch, probe, connect } = await startShareableApp();
    tunnel.start();
    tunnel.stop();
    probe.mockImplementation(async () => {
      tunnel.stop();
      return 'reachable';
    });
    tunnel.start();
    await (await connect()).ended();
    expect(launch).toHaveBeenCalledOnce();
    expect(tunnel.status).toEqual({ state: 'off' });
  });

  test.each([
    ['PUBLIC_URL', 'https://class.example'],
    ['TRUSTED_PROXIES', '1'],
    ['REDIS_URL', 'redis://127.0.0.1:1'],
  ])('is unavailable with %s', async (name, value) => {
    const { tunnel } = await startShareableApp({ env: { [name]: value } });
    tunnel.start();
    expect(tunnel.status).toEqual({ state: 'unavailable', message: expect.stringContaining(name) });
  });

  test('the health check passes only while a server answers', async () => {
    const { url, stop } = await startApp();
    const { probe } = cloudflared('unused');
    expect([await probe(url), await probe(`${url}/api`)]).toEqual(['reachable', 'unreachable']);
    await stop();
    expect(await probe(url)).toBe('unreachable');
  });

  test.each([
    [503, '{"ok":false,"reason":"the disk is full"}', 'reachable'],
    [503, '<html>Service unavailable</html>', 'unreachable'],
    [200, '<html>Sign in to this network</html>', 'unreachable'],
    [429, '', 'busy'],
  ])('status %i with %j means %s', async (status, body, expected) => {
    const server = createHttpServer((_, response) => response.writeHead(status).end(body));
    await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve));
    onTestFinished(() => void server.close());
    expect(await cloudflared('unused').probe(`http://127.0.0.1:${server.address().port}`)).toBe(expected);
  });

  test('a busy tunnel has its own message, and starting again keeps its address', async () => {
    const { tunnel, clock, launch, probe } = await startShared();
    probe.mockResolvedValue('busy');
    await clock.until('the overload', () => tunnel.status.state === 'failed');
    tunnel.start();
    const message = expect.stringContaining('overloaded');
    expect(tunnel.status).toEqual({ state: 'failed', message, url: SHARED_URL, isBusy: true });
    probe.mockResolvedValue('unreachable');
    await clock.pass(10_000);
    expect(tunnel.status.message).toContain('stopped answering');
    probe.mockResolvedValue('reachable');
    await clock.pass(10_000);
    expect([tunnel.status, launch.mock.calls.length]).toEqual([{ state: 'on', url: SHARED_URL }, 1]);
  });
});

describe('the second port', () => {
  test('answers only to the shared name, and is public without any forwarding header', async () => {
    const { url, run } = await startShared();
    const host = SHARED_HOST;
    expect(await statusOf(`${run.target}/healthz`, { host })).toBe(200);
    expect(await statusOf(`${run.target}/healthz`, { host: 'localhost' })).toBe(403);
    expect(await new BrowserLine(run.target, 'ZZZZZZ', studentHello()).refused()).toBe('websocket error');
    expect(await statusOf(`${run.target}/metrics`, { host })).toBe(403);
    expect(await statusOf(`${url}/metrics`, { host })).toBe(403);
    expect(await statusOf(`${url}/metrics`, {})).toBe(200);
  });

  test("limits each visitor by the last forwarded address, and leaves the teacher's sign-in alone", async () => {
    const { url, run } = await startShared({ env: { INSTRUCTOR_PASSWORD: PASSWORD } });
    const attempt = (password, hops) =>
      statusOf(`${run.target}/metrics`, {
        host: SHARED_HOST,
        authorization: `Bearer ${password}`,
        'x-forwarded-for': hops,
      });
    for (let i = 0; i < 10; i++) await attempt('mistyped', `10.0.0.${i}, 192.0.2.1`);
    expect(await attempt(PASSWORD, '192.0.2.1')).toBe(429);
    expect(await attempt(PASSWORD, '192.0.2.2')).toBe(200);
    expect((await request(url, 'GET /metrics', PASSWORD)).status).toBe(200);
  });

  test('carries a whole lesson for 30 students through HAProxy, and the class outlives it', async () => {
    const { url, run, tunnel, wait } = await startShared();
    const edge = await startEdge(run.target);
    const { body: room } = await wait(
      request(url, 'POST /api/classrooms', null, { lesson: '05-both-said-yes' }),
    );
    const teacher = await wait(connectInstructor(edge, room.code, room.secret));
    const wall = await wait(connectScreen(edge, room.code));
    expect((await wait(wall.next('names'))).joinUrls).toEqual([SHARED_URL + room.joinUrl]);
    const students = await wait(
      Promise.all(Array.from({ length: 30 }, (_, i) => join(edge, room.code, `Student ${i}`))),
    );
    const [first] = students;
    first.line.close();
    const polling = await wait(
      connectStudent(edge, room.code, first.token, null, { transports: ['polling'] }),
    );
    const phones = [polling, ...students.slice(1).map(({ line }) => line)];
    phones.forEach(playCards);
    await wait(advanceTo(teacher, 'predict'));
    await wait(polling.next('question', ({ question }) => question !== null));
    await wait(Promise.all(phones.map((line) => line.request('answer', { question: 1, choice: 3 }))));
    await wait(advanceTo(teacher, 'result'));
    for (const line of phones) {
      const graded = await wait(line.next('question', ({ question }) => question?.is === 'graded'));
      expect(graded.question).toMatchObject({ mine: 3, right: [0, 0, 0, 1] });
    }

    tunnel.stop();
    await until('visitors are disconnected', () => phones.every(({ socket }) => !socket.connected));
    const localWall = await wait(connectScreen(url, room.code));
    expect((await wait(localWall.next('names'))).joinUrls).toEqual([url + room.joinUrl]);
  });
});
