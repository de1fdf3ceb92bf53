import { execFile } from 'node:child_process';
import { readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { promisify } from 'node:util';
import { strFromU8, unzipSync } from 'fflate';
import { describe, expect, test, vi } from 'vitest';
import { realClock } from '#server/base/clock.ts';
import { createLog } from '#server/monitoring/create-log.ts';
import { openShared } from '#server/owners/open-shared.ts';
import { retentionOf } from '#server/retention/expiry.ts';
import { Retention } from '#server/retention/retention.ts';
import { readRecording } from '#shared/recording/read.ts';
import { openSignedIn, PASSWORD, request } from '../support/api.ts';
import { startApp, temporaryFolder, type TestApp } from '../support/app.ts';
import { connectInstructor, connectStudent, join, newRef } from '../support/browser-line.ts';
import { programArguments } from '../support/program.ts';
import { startRedis } from '../support/redis-server.ts';
import { clockSetTo } from '../support/set-date.ts';

vi.setConfig({ testTimeout: 120_000 });

const DAY = 24 * 3600_000;
const FORM = { system: 'single-copy', nodes: 3 };
const inDays = (days: number) => clockSetTo(Date.now() + days * DAY);

/** Somewhere to keep classes, and a way to start servers on it. */
async function storage(kind: string) {
  const place = kind === 'Redis' ? (await startRedis()).url : await temporaryFolder();
  const start = async (settings = {}, clock = realClock) => {
    const env = { INSTRUCTOR_PASSWORD: PASSWORD, ...settings };
    return startApp({
      env,
      clock,
      ...(kind === 'Redis' ? await openShared(place, {}, clock, createLog('silent')) : { folder: place }),
    });
  };
  return { place, start };
}

/** A class with one student, one vote, and a second act of two clusters. */
async function taughtClass(url: string) {
  const room = await openSignedIn(url);
  const ana = await join(url, room.code, 'Ana');
  const teacher = await connectInstructor(url, room.code, room.secret);
  const cue = (given) => teacher.request('cue', { ref: newRef(), cue: given });
  await cue({ kind: 'ask', question: { text: 'Which?', choices: [{ text: 'This' }, { text: 'That' }] } });
  await ana.line.request('answer', { question: 1, choice: 1 });
  await cue({ kind: 'reveal' });
  expect(await cue({ kind: 'act', forms: [FORM, FORM], overflow: 'share' })).toEqual({ ok: true });
  return { ...room, ana, teacher, at: `/api/classes/${room.id}` };
}

async function allPages(url: string, route: string, field: string, limit: number) {
  const found = [];
  for (let after = ''; after !== null;) {
    const { body } = await request(url, `GET ${route}?limit=${limit}&after=${after}`, PASSWORD);
    expect(body[field].length).toBeLessThanOrEqual(limit);
    found.push(...body[field]);
    after = body.next;
  }
  return found;
}

/** Runs the hourly sweep as of a later day, on a date that has been steady for long enough to be believed. */
async function sweep({ app }: TestApp, days: number, maxDays: number) {
  let passed = 0;
  const clock = { ...realClock, now: () => passed, wall: () => Date.now() + passed };
  const retention = new Retention({
    registry: app.registry,
    clock,
    log: createLog('silent'),
    policy: retentionOf({ RETENTION_DAYS: 30, RETENTION_MAX_DAYS: maxDays }),
  });
  passed = days * DAY;
  await retention.sweep();
}

async function recoverLink(args: string[], env = {}) {
  const command = [...programArguments('server/cli/recover-link.ts'), ...args];
  const { stdout } = await promisify(execFile)(process.execPath, command, {
    env: { ...process.env, ...env },
  });
  return JSON.parse(stdout);
}

describe.each(['a folder', 'Redis'])('in %s', (kind) => {
  test.each(['classes', 'recordings'])('pages list all %s once while they are being taught', async (list) => {
    const { start } = await storage(kind);
    const owner = await start();
    const urls = [owner.url, kind === 'Redis' ? (await start()).url : owner.url];
    const [ids, teachers] = [[], []];
    for (let i = 0; i < 5; i++) {
      const room = await openSignedIn(owner.url);
      ids.push(room.id);
      teachers.push(await connectInstructor(owner.url, room.code, room.secret));
    }

    const found = [];
    for (let page = 0, after = ''; after !== null; page++) {
      const { body } = await request(urls[page % 2], `GET /api/${list}?limit=2&after=${after}`, PASSWORD);
      found.push(...body[list].map(({ id }) => id));
      after = body.next;
      // Those that were listed and those that were not both become the most recently used.
      for (const teacher of teachers) {
        const command = { kind: 'hold', held: page % 2 === 0 };
        expect(await teacher.request('command', { ref: newRef(), command })).toMatchObject({ ok: true });
      }
    }
    expect(found.sort()).toEqual(ids.sort());
    const invented = await request(owner.url, `GET /api/${list}?after=${ids[0]}`, PASSWORD);
    expect([invented.status, invented.body.error.code]).toEqual([400, 'malformed']);
  });

  test('a class is named, listed in pages, exported and deleted as a whole', async () => {
    const { start } = await storage(kind);
    const owner = await start();
    const others = [await openSignedIn(owner.url), await openSignedIn(owner.url)];
    const { id, code, secret, ana, at } = await taughtClass(owner.url);
    // With Redis, every request below goes to a server that does not have the class open.
    const { url, app } = kind === 'Redis' ? await start() : owner;

    const named = await request(url, `PATCH ${at}`, secret, { name: ' <b>CS 425</b>\n\u202Eمساء ' });
    expect(named.body).toMatchObject({
      id,
      name: '<b>CS 425</b> مساء',
      recordings: 3,
      live: true,
      keepDays: null,
    });
    expect((await request(url, `PATCH ${at}`, secret, { name: 'x'.repeat(81) })).status).toBe(400);
    expect((await request(url, `PATCH ${at}`, secret, { keepDays: 60 })).body.name).toBe(named.body.name);

    const classes = await allPages(url, '/api/classes', 'classes', 2);
    expect(classes.map((one) => one.id).sort()).toEqual([id, ...others.map((one) => one.id)].sort());
    expect(await allPages(url, '/api/recordings', 'recordings', 2)).toHaveLength(5);
    expect(JSON.stringify(classes)).not.toMatch(new RegExp(`Ana|${code.replace('-', '-?')}`));
    const ids = [id, `${id}-2-1`, `${id}-2-2`];
    expect((await allPages(url, `${at}/recordings`, 'recordings', 2)).map((one) => one.id)).toEqual(ids);
    expect((await request(url, 'GET /api/classes?limit=0', PASSWORD)).status).toBe(400);

    const membership = async (proofs) =>
      (await request(url, `POST ${at}/membership`, null, { proofs })).body.membership;
    expect(await membership([others[0].secret, ana.token, secret])).toEqual({
      role: 'instructor',
      proof: secret,
      code,
    });
    expect(await membership([ana.token])).toMatchObject({ role: 'student' });
    expect(await membership([others[0].secret])).toBeNull();

    const files = unzipSync((await request(url, `GET ${at}/export`, secret)).body);
    const text = (name) => strFromU8(files[name]);
    for (const one of ids)
      expect(readRecording(text(`recordings/${one}.jsonl`))).toMatchObject({
        damage: null,
        recording: { header: { id: one } },
      });
    expect(JSON.parse(text('questions.json')).questions[0].votes[0].names).toEqual([[], ['Ana']]);
    expect(JSON.parse(text('gradebook.json')).students[0].name).toBe('Ana');
    expect(JSON.parse(text('class.json')).acts).toHaveLength(2);

    expect((await request(url, `DELETE ${at}`, secret)).status).toBe(204);
    expect(await ana.line.next('gone')).toMatchObject({ reason: 'ended' });
    expect((await request(url, `GET /api/classrooms/${code}`)).status).toBe(404);
    expect((await request(url, `DELETE ${at}`, secret)).status).toBe(403);
    expect(await app.registry.store.list()).toHaveLength(2);
    expect(await app.registry.store.readSide(id)).toBeUndefined();
  });

  test('an ended class is kept for as long as its instructor asks, within the current limit', async () => {
    const { start } = await storage(kind);
    const first = await start();
    const [kept, plain] = [await taughtClass(first.url), await openSignedIn(first.url)];
    await kept.teacher.request('everywhere', { ref: newRef(), command: { kind: 'end' } });
    await first.stop();

    const server = await start({ RETENTION_DAYS: '30', RETENTION_MAX_DAYS: '180' });
    const keep = (keepDays) => request(server.url, `PATCH ${kept.at}`, kept.secret, { keepDays });
    for (const wrong of [181, 29, 1.5, '90']) expect((await keep(wrong)).status, `${wrong}`).toBe(400);
    const { touched, expires } = (await keep(120)).body;
    expect(Date.parse(expires) - Date.parse(touched)).toBe(120 * DAY);
    const exists = async ({ id }) =>
      (await request(server.url, `GET /api/classes/${id}`, PASSWORD)).status === 200;

    await sweep(server, 100, 180);
    expect([await exists(kept), await exists(plain)]).toEqual([true, false]);
    const gradebook = await request(server.url, `GET /api/classrooms/${kept.code}/gradebook`, kept.secret);
    expect(gradebook.body.students[0].name).toBe('Ana');
    await sweep(server, 100, 90);
    expect(await exists(kept)).toBe(false);
  });

  test('a week later, an absent student takes no seat, and comes back with the same token', async () => {
    const { start } = await storage(kind);
    const first = await start();
    const room = await openSignedIn(first.url, { ...FORM, nodes: 2 });
    const [ana, ben] = [await join(first.url, room.code, 'Ana'), await join(first.url, room.code, 'Ben')];
    await first.stop();

    const { url } = await start({}, inDays(7));
    expect((await (await connectStudent(url, room.code, ben.token)).next('seat')).mirror.id).toBe(ben.node);
    expect((await join(url, room.code, 'Cleo')).node).toBe(ana.node);
    const back = await connectStudent(url, room.code, ana.token);
    await back.next('seat');
    const write = { kind: 'write', key: 'colour', value: 'red' };
    expect(await back.request('operate', { ref: newRef(), request: write })).toMatchObject({ ok: true });
  });

  test("the operator's command recovers a link without a password, once no server has the class", async () => {
    const { place, start } = await storage(kind);
    const first = await start({ INSTRUCTOR_PASSWORD: '' });
    const room = await openSignedIn(first.url);
    await first.stop();
    const option = kind === 'Redis' ? '--redis' : '--data';
    const link = await recoverLink([option, place, room.code.toLowerCase()]);
    await connectInstructor((await start()).url, room.code, link.secret);
    await expect(recoverLink([option, place, room.id])).rejects.toMatchObject({ code: 2, stdout: '' });
  });
});

test("the operator's command recovers a link from a running server", async () => {
  const { url } = await (await storage('a folder')).start();
  const room = await openSignedIn(url);
  const env = { INSTRUCTOR_PASSWORD: PASSWORD };
  expect((await recoverLink(['--server', url], env)).classes).toMatchObject([{ id: room.id }]);
  const { secret, consoleUrl } = await recoverLink(['--server', url, room.code], env);
  expect(consoleUrl).toBe(`${url}/console/${room.code}#${secret}`);
  await connectInstructor(url, room.code, secret);
});

test('a class is listed behind more than 500 newer recordings', async () => {
  const { place, start } = await storage('a folder');
  const { url } = await start();
  const room = await openSignedIn(url);
  const text = await readFile(path.join(place, `${room.id}.jsonl`));
  for (let i = 1; i <= 520; i++) await writeFile(path.join(place, `2030-01-01-aaaaaaaa-2-${i}.jsonl`), text);
  expect(await allPages(url, `/api/classes/${room.id}/recordings`, 'recordings', 200)).toMatchObject([
    { id: room.id },
  ]);
  const all = await allPages(url, '/api/recordings', 'recordings', 500);
  expect(new Set(all.map(({ id }) => id)).size).toBe(521);
  const clusters = await allPages(url, '/api/classes/2030-01-01-aaaaaaaa/recordings', 'recordings', 200);
  expect(clusters.map(({ cluster }) => cluster)).toEqual(Array.from({ length: 520 }, (_, i) => i + 1));
});
