import { EventEmitter } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { describe, expect, test, vi } from 'vitest';
import { WIRE_VERSION } from '#shared/wire/event.ts';
import { realClock, type Clock } from '#server/base/clock.ts';
import { LAST_WORD_MS } from '#server/sockets/connection.ts';
import { HandshakeQueue } from '#server/sockets/handshake-queue.ts';
import { openClass, startApp, until } from '../support/app.ts';
import {
  BrowserLine,
  connectScreen,
  connectStudent,
  join,
  newRef,
  studentHello,
} from '../support/browser-line.ts';
import { rawLine } from '../support/raw-line.ts';

vi.setConfig({ testTimeout: 60_000 });

const write = { kind: 'write', key: 'colour', value: 'red' } as const;

/** Looks at the time a hundredth as fast, so that a slow machine gives nobody a share back meanwhile. */
const clock: Clock = { ...realClock, now: () => realClock.now() / 100 };

test('screens that come again and again are refused after a while, and the class goes on', async () => {
  const { url } = await startApp({ clock });
  const room = await openClass(url);
  const ana = await join(url, room.code);
  const wall = { wire: WIRE_VERSION, role: 'screen' };
  for (let i = 0; i < 40; i++) (await connectScreen(url, room.code)).close();
  expect(await new BrowserLine(url, room.code, wall).refused()).toBe('crowded');
  expect(await ana.line.request('operate', { ref: newRef(), request: write })).toMatchObject({ ok: true });
  expect((await join(url, room.code)).node).toBeDefined();
  // Another class is another door.
  (await connectScreen(url, (await openClass(url)).code)).close();
});

test("one browser that loops with its token does not use up its neighbours' share", async () => {
  const { url } = await startApp({ clock });
  const room = await openClass(url);
  const [ana, ben] = [await join(url, room.code), await join(url, room.code)];
  for (let i = 0; i < 20; i++) (await connectStudent(url, room.code, ana.token)).close();
  expect(await new BrowserLine(url, room.code, studentHello(ana.token)).refused()).toBe('crowded');
  (await connectStudent(url, room.code, ben.token)).close();
});

describe('a flood over ever new connections gains nothing', () => {
  /** How many of 100 messages the server has answered when the line is cut, or when all are. */
  const pour = async (line: BrowserLine) => {
    let answered = 0;
    for (let i = 0; i < 100; i++) line.socket.emit('nonsense', {}, () => answered++);
    const isCut = () => line.all('gone').length > 0;
    await until('the server has had enough, or has answered', () => isCut() || answered === 100);
    return { answered, isCut: isCut() };
  };

  test('with a seat: its limit outlives them', async () => {
    const { url } = await startApp({ clock });
    const room = await openClass(url);
    const ana = await join(url, room.code);
    expect(await pour(ana.line)).toEqual({ answered: 100, isCut: false });
    const second = await connectStudent(url, room.code, ana.token);
    const { answered, isCut } = await pour(second);
    expect(answered).toBeLessThan(40);
    expect(isCut).toBe(true);
    expect(await new BrowserLine(url, room.code, studentHello(ana.token)).refused()).toBe('crowded');
  });

  test('with ever new seats: whoever comes next has what is left of it', async () => {
    const { url } = await startApp({ clock });
    const room = await openClass(url);
    let taken = 0;
    for (let i = 0; i < 4; i++) {
      const { line } = await join(url, room.code);
      const ask = () => line.request('operate', { ref: newRef(), request: write });
      const answers = await Promise.all(Array.from({ length: 25 }, ask));
      taken += answers.filter(({ ok }) => ok).length;
      expect(await line.request('leave', {})).toEqual({ ok: true });
      line.close();
    }
    expect(taken).toBeGreaterThanOrEqual(25);
    expect(taken).toBeLessThan(50);
  });

  test('without one: a newcomer may say little', async () => {
    const { url } = await startApp({ clock });
    const room = await openClass(url);
    for (let i = 0; i < 5; i++) {
      const { answered, isCut } = await pour(await connectStudent(url, room.code));
      expect(answered).toBeLessThan(60);
      expect(isCut).toBe(true);
    }
    expect((await join(url, room.code)).node).toBeDefined();
  });

  test('nor is the rest of it read', async () => {
    // The line that is cut off stays for as long as the test needs.
    const after: Clock['after'] = (ms, task) =>
      ms === LAST_WORD_MS ? () => undefined : clock.after(ms, task);
    const { url } = await startApp({ clock: { ...clock, after } });
    const room = await openClass(url);
    const ana = await join(url, room.code);
    const line = await rawLine(url, { room: room.code });
    line.send(`40${JSON.stringify(studentHello())}`);
    await line.heard(/^40/);
    for (let i = 0; i < 100; i++) line.send('42["nonsense"]');
    await line.heard(/"flooding"/);
    // Much more than the operating system keeps for somebody who does not read.
    for (let i = 0; i < 1000; i++) line.send(`42["nonsense","${'x'.repeat(16_000)}"]`);
    for (let i = 0; i < 100; i++) await ana.line.raw('nonsense', {});
    expect(line.unread()).toBeGreaterThan(8_000_000);
    line.end();
  });
});

test('silent connections do not keep newcomers out: the oldest of them goes', () => {
  const handshakes = new HandshakeQueue(() => '192.0.2.1');
  const request = {} as IncomingMessage;
  const closed: number[] = [];
  const lines = Array.from({ length: 1600 }, (_, i) =>
    Object.assign(new EventEmitter(), { close: () => closed.push(i) }),
  );
  for (const line of lines) handshakes.entered(line, request);
  expect(handshakes.waiting).toBe(1500);
  expect(closed).toEqual(Array.from({ length: 100 }, (_, i) => i));
  for (const line of lines) line.emit('close');
  expect(handshakes.waiting).toBe(0);
});
