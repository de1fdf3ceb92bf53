import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { ReconnectingSocket } from '#client/src/net/socket.ts';
import type { ConnectionStatus } from '#client/src/net/status.ts';
import { WIRE_VERSION } from '#shared/wire/event.ts';
import { openClass, startApp, temporaryFolder, type TestApp } from '../support/app.ts';
import { FaultyDisk } from '../support/faulty-disk.ts';

let app: TestApp;
let code: string;
let disk: FaultyDisk;
let socket: ReconnectingSocket;

/** A class on a disk that does not let it be read. */
beforeEach(async () => {
  const folder = await temporaryFolder();
  const first = await startApp({ folder });
  code = (await openClass(first.url)).code;
  await first.stop();
  disk = new FaultyDisk();
  disk.unreadable.add('.jsonl');
  app = await startApp({ folder, disk: disk.disk });
});
afterEach(() => {
  socket.close();
  vi.unstubAllGlobals();
});

/** Everything that a page shows which comes to the class, until it is in or stops. `onAsked`: it asks over HTTP why. */
async function knock(onAsked: () => void): Promise<string[]> {
  const { fetch } = globalThis;
  const listening = { addEventListener: vi.fn(), removeEventListener: vi.fn() };
  const asking = async (path: string) => {
    onAsked();
    return fetch(new URL(path, app.url));
  };
  const browser = { ...listening, document: listening, location: new URL(app.url), fetch: asking };
  for (const [name, part] of Object.entries(browser)) vi.stubGlobal(name, part);
  socket = new ReconnectingSocket(code, () => ({ wire: WIRE_VERSION, role: 'screen' }), vi.fn());
  const shown: ConnectionStatus[] = [];
  socket.onStatus((status) => shown.push(status));
  socket.open();
  await vi.waitFor(() => expect(['online', 'refused']).toContain(shown.at(-1)?.kind), { timeout: 20_000 });
  return shown.map(({ kind }) => kind);
}

test('a class that the disk kept closed for a moment is entered, and never called ended', async () => {
  expect(await knock(() => disk.unreadable.clear())).toEqual(['connecting', 'online']);
});

test('a page comes back that nobody tells why it was refused', async () => {
  const shown = await knock(() => {
    disk.unreadable.clear();
    throw new Error('no network');
  });
  expect(shown).toEqual(['connecting', 'online']);
});

test('a class that stays closed is told as such', async () => {
  expect(await knock(vi.fn())).toEqual(['refused']);
});
