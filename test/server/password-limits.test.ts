import { describe, expect, test } from 'vitest';
import { SignIn } from '../../server/access/sign-in.ts';
import { readConfig } from '../../server/config.ts';
import { createApi } from '../../server/http/api.ts';
import { FakeClock } from '../support/clock.ts';

const PASSWORD = 'correct horse battery';

/** The HTTP API without a server, so that a test can choose the client's address and the time. */
function openApi() {
  const clock = new FakeClock();
  const signIn = new SignIn(PASSWORD, clock);
  const monitor = { metrics: async () => '' };
  const api = createApi({ config: readConfig({}), clock, signIn, monitor });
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
