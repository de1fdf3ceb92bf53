// node scripts/smoke.mjs PACKAGE_FOLDER: checks what may differ between operating systems in an installed Quorum Call:
// paths, file locks, worker threads and WebAssembly. It has no dependencies, so the Windows ZIP's Node.js can run it.

import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, openSync, closeSync, readFileSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

const TIMEOUT_MS = 90_000;

const command = path.resolve(process.argv[2] ?? '.', 'bin/quorum-call.mjs');
const folder = mkdtempSync(path.join(os.tmpdir(), 'quorum call é '));
const outputFile = path.join(folder, 'output.txt');
const readOutput = () => readFileSync(outputFile, 'utf8');
let server = null;

try {
  let url = await startServer('data');
  const [, asset] = /src="(\/assets\/[^"]+)"/.exec(await request(url));
  await request(url + asset);
  const room = JSON.parse(
    await request(`${url}/api/classrooms`, JSON.stringify({ lesson: '05-both-said-yes' })),
  );
  const { token } = await join(url, room.code);
  console.log('ok: pages, a lesson and a student');

  await killServer();
  url = await startServer('data');
  await expectSeat(url, room.code, token);
  console.log('ok: the student keeps their seat after a crash');

  await killServer();
  run(['backup', 'backup', '--data', 'data']);
  run(['restore', 'backup', '--data', 'restored']);
  await expectSeat(await startServer('restored'), room.code, token);
  await killServer();
  console.log('ok: backup and restore');

  run(['export-site', 'site']);
  assert.ok(existsSync(path.join(folder, 'site/solo.html')));
  const program = path.join(import.meta.dirname, '../test/challenges/programs/single-readline.js');
  run(['challenge', 'both', program], 1);
  assert.match(readOutput(), /"inconsistent"/);
  console.log('ok: a static site and a challenge');
} finally {
  await killServer();
  rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
}

/** Runs the command with its output in `outputFile`. */
function launch(spawner, args) {
  const output = openSync(outputFile, 'w');
  const options = { cwd: folder, stdio: ['ignore', output, output], timeout: TIMEOUT_MS };
  const result = spawner(process.execPath, [command, ...args], options);
  closeSync(output);
  return result;
}

function run(args, expectedStatus = 0) {
  assert.equal(launch(spawnSync, args).status, expectedStatus, readOutput());
}

function isServerRunning() {
  return server !== null && server.exitCode === null && server.signalCode === null;
}

async function startServer(data) {
  server = launch(spawn, ['--port', '0', '--host', '127.0.0.1', '--data', data]);
  while (isServerRunning()) {
    const port = /^listening on (\d+)$/m.exec(readOutput())?.[1];
    if (port !== undefined) return `http://127.0.0.1:${port}`;
    await sleep(100);
  }
  throw new Error(`The server did not start: ${readOutput()}`);
}

async function killServer() {
  if (!isServerRunning()) return;
  server.kill('SIGKILL');
  await once(server, 'exit');
}

async function request(url, body) {
  const post = { method: 'POST', headers: { 'content-type': 'application/json' }, body };
  const response = await fetch(url, body === undefined ? {} : post);
  const text = await response.text();
  assert.ok(response.ok, `${url}: ${response.status} ${text}`);
  return text;
}

/** Opens a Socket.IO polling session. Its function sends a packet, and returns the reply that starts with `prefix`. */
async function openSession(url, code) {
  const endpoint = `${url}/socket.io/?EIO=4&transport=polling&room=${code}`;
  const session = `${endpoint}&sid=${JSON.parse((await request(endpoint)).slice(1)).sid}`;
  return async (packet, prefix) => {
    await request(session, packet);
    // Pings go unanswered, so the server ends a session whose reply never comes.
    for (;;) {
      const reply = (await request(session)).split('\x1e').find((one) => one.startsWith(prefix));
      if (reply !== undefined) return JSON.parse(reply.replace(/^\d+/, ''));
    }
  };
}

function hello(token) {
  return `40${JSON.stringify({ wire: 5, role: 'student', token, resume: null })}`;
}

async function join(url, code) {
  const exchange = await openSession(url, code);
  await exchange(hello(null), '40');
  const [reply] = await exchange('421["join",{"ref":"smoke-test-000001","name":"Ana"}]', '431');
  assert.ok(reply.ok, reply.message);
  await exchange('422["confirm",{}]', '432');
  return reply;
}

async function expectSeat(url, code, token) {
  const exchange = await openSession(url, code);
  const [, seat] = await exchange(hello(token), '42["seat"');
  assert.equal(seat.class.name, 'Ana');
}
