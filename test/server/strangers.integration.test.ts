import { once } from 'node:events';
import { copyFileSync, renameSync } from 'node:fs';
import http from 'node:http';
import path from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { realClock } from '#server/base/clock.ts';
import { ROUTES } from '#server/http/routes/index.ts';
import { WIRE_VERSION } from '#shared/wire/event.ts';
import { operatorSessionOf, request } from '../support/api.ts';
import { openClass, startApp, until } from '../support/app.ts';
import {
  BrowserLine,
  connectInstructor,
  connectStudent,
  join,
  newRef,
  studentHello,
} from '../support/browser-line.ts';
import { runHaproxy } from '../support/haproxy.ts';
import { runNginx } from '../support/nginx.ts';

vi.setConfig({ testTimeout: 60_000 });

const MARKER = 'zq7mark';
const CLASS_ID = /\d{4}-\d\d-\d\d-[a-z2-9]{8}(?:-\d+-\d+)?/g;
const UNKNOWN_CODE = 'ZZZZZ2';

/** Teaches a class in which everything that people type carries the marker. */
async function teachMarkedClass(url) {
  const room = await openClass(url, { system: 'last-write-wins', nodes: 3 });
  await request(url, `PATCH /api/classes/${room.id}`, room.secret, { name: `${MARKER}-class` });
  const teacher = await connectInstructor(url, room.code, room.secret);
  const student = await connectStudent(url, room.code);
  const choices = [{ text: `${MARKER}-yes` }, { text: `${MARKER}-no` }];
  const write = { kind: 'write', key: `${MARKER}-key`, value: `${MARKER}-value` };
  for (const [line, event, payload] of [
    [student, 'join', { ref: newRef(), name: `${MARKER}-name`, studentId: `${MARKER}-id` }],
    [student, 'confirm', {}],
    [student, 'operate', { ref: newRef(), request: write }],
    [
      teacher,
      'cue',
      { ref: newRef(), cue: { kind: 'ask', key: 0, question: { text: `${MARKER}-question`, choices } } },
    ],
    [student, 'answer', { question: 1, choice: 0 }],
    [teacher, 'cue', { ref: newRef(), cue: { kind: 'close' } }],
    [teacher, 'cue', { ref: newRef(), cue: { kind: 'grade' } }],
  ])
    expect(await line.request(event, payload), event).toMatchObject({ ok: true });
  // The code and the ID open the rest, so they must not arrive either.
  const secrets = [MARKER, room.id, room.code, room.code.replace('-', ''), room.secret];
  return { ...room, student, secrets };
}

/** Returns a function that sends one request, and gives its whole reply as text. */
function clientAt(port, headers = {}) {
  return async (method, target, bearer = null, json = undefined) => {
    const sent = http.request({
      host: '127.0.0.1',
      port,
      method,
      path: target,
      headers: {
        ...headers,
        ...(bearer === null ? {} : { authorization: `Bearer ${bearer}` }),
        ...(json === undefined ? {} : { 'content-type': 'application/json' }),
      },
    });
    const [reply] = await once(sent.end(JSON.stringify(json)), 'response');
    const body = Buffer.concat(await reply.toArray()).toString();
    return { status: reply.statusCode, body, text: `${reply.rawHeaders.join('\n')}\n${body}` };
  };
}

/** Calls every route of the router with every ID that any reply has named. Returns all replies. */
async function crawl(send, { code = UNKNOWN_CODE, bearer = null } = {}) {
  const replies = [];
  // A set also iterates over what is added meanwhile.
  const ids = new Set(['sample']);
  // Deleting comes last, so that it hides nothing.
  const routes = ROUTES.toSorted((a, b) => Number(a.method === 'DELETE') - Number(b.method === 'DELETE'));
  for (const id of ids) {
    for (const { method, path: pattern } of routes) {
      const target = `${pattern.replace(':id', id).replace(':code', code)}?names&whole`;
      const { text } = await send(
        method,
        target,
        bearer,
        ['POST', 'PATCH'].includes(method) ? {} : undefined,
      );
      replies.push(`${method} ${target}\n${text}`);
      for (const [found] of text.matchAll(CLASS_ID)) ids.add(found);
    }
  }
  return replies;
}

const leaksIn = (replies, { secrets }) =>
  replies.filter((reply) => secrets.some((secret) => reply.includes(secret)));

const portOf = (url) => Number(new URL(url).port);

/** Makes the server see every later connection as coming from another address. All traffic stays on loopback. */
function connectFrom(app, address) {
  app.http.prependListener('connection', (socket) =>
    Object.defineProperty(socket, 'remoteAddress', { value: address }),
  );
  app.http.closeIdleConnections();
}

async function viaNginx({ url }) {
  // This is the default since nginx 1.29.7. Debian's nginx is older.
  return clientAt(portOf(await runNginx(`proxy_pass ${url}; proxy_http_version 1.1;`)));
}

async function viaHaproxy({ url }, mode) {
  const proxy = await runHaproxy(
    (port) => `listen bare
  mode ${mode}
  bind 127.0.0.1:${port}
  server app ${new URL(url).host}
`,
  );
  return clientAt(portOf(proxy));
}

const onWiFi = ({ app, url }) => {
  connectFrom(app, '192.0.2.7');
  return clientAt(portOf(url), { host: `192.0.2.1:${portOf(url)}` });
};

describe('a stranger without a code or key learns nothing about a class', () => {
  test('whereas the same calls by the operator find what was typed', async () => {
    const { app, url } = await startApp();
    await teachMarkedClass(url);
    const replies = (await crawl(clientAt(portOf(url)), { bearer: operatorSessionOf(app) })).join('\n');
    expect(
      ['class', 'question', 'yes', 'key', 'value'].filter((typed) => !replies.includes(`${MARKER}-${typed}`)),
    ).toEqual([]);
  });

  test.each([
    ['on the same Wi-Fi', onWiFi],
    ['on the server’s own computer', ({ url }) => clientAt(portOf(url))],
    ['behind a bare nginx', viaNginx],
    ['behind a bare HAProxy', (server) => viaHaproxy(server, 'http')],
    ['behind a forwarder of TCP connections, as ssh -R is', (server) => viaHaproxy(server, 'tcp')],
  ])('%s', async (_, arrive) => {
    const server = await startApp();
    const room = await teachMarkedClass(server.url);
    const send = await arrive(server);
    expect((await send('GET', '/api/systems')).status).toBe(200);
    expect(leaksIn(await crawl(send), room)).toEqual([]);
  });

  test('with the key of a class of their own', async () => {
    const server = await startApp();
    const room = await teachMarkedClass(server.url);
    const send = onWiFi(server);
    const own = JSON.parse((await send('POST', '/api/classrooms', null, { system: 'etcd', nodes: 3 })).body);
    const line = await connectInstructor(server.url, own.code, own.secret);
    const replies = await crawl(send, { code: own.code, bearer: own.secret });
    expect(replies.join()).toContain(own.id);
    expect(leaksIn([...replies, JSON.stringify(line.heard)], room)).toEqual([]);
  });

  test('while the health check reports that the class’s file cannot be written', async () => {
    const server = await startApp();
    const room = await teachMarkedClass(server.url);
    const file = path.join(server.folder, `${room.id}.jsonl`);
    copyFileSync(file, `${file}.copy`);
    renameSync(`${file}.copy`, file);
    const send = onWiFi(server);
    await until('the server is unhealthy', async () => {
      await room.student.request('operate', { ref: newRef(), request: { kind: 'read', key: 'colour' } });
      return (await send('GET', '/healthz')).status === 503;
    });
    expect((await send('GET', '/healthz')).body).toContain('ID.jsonl was replaced');
    expect(leaksIn(await crawl(send), room)).toEqual([]);
    expect(server.journal.join()).toContain(`${room.id}.jsonl was replaced`);
  });

  test('over a socket, in any role', async () => {
    const server = await startApp();
    await teachMarkedClass(server.url);
    onWiFi(server);
    const hellos = [
      studentHello(),
      { wire: WIRE_VERSION, role: 'screen' },
      { wire: WIRE_VERSION, role: 'instructor', secret: 'A'.repeat(43) },
    ];
    for (const hello of hellos) {
      for (const code of ['', UNKNOWN_CODE]) {
        const line = new BrowserLine(server.url, code, hello);
        await line.refused();
        expect(line.heard).toEqual([{ event: '*refused', payload: 'no-room' }]);
      }
    }
  });
});

test('a search through the codes does not find a running class, and keeps nobody else out', async () => {
  // The clock of the rate limits is paused.
  const server = await startApp({ clock: { ...realClock, now: () => 0 } });
  const [attended, other] = [await openClass(server.url), await openClass(server.url)];
  for (const { code, secret } of [attended, other]) await connectInstructor(server.url, code, secret);
  const send = onWiFi(server);
  const statusOf = async (code, route = '', bearer = null) =>
    (await send('GET', `/api/classrooms/${code}${route}`, bearer)).status;
  expect(await statusOf(attended.code)).toBe(200);

  const letters = [...'ABCDEFGHJKMNPQRSTUVWXYZ234'];
  for (const first of letters) for (const second of letters) await statusOf(`ZZZZ${first}${second}`);
  expect(await statusOf(other.code)).toBe(429);
  expect(await new BrowserLine(server.url, other.code, studentHello()).refused()).toBe('crowded');

  // A class may share the searcher's address.
  await join(server.url, attended.code);
  expect(await statusOf(other.code, '/progress', other.secret)).toBe(200);
  await join(server.url, other.code);
});

test('from another computer, a teacher opens and reads a class, a student joins, and a replay link opens', async () => {
  const server = await startApp();
  const send = onWiFi(server);
  const room = await teachMarkedClass(server.url);
  expect((await send('GET', `/api/classrooms/${room.code}/gradebook`, room.secret)).body).toContain(
    `${MARKER}-name`,
  );
  expect((await send('GET', `/api/recordings/${room.id}`)).body).toContain(`${MARKER}-value`);
  const list = await send('GET', '/api/classes');
  expect(list.status).toBe(403);
  expect(JSON.parse(list.body).error).toEqual({
    code: 'not-allowed',
    message: expect.stringContaining('INSTRUCTOR_PASSWORD'),
  });
});
