import { describe, expect, test, vi } from 'vitest';
import { PASSWORD, request } from '../support/api.ts';
import { openClass, startApp, temporaryFolder, until } from '../support/app.ts';
import { foundInFolder } from '../support/leftovers.ts';
import { startAppOnRedis } from '../support/redis-app.ts';
import { startRedis } from '../support/redis-server.ts';
import { startServerProcess } from '../support/server-process.ts';

vi.setConfig({ testTimeout: 120_000 });

/** Makes the server take its output for a terminal. */
const ON_TERMINAL = { NODE_OPTIONS: '--import=data:text/javascript,process.stdout.isTTY=true' };

const tokensIn = (output: string) => [...output.matchAll(/\/#operator=(\S+)/g)].map(([, token]) => token);
const redeem = (url: string, token: string, bearer = null) =>
  request(url, 'POST /api/operator', bearer, { token });
const listStatus = async (url: string, bearer: string | null) =>
  (await request(url, 'GET /api/classes', bearer)).status;

describe('the address in the terminal', () => {
  test('works for one browser until it signs out or the server restarts, and is in no log or file', async () => {
    const env = { ...ON_TERMINAL, DATA_DIR: await temporaryFolder() };
    const server = await startServerProcess(env);
    const { url } = server;
    const room = await openClass(url);
    const [token] = tokensIn(server.output());
    expect([await listStatus(url, null), await listStatus(url, token)]).toEqual([403, 403]);
    expect((await redeem(url, token.slice(0, -1))).status).toBe(403);

    const { session } = (await redeem(url, token)).body;
    expect((await request(url, 'GET /api/classes', session)).body.classes).toMatchObject([{ id: room.id }]);
    expect((await redeem(url, token)).status).toBe(403);
    expect((await redeem(url, token, session)).body).toEqual({ session });

    for (const other of [null, token, room.secret]) await request(url, 'DELETE /api/sign-in', other);
    expect(await listStatus(url, session)).toBe(200);
    await request(url, 'DELETE /api/sign-in', session);
    expect([await listStatus(url, session), (await redeem(url, token, session)).status]).toEqual([403, 403]);

    await until('the terminal has a new address', () => tokensIn(server.output()).length === 2);
    const [, nextToken] = tokensIn(server.output());
    const nextSession = (await redeem(url, nextToken)).body.session;
    expect(await listStatus(url, nextSession)).toBe(200);

    await server.kill('SIGTERM');
    const secrets = [token, session, nextToken, nextSession];
    expect(secrets.map((secret) => server.output().split(secret).length - 1)).toEqual([1, 0, 1, 0]);
    expect(await foundInFolder(env.DATA_DIR, secrets)).toEqual([]);
    expect(await listStatus((await startServerProcess(env)).url, nextSession)).toBe(403);
  });

  test('has no token if the output is redirected, or if servers share a Redis', async () => {
    const redirected = { DATA_DIR: await temporaryFolder() };
    const onRedis = { ...ON_TERMINAL, REDIS_URL: (await startRedis()).url };
    for (const env of [redirected, onRedis]) {
      const server = await startServerProcess(env);
      expect(server.output()).toContain(`Open a classroom:  ${server.url}/\n`);
      expect((await redeem(server.url, '')).status).toBe(403);
    }
  });
});

describe('signing out revokes that password token and no other', () => {
  const env = { INSTRUCTOR_PASSWORD: PASSWORD };
  const signIn = async (url: string) =>
    (await request(url, 'POST /api/sign-in', null, { password: PASSWORD })).body.token;

  async function signOutTwoOfThree(url: string): Promise<string[]> {
    const tokens = await Promise.all([signIn(url), signIn(url), signIn(url)]);
    await Promise.all(tokens.slice(0, 2).map((token) => request(url, 'DELETE /api/sign-in', token)));
    return tokens;
  }
  const statusesOf = (url: string, tokens: string[]) =>
    Promise.all(tokens.map((token) => listStatus(url, token)));

  test('also after a restart', async () => {
    const first = await startApp({ env });
    const tokens = await signOutTwoOfThree(first.url);
    expect(await statusesOf(first.url, tokens)).toEqual([401, 401, 200]);
    await first.stop();
    expect(await foundInFolder(first.folder, tokens)).toEqual([]);
    const second = await startApp({ env, folder: first.folder });
    expect(await statusesOf(second.url, tokens)).toEqual([401, 401, 200]);
  });

  test('on every server that shares a Redis', async () => {
    const redis = await startRedis();
    const [one, other] = [
      await startAppOnRedis(redis.url, { env }),
      await startAppOnRedis(redis.url, { env }),
    ];
    expect(await statusesOf(other.url, await signOutTwoOfThree(one.url))).toEqual([401, 401, 200]);
  });
});
