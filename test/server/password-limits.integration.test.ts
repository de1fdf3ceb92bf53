import { describe, expect, test } from 'vitest';
import { SignIn } from '#server/access/sign-in.ts';
import { readConfig } from '#server/config.ts';
import { createApi } from '#server/http/api.ts';
import { newSecret } from '#server/base/secrets.ts';
import { openClass, startApp } from '../support/app.ts';
import { join } from '../support/browser-line.ts';
import { FakeClock } from '../support/clock.ts';

const PASSWORD = 'correct horse battery';

/** The HTTP API without a server, so that a test can choose the client's address and the time. */
function openApi(password = PASSWORD, seatToken = '') {
  const clock = new FakeClock();
  const signIn = new SignIn(password, clock);
  const monitor = { metrics: async () => '' };
  const stored = {
    keys: { isInstructor: () => false },
    roster: { find: (token) => (token === seatToken ? 'p1' : null) },
  };
  const registry = { classrooms: [{ stored }] };
  const api = createApi({ config: readConfig({}), clock, signIn, monitor, registry });
  const statusOf = async (request) => (await api(request)).status;
  return {
    clock,
    signIn,
    form: (password: string, address: string) =>
      statusOf({ method: 'POST', url: '/api/sign-in', address, readJson: async () => ({ password }) }),
    bearer: (password: string, address: string) =>
      statusOf({ method: 'GET', url: '/metrics', address, authorization: `Bearer ${password}` }),
  };
}

const addresses = (count: number): string[] => Array.from({ length: count }, (_, i) => `192.0.2.${i + 1}`);
const statuses = (wrong: number, limited: number): number[] => [
  ...Array(wrong).fill(401),
  ...Array(limited).fill(429),
];

async function mistype(send: (password: string, address: string) => Promise<number>, from: string[]) {
  const results = [];
  for (const address of from) results.push(await send('mistyped', address));
  return results;
}

describe.each(['form', 'bearer'] as const)('wrong passwords (%s)', (source) => {
  test('are limited to 10 a minute from one address, which does not affect others', async () => {
    const send = openApi()[source];
    expect(await mistype(send, Array(150).fill('192.0.2.1'))).toEqual(statuses(10, 140));
    expect(await send(PASSWORD, '192.0.2.1')).toBe(429);
    expect(await send(PASSWORD, '192.0.2.2')).toBe(200);
  });

  test('are limited to 100 a minute from all addresses together', async () => {
    const { clock, [source]: send } = openApi();
    expect(await mistype(send, addresses(150))).toEqual(statuses(100, 50));
    expect(await send(PASSWORD, '198.51.100.1')).toBe(429);

    await clock.pass(6100);
    expect(await mistype(send, addresses(20))).toEqual(statuses(10, 10));

    await clock.pass(60_000);
    expect(await send(PASSWORD, '198.51.100.1')).toBe(200);
  });
});

test('wrong bearer passwords lock out neither the form nor an instructor who has signed in', async () => {
  const { signIn, form, bearer } = openApi();
  expect(await mistype(bearer, addresses(101))).toEqual(statuses(100, 1));
  expect(await form(PASSWORD, '192.0.2.1')).toBe(200);
  expect(await bearer(signIn.issueToken().token, '192.0.2.1')).toBe(200);
});

test.each([16, 32] as const)(
  'secrets of %i bytes, valid or outdated, are not counted as passwords',
  async (bytes) => {
    const { bearer } = openApi();
    for (let i = 0; i < 150; i++) expect(await bearer(newSecret(bytes), '192.0.2.1')).toBe(401);
    expect(await bearer(PASSWORD, '192.0.2.1')).toBe(200);
  },
);

test('a password in the form of a secret is still protected, and valid seat tokens still do not count', async () => {
  const [password, seatToken] = [newSecret(16), newSecret(16)];
  const { bearer } = openApi(password, seatToken);
  for (let i = 0; i < 20; i++) expect(await bearer(seatToken, '192.0.2.1')).toBe(401);
  expect(await bearer(password, '192.0.2.1')).toBe(200);
  expect(await mistype((_, address) => bearer(newSecret(16), address), Array(12).fill('192.0.2.1'))).toEqual(
    statuses(10, 2),
  );
});

test.each([`${PASSWORD} `, ` ${PASSWORD}\r\n`, `${PASSWORD}\u00a0`])(
  'a pasted password is accepted: %j',
  async (pasted) => {
    expect(await openApi().form(pasted, '192.0.2.1')).toBe(200);
  },
);

test('students who ask for the gradebook are refused without using up their address’s guesses', async () => {
  const { url } = await startApp({ env: { FAILED_CODES_PER_MINUTE: '2' } });
  const { code } = await openClass(url);
  for (let i = 0; i < 4; i++) {
    const headers = { authorization: `Bearer ${(await join(url, code)).token}` };
    expect((await fetch(`${url}/api/classrooms/${code}/gradebook`, { headers })).status).toBe(403);
  }
});
