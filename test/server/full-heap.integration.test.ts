import { readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { io } from 'socket.io-client';
import { expect, onTestFinished, test } from 'vitest';
import { WIRE_VERSION } from '#shared/wire/event.ts';
import { openClass, startApp, temporaryFolder, until, type OpenedClass } from '../support/app.ts';
import { enlargeClass } from '../support/large-class.ts';
import { startServerProcess } from '../support/server-process.ts';
import { sweepSize } from '../support/sweep.ts';

const CLASSES = 14;
/** The full size is just below the limit of a class. */
const CLASS_BYTES = sweepSize(23_500_000, 6_000_000);
const HEAP_MB = sweepSize(512, 192);

function connect(url: string, { code, secret }: OpenedClass) {
  const auth = { wire: WIRE_VERSION, role: 'instructor', secret };
  const socket = io(url, {
    transports: ['websocket'],
    forceNew: true,
    reconnection: false,
    timeout: 120_000,
    query: { room: code },
    auth,
  });
  onTestFinished(() => void socket.close());
  const outcome = new Promise<string>((resolve) => {
    socket.once('recording', () => resolve('open'));
    socket.once('connect_error', ({ message }) => resolve(message));
    socket.once('disconnect', resolve);
  });
  return { socket, outcome };
}

test(`with a heap of ${HEAP_MB} MB, loading many large classes ends in refusals, not in a crash`, async () => {
  const folder = await temporaryFolder();
  const first = await startApp({ folder });
  const rooms: OpenedClass[] = [];
  while (rooms.length < CLASSES) rooms.push(await openClass(first.url, { system: 'single-copy' }));
  await first.stop();
  for (const { id } of rooms) {
    const file = path.join(folder, `${id}.people.json`);
    await writeFile(file, `${enlargeClass(await readFile(file, 'utf8'), id, CLASS_BYTES)}\n`);
  }
  const env = { DATA_DIR: folder, NODE_OPTIONS: `--max-old-space-size=${HEAP_MB}`, PING_TIMEOUT_MS: '60000' };
  const server = await startServerProcess(env);
  const get = async (route: string, { code, secret }: OpenedClass) =>
    (
      await fetch(`${server.url}/api/classrooms/${code}${route}`, {
        headers: { authorization: `Bearer ${secret}` },
      })
    ).status;

  const consoles = [];
  const outcomes = [];
  for (const room of rooms) {
    consoles.push(connect(server.url, room));
    outcomes.push(await consoles.at(-1).outcome);
  }
  expect(new Set(outcomes)).toEqual(new Set(['open', 'crowded']));
  const atOnce = await Promise.all(rooms.map((room) => get('/marks', room)));
  expect(new Set([...atOnce, 503])).toEqual(new Set([200, 503]));
  expect(consoles.filter(({ socket }) => socket.connected)).toHaveLength(outcomes.lastIndexOf('open') + 1);

  // Classes that nobody uses make room.
  for (const { socket } of consoles) socket.close();
  await until(
    'the last class opens',
    async () => (await connect(server.url, rooms.at(-1)).outcome) === 'open',
    60_000,
  );
  expect(await get('/marks', rooms.at(-2))).toBe(200);
  expect(server.output()).not.toContain('"level":50');
});
