import { execFile } from 'node:child_process';
import { readdir } from 'node:fs/promises';
import { promisify } from 'node:util';
import { strFromU8, unzipSync } from 'fflate';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { platform } from '#platform';
import { realClock } from '#server/base/clock.ts';
import { createLog } from '#server/monitoring/create-log.ts';
import { openShared } from '#server/owners/open-shared.ts';
import { retentionOf } from '#server/retention/expiry.ts';
import { Retention } from '#server/retention/retention.ts';
import { readConfig } from '#server/config.ts';
import { connectRedis } from '#server/stores/redis.ts';
import { openSignedIn, PASSWORD, request } from '../support/api.ts';
import { startApp, temporaryFolder, type TestApp } from '../support/app.ts';
import { connectInstructor, join, newRef } from '../support/browser-line.ts';
import { multiplyClass, storeInFolder, storeInRedis } from '../support/many-classes.ts';
import { programArguments } from '../support/program.ts';
import { startRedis } from '../support/redis-server.ts';
import { clockSetTo } from '../support/set-date.ts';

vi.setConfig({ testTimeout: 120_000 });

const DAY = 24 * 3600_000;
const FORM = { system: 'single-copy', nodes: 3 };
const CODE_ALPHABET = '23456789ABCDEFGHJKMNPQRSTUVWXYZ';

async function storage(kind: string) {
  const place = kind === 'Redis' ? (await startRedis()).url : await temporaryFolder();
  const start = async (env = {}, clock = realClock) => {
    const store =
      kind === 'Redis' ? await openShared(place, {}, clock, createLog('silent')) : { folder: place };
    return startApp({ env, clock, ...store });
  };
  return { place, start, options: [kind === 'Redis' ? '--redis' : '--data', place] };
}

/** Ana answers a marked question rightly and Ben wrongly, and a second act begins. */
async function taughtClass(url: string) {
  const room = await openSignedIn(url);
  const [ana, ben] = [await join(url, room.code, 'Ana'), await join(url, room.code, 'Ben')];
  await ana.line.request('identify', { studentId: 'A-17' });
  const teacher = await connectInstructor(url, room.code, room.secret);
  const cue = async (given) =>
    expect(await teacher.request('cue', { ref: newRef(), cue: given })).toMatchObject({ ok: true });
  await cue({
    kind: 'ask',
    question: { text: 'Which?', choices: [{ text: 'This' }, { text: 'That' }] },
    key: 1,
  });
  await ana.line.request('answer', { question: 1, choice: 1 });
  await ben.line.request('answer', { question: 1, choice: 0 });
  await cue({ kind: 'reveal' });
  await cue({ kind: 'act', forms: [FORM], overflow: 'share' });
  return room;
}

/** Runs the server's hourly sweep as of each of these days from now, on a date that has run steadily. */
async function sweep({ app }: TestApp, days: readonly number[], env = {}) {
  let passed = 0;
  const clock = { ...realClock, now: () => passed, wall: () => Date.now() + passed };
  const policy = retentionOf(readConfig(env));
  const retention = new Retention({ registry: app.registry, clock, log: createLog('silent'), policy });
  for (const day of days) {
    passed = day * DAY;
    await retention.sweep();
  }
}

const summaryOf = (url: string, { id, secret }) => request(url, `GET /api/classes/${id}`, secret);
const gradebookOf = async (url: string, { code, secret }) =>
  (await request(url, `GET /api/classrooms/${code}/gradebook`, secret)).body;
const storedIds = async ({ app }: TestApp) => (await app.registry.store.list()).map(({ id }) => id).sort();

async function deleteClass(args: string[], env = {}) {
  const command = [...programArguments('server/cli/delete-class.ts'), ...args];
  const { stdout } = await promisify(execFile)(process.execPath, command, {
    env: { ...process.env, ...env },
  });
  return JSON.parse(stdout);
}

/** Makes the server draw these codes first. */
function drawFirst(...codes: string[]): void {
  const digits = [...codes.join('').replaceAll('-', '')].map((letter) => CODE_ALPHABET.indexOf(letter));
  const { randomInt } = platform;
  const draw = vi.spyOn(platform, 'randomInt').mockImplementation((bound) => {
    const isForCode = bound === CODE_ALPHABET.length && new Error().stack.includes('drawRoomCode');
    return (isForCode ? digits.shift() : undefined) ?? randomInt(bound);
  });
  onTestFinished(() => draw.mockRestore());
}

describe.each(['a folder', 'Redis'])('in %s', (kind) => {
  test("with no setting changed, a class's marks are exported whole 400 days later", async () => {
    const { place, start } = await storage(kind);
    const first = await start();
    const [taught, unused] = [await taughtClass(first.url), await openSignedIn(first.url)];
    // Up to release 1.2.0, this was the longest that a teacher could ask for.
    await request(first.url, `PATCH /api/classes/${taught.id}`, taught.secret, { keepDays: 180 });
    await first.stop();

    const second = await start();
    const marks = await gradebookOf(second.url, taught);
    expect(marks.students).toMatchObject([{ name: 'Ana', studentId: 'A-17' }, { name: 'Ben' }]);
    await sweep(second, [35, 43, 200, 208, 400]);
    await second.stop();

    const server = await start({}, clockSetTo(Date.now() + 400 * DAY));
    expect(await storedIds(server)).toEqual([taught.id, `${taught.id}-2-1`]);
    expect(await server.app.registry.store.readSide(unused.id)).toBeUndefined();
    expect(await gradebookOf(server.url, taught)).toEqual(marks);
    const exported = await request(server.url, `GET /api/classes/${taught.id}/export`, taught.secret);
    const files = unzipSync(exported.body);
    expect(JSON.parse(strFromU8(files['gradebook.json'])).students).toEqual(marks.students);
    expect(JSON.parse(strFromU8(files['questions.json'])).questions[0].votes[0].names).toEqual([
      ['Ben'],
      ['Ana'],
    ]);
    expect(files['WARNINGS.txt']).toBeUndefined();
    expect((await summaryOf(server.url, taught)).body).toMatchObject({ expires: null, keepDays: null });
    if (kind !== 'Redis') return;

    // Redis has its own clock, which this test cannot advance.
    const redis = await connectRedis(place);
    onTestFinished(() => redis.close());
    const keys = (await redis.send(['KEYS', '*'])).map(String).filter((key) => !key.includes(':owner:'));
    expect(keys).toContain(`quorum-call:people:${taught.id}`);
    for (const key of keys) expect(await redis.send(['PTTL', key]), key).toBe(-1);
  });

  test('a class stays after its only student was erased, and so does one whose people file is damaged', async () => {
    const { start } = await storage(kind);
    const first = await start();
    const [emptied, damaged] = [await openSignedIn(first.url), await openSignedIn(first.url)];
    expect((await summaryOf(first.url, emptied)).body).toMatchObject({ keepDays: 30, keepDaysMax: 180 });
    await (await join(first.url, emptied.code, 'Ana')).line.request('leave', {});
    expect((await summaryOf(first.url, emptied)).body).toMatchObject({ students: 0, expires: null });
    await first.stop();

    const server = await start();
    await server.app.registry.store.writeSide(damaged.id, '{"version":');
    await sweep(server, [35, 400]);
    expect(await storedIds(server)).toEqual([emptied.id, damaged.id].sort());
    expect((await summaryOf(server.url, damaged)).body.expires).toBeNull();
  });

  test.each([
    [{ RETENTION_DAYS: '20' }, 20],
    [{ RETENTION_MAX_DAYS: '90' }, 90],
  ])(
    'with %j it expires on the day that it says, and returns once that limit is lifted',
    async (env, days) => {
      const { start } = await storage(kind);
      const first = await start(env);
      const taught = await taughtClass(first.url);
      await first.stop();

      const server = await start(env);
      const { touched, expires } = (await summaryOf(server.url, taught)).body;
      expect(Date.parse(expires) - Date.parse(touched)).toBe(days * DAY);
      await sweep(server, [days - 1], env);
      expect(await storedIds(server)).toHaveLength(2);
      await sweep(server, [days + 1], env);
      expect(await storedIds(server)).toEqual([]);
      await sweep(server, [days + 30]);
      expect(await storedIds(server)).toHaveLength(2);
      expect((await gradebookOf(server.url, taught)).students).toHaveLength(2);
    },
  );

  test('among 5,000 classes the oldest opens at the first try, and its code is not issued again', async () => {
    const first = await startApp();
    const oldest = await taughtClass(first.url);
    await first.stop();
    const { place, start } = await storage(kind);
    const classes = multiplyClass(first.folder, 5000);
    await (kind === 'Redis' ? storeInRedis(place, classes) : storeInFolder(place, classes));

    const { url } = await start();
    await connectInstructor(url, oldest.code, oldest.secret);
    drawFirst(classes[1].code, classes[2500].code, 'ZZZZZZ');
    expect((await openSignedIn(url)).code).toBe('ZZZ-ZZZ');
  });

  test('the code of a set-aside class is not issued again, before or after a restart', async () => {
    const env = { RETENTION_DAYS: '20' };
    const { start } = await storage(kind);
    const first = await start(env);
    const expired = await openSignedIn(first.url);
    await sweep(first, [21], env);
    expect(await storedIds(first)).toEqual([]);
    drawFirst(expired.code, 'YYYYYY', expired.code, 'ZZZZZZ');
    expect((await openSignedIn(first.url)).code).toBe('YYY-YYY');
    await first.stop();
    expect((await openSignedIn((await start(env)).url)).code).toBe('ZZZ-ZZZ');
  });

  test('the operator deletes a class without its key: an active, a damaged and a set-aside one', async () => {
    const { start, options } = await storage(kind);
    const first = await start();
    const active = await taughtClass(first.url);
    const [damaged, expired, other] = [
      await openSignedIn(first.url),
      await openSignedIn(first.url),
      await openSignedIn(first.url),
    ];
    await expect(deleteClass([...options, active.code])).rejects.toMatchObject({ code: 2, stdout: '' });
    await first.stop();
    const second = await start();
    const { store } = second.app.registry;
    await store.writeSide(damaged.id, '{"version":');
    await store.aside.put(expired.id, 'with it', Date.now());
    await store.aside.keep(`${active.id}-2-1-rest`, Buffer.from('lines\n'));
    await second.stop();

    expect(await deleteClass(options)).toMatchObject({ classes: { length: 2 }, damaged: [damaged.id] });
    expect(await deleteClass([...options, active.code.toLowerCase()])).toEqual({
      deleted: { id: active.id, code: active.code },
    });
    await deleteClass([...options, damaged.id]);
    await deleteClass([...options, expired.code]);
    await expect(deleteClass([...options, active.code])).rejects.toMatchObject({ code: 1 });

    const server = await start();
    const { store: rest } = server.app.registry;
    expect([await storedIds(server), await rest.aside.list()]).toEqual([[other.id], []]);
    for (const { id } of [active, damaged, expired])
      expect([await rest.readSide(id), await rest.aside.readSide(id)]).toEqual([undefined, undefined]);
  });
});

test('the operator deletes a running class through its server, with the password', async () => {
  const env = { INSTRUCTOR_PASSWORD: PASSWORD };
  const server = await startApp({ env });
  const [room, other] = [await taughtClass(server.url), await openSignedIn(server.url)];
  const options = ['--server', server.url];
  await expect(
    deleteClass([...options, room.code], { INSTRUCTOR_PASSWORD: 'not the password' }),
  ).rejects.toMatchObject({ code: 2 });
  await expect(deleteClass([...options, `${room.id}-2-1`], env)).rejects.toMatchObject({ code: 1 });
  expect(await deleteClass([...options, room.code], env)).toEqual({
    deleted: { id: room.id, code: room.code },
  });
  expect(await storedIds(server)).toEqual([other.id]);
  expect((await readdir(server.folder)).filter((name) => name.includes(room.id))).toEqual([]);
});
