import { expect, test } from 'vitest';
import type { Look } from '#server/network/machine.ts';
import { openClass, startApp } from '../support/app.ts';
import { FakeClock } from '../support/clock.ts';
import { connectInstructor, connectScreen } from '../support/browser-line.ts';

/** A laptop in one network, as the function tells it. */
const laptop = (address: () => string): Look => {
  const info = {
    family: 'IPv4',
    mac: 'a4:b1:c1:01:02:03',
    internal: false,
    netmask: '',
    cidr: null,
  } as const;
  return () =>
    Promise.resolve({
      cards: { wlan0: [{ address: address(), ...info }] },
      routes: ['wlan0'],
      isContainer: false,
    });
};

test('the address that the instructor chooses comes first on every screen, also after a restart', async () => {
  const env = { PUBLIC_URL: 'https://class.example', HOST: '0.0.0.0' };
  const look = laptop(() => '192.168.1.5');
  const app = await startApp({ env, look });
  const room = await openClass(app.url);
  const teacher = await connectInstructor(app.url, room.code, room.secret);
  const wall = await connectScreen(app.url, room.code);
  const { joinUrls } = await wall.next('names');
  const [first = '', second = ''] = joinUrls;
  expect(first).toContain('class.example');
  const choose = (url: string) => teacher.request('people', { kind: 'address', url });
  expect(await choose('http://elsewhere.example/')).toMatchObject({ ok: false, code: 'refused' });
  expect(await choose(second)).toEqual({ ok: true });
  await wall.next('names', (news) => news.joinUrls[0] === second && news.joinUrls.includes(first));
  await teacher.next('people', (news) => news.joinUrls[0] === second);
  await app.stop();

  const again = await startApp({ env: { ...env, PORT: new URL(app.url).port }, folder: app.folder, look });
  const late = await connectScreen(again.url, room.code);
  expect((await late.next('names')).joinUrls[0]).toBe(second);
});

test('open pages hear that the server is in another network, and where the instructor has opened the console', async () => {
  let address = '192.168.1.5';
  const clock = new FakeClock();
  const app = await startApp({ env: { HOST: '0.0.0.0' }, look: laptop(() => address), clock });
  const { port } = new URL(app.url);
  const room = await openClass(app.url);
  const shown = `/j/${room.code}`;
  const wall = await connectScreen(app.url, room.code);
  expect((await wall.next('names')).joinUrls).toEqual([`http://192.168.1.5:${port}${shown}`]);

  address = '10.0.0.8';
  await clock.pass(10_000);
  await wall.next('names', (news) => news.joinUrls[0] === `http://10.0.0.8:${port}${shown}`);

  // As through the port of a container: the server does not have this address.
  const opened = { extraHeaders: { host: '10.0.0.99:8080', origin: 'http://10.0.0.99:8080' } };
  const first = await connectInstructor(app.url, room.code, room.secret, opened);
  const there = `http://10.0.0.99:8080${shown}`;
  await wall.next('names', (news) => news.joinUrls[0] === there);
  const other = { extraHeaders: { host: '10.0.0.77:8080' } };
  const second = await connectInstructor(app.url, room.code, room.secret, other);
  expect((await second.next('people')).joinUrls[0]).toBe(there);
  first.close();
  second.close();
  await connectInstructor(app.url, room.code, room.secret, other);
  await wall.next('names', (news) => news.joinUrls[0] === `http://10.0.0.77:8080${shown}`);
});
