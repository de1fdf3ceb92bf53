import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { realClock } from '#server/base/clock.ts';
import { readConfig } from '#server/config.ts';
import { createLog } from '#server/monitoring/create-log.ts';
import { retentionOf } from '#server/retention/expiry.ts';
import { Retention } from '#server/retention/retention.ts';
import { AppendOnlyRewriter } from '#server/stores/redis-rewrite.ts';
import { connectRedis } from '#server/stores/redis.ts';
import { request } from '../support/api.ts';
import { openClass, startApp, until } from '../support/app.ts';
import { join } from '../support/browser-line.ts';
import { FakeClock } from '../support/clock.ts';
import { foundInFolder } from '../support/leftovers.ts';
import { programArguments } from '../support/program.ts';
import { startAppOnRedis } from '../support/redis-app.ts';
import { SAFE, startRedis } from '../support/redis-server.ts';

vi.setConfig({ testTimeout: 60_000 });

const [ERASED, KEPT] = ['Zyxwina', 'Qwertino'];
/** Without this, a rewritten file may be compressed, and a search would find no name at all. */
const READABLE = [...SAFE, '--rdbcompression', 'no'];
const REMAINS = 'quorum-call-remains';

/** Redis replaces its files while they are being read. */
const namesIn = (folder: string) => foundInFolder(folder, [ERASED, KEPT]).catch(() => null);
const expectOnDisk = (folder: string, names: string[]) =>
  expect.poll(() => namesIn(folder), { timeout: 15_000 }).toEqual(names);

async function teachTwoClasses(url: string) {
  const [room, other] = [await openClass(url), await openClass(url)];
  const student = await join(url, room.code, ERASED);
  await join(url, other.code, KEPT);
  return { ...room, student };
}

const eraseStudent = (url, { code, secret }) =>
  request(url, `DELETE /api/classrooms/${code}/students?person=p1`, secret);

async function connect(url: string) {
  const line = await connectRedis(url);
  onTestFinished(() => line.close());
  return line;
}

async function start(kind: string) {
  if (kind === 'a folder') return startApp();
  const redis = await startRedis(READABLE);
  return { ...(await startAppOnRedis(redis.url)), folder: redis.folder };
}

describe.each(['a folder', 'Redis'])('a name leaves the disk of %s', (kind) => {
  test.each([
    ['the teacher erases the student', eraseStudent],
    [
      'the student erases themselves',
      (_, { student }) => student.line.request('leave', { keepMarks: false }),
    ],
    ['the class is deleted', (url, { id, secret }) => request(url, `DELETE /api/classes/${id}`, secret)],
    [
      'its only recording is deleted',
      (url, { id, secret }) => request(url, `DELETE /api/recordings/${id}`, secret),
    ],
  ])('when %s', async (_, erase) => {
    const { url, folder } = await start(kind);
    const room = await teachTwoClasses(url);
    await expectOnDisk(folder, [ERASED, KEPT]);
    expect((await erase(url, room)).headers?.has(REMAINS) ?? false).toBe(false);
    await expectOnDisk(folder, [KEPT]);
  });
});

describe('on Redis', () => {
  test('names leave the disk when delete-class deletes their class, and when it expires', async () => {
    const redis = await startRedis(READABLE);
    const first = await startAppOnRedis(redis.url);
    const { id } = await teachTwoClasses(first.url);
    await first.stop();
    const command = [...programArguments('server/cli/delete-class.ts'), id, '--redis', redis.url];
    await promisify(execFile)(process.execPath, command);
    await expectOnDisk(redis.folder, [KEPT]);

    const clock = { ...realClock, wall: () => Date.now() + 2 * 3600_000 };
    const { app } = await startAppOnRedis(redis.url);
    const policy = retentionOf(readConfig({ RETENTION_DAYS: '0' }));
    await new Retention({ registry: app.registry, clock, log: createLog('silent'), policy }).sweep();
    await expectOnDisk(redis.folder, []);
  });

  test('a refusal is reported, and the rewrite follows once it is allowed, even after a restart', async () => {
    const redis = await startRedis(READABLE);
    const admin = await connect(redis.url);
    await admin.send(['ACL', 'SETUSER', 'class', 'on', '>s3cret', '~quorum-call:*', '+@all', '-@dangerous']);
    const restricted = redis.url.replace('//', '//class:s3cret@');
    const server = await startAppOnRedis(restricted);
    const room = await teachTwoClasses(server.url);
    for (let i = 0; i < 2; i++) {
      const { status, headers } = await eraseStudent(server.url, room);
      expect([status, headers.get(REMAINS)]).toEqual([204, 'append-only-file']);
    }
    await server.stop();
    expect(await namesIn(redis.folder)).toEqual([ERASED, KEPT]);

    const clock = new FakeClock();
    const onRefused = vi.fn();
    const next = new AppendOnlyRewriter(await connect(restricted), clock, onRefused);
    next.start();
    const passUntil = (what, isSo) =>
      until(what, async () => {
        await clock.pass(60_000);
        return isSo();
      });
    await passUntil('the refusal is logged', () => onRefused.mock.calls.length > 0);
    await admin.send(['ACL', 'SETUSER', 'class', '+bgrewriteaof']);
    await passUntil('the name is gone', async () => (await namesIn(redis.folder))?.length === 1);
    expect(onRefused).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('NOPERM'));
  });

  test('no append-only file is created where there was none', async () => {
    const redis = await startRedis(['--save', '']);
    const line = await connect(redis.url);
    expect(await new AppendOnlyRewriter(line, new FakeClock(), vi.fn()).request()).toBe(true);
    expect(String(await line.send(['INFO', 'persistence']))).toContain('aof_rewrites:0');
  });
});
