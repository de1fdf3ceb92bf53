import { readdir, readFile, rename, utimes } from 'node:fs/promises';
import path from 'node:path';
import { expect, test, vi } from 'vitest';
import { realClock } from '#server/base/clock.ts';
import { openClass, startApp, temporaryFolder, until, type OpenedClass } from '../support/app.ts';
import { connectInstructor, connectStudent, join, newRef } from '../support/browser-line.ts';
import { FakeClock } from '../support/clock.ts';

vi.setConfig({ testTimeout: 60_000 });

const HOUR = 3600 * 1000;
const DAY = 24 * HOUR;
const today = Date.now();

/** A clock whose date stands so many days from the one at which the files were written. */
function dated(days: number): FakeClock {
  const apart = today - new FakeClock().wall() + days * DAY;
  return new (class extends FakeClock {
    override wall(): number {
      return super.wall() + apart;
    }
  })();
}

/** A folder with a class for each age, in days. */
async function folderOf(ages: readonly number[]) {
  const folder = await temporaryFolder();
  const first = await startApp({ folder, clock: { ...realClock, wall: () => today - 100 * DAY } });
  const rooms: (OpenedClass & { token: string })[] = [];
  for (const _ of ages) {
    const room = await openClass(first.url);
    const { line, token } = await join(first.url, room.code, 'Canary');
    await line.request('identify', { studentId: 'Canary-1' });
    const teacher = await connectInstructor(first.url, room.code, room.secret);
    const question = { text: 'Coffee?', choices: [{ text: 'Yes' }, { text: 'No' }] };
    await teacher.request('cue', { ref: newRef(), cue: { kind: 'ask', question } });
    const former = await join(first.url, room.code, 'Former Canary');
    await former.line.request('answer', { question: 1, choice: 0 });
    await former.line.request('leave', { keepMarks: true });
    for (const connection of [line, teacher, former.line]) connection.close();
    rooms.push({ ...room, token });
  }
  await first.stop();
  const age = async (room: OpenedClass, days: number) => {
    const seconds = today / 1000 - days * 24 * 3600;
    await utimes(path.join(folder, `${room.id}.jsonl`), seconds, seconds);
  };
  for (const [i, room] of rooms.entries()) await age(room, ages[i] ?? 0);
  const recordingsIn = async (below = '') =>
    (await readdir(path.join(folder, below)).catch(() => []))
      .filter((name) => name.endsWith('.jsonl'))
      .map((name) => rooms.findIndex(({ id }) => name === `${id}.jsonl`))
      .sort();
  const run = async (clock: FakeClock, env = { RETENTION_DAYS: '30' }) => {
    const app = await startApp({ folder, clock, env });
    const warned = async (text: string) => {
      // Whoever was in a class has come back by then.
      await clock.pass(11_000);
      await until(text, () => app.journal.some((line) => line.includes('"level":40') && line.includes(text)));
    };
    return { ...app, warned };
  };
  return { folder, rooms, age, recordingsIn, run };
}

test('an old recording is set aside without names or IDs, can be moved back, and is deleted a week later', async () => {
  const { folder, rooms, age, recordingsIn, run } = await folderOf([31, 1]);
  const old = rooms[0]!;
  const first = await run(dated(0));
  await first.warned('were set aside');
  expect([await recordingsIn(), await recordingsIn('set-aside')]).toEqual([[1], [0]]);
  expect((await fetch(`${first.url}/api/recordings/${old.id}`)).status).toBe(404);
  expect((await fetch(`${first.url}/api/classrooms/${old.code}`)).status).toBe(404);
  const people = `${old.id}.people.json`;
  const setAside = await readFile(path.join(folder, 'set-aside', people), 'utf8');
  expect(setAside).not.toContain('Canary');
  expect(JSON.parse(setAside).meetings).toMatchObject([{ acts: [1], people: [] }]);
  await first.stop();

  for (const file of [`${old.id}.jsonl`, people])
    await rename(path.join(folder, 'set-aside', file), path.join(folder, file));
  const second = await run(dated(5));
  await connectInstructor(second.url, old.code, old.secret);
  await connectStudent(second.url, old.code, old.token);
  expect(await recordingsIn()).toEqual([0, 1]);
  await second.stop();

  await age(old, 31);
  const third = await run(dated(0));
  await third.warned('were set aside');
  await third.stop();
  await (await run(dated(8))).warned('deleted recordings that were set aside');
  expect([await recordingsIn(), await recordingsIn('set-aside')]).toEqual([[1], []]);
});

test.each([400, -400])('a start with a date %i days off takes nothing', async (days) => {
  const { recordingsIn, run } = await folderOf([1, 2, 20]);
  const wrong = dated(days);
  const { warned, url } = await run(wrong);
  await warned('system date is far from that of the newest recording');
  // A class that is opened under the wrong date is no proof that it is right.
  await openClass(url);
  await wrong.pass(3 * HOUR);
  expect((await recordingsIn()).filter((room) => room >= 0)).toEqual([0, 1, 2]);
});

test('after long holidays a date that goes on for a day is believed', async () => {
  const { recordingsIn, run } = await folderOf([60, 70]);
  const clock = dated(0);
  const { warned } = await run(clock);
  await warned('system date is far');
  await clock.pass(23 * HOUR);
  expect(await recordingsIn()).toEqual([0, 1]);
  await clock.pass(2 * HOUR);
  await warned('were set aside');
  expect(await recordingsIn('set-aside')).toEqual([0, 1]);
});

test('what a wrong date has set aside comes back when the date is right', async () => {
  const { recordingsIn, run, age, rooms } = await folderOf([1, 2]);
  // Somebody held a class under the wrong date and started again.
  await age(rooms[1]!, -399.9);
  const wrong = await run(dated(400));
  await wrong.warned('were set aside');
  expect(await recordingsIn('set-aside')).toEqual([0]);
  await wrong.stop();
  const clock = dated(0);
  const right = await run(clock);
  await right.warned('system date is far');
  await clock.pass(25 * HOUR);
  await right.warned('restored recordings');
  expect(await recordingsIn()).toEqual([0, 1]);
});

test('a class that was held under a date long past counts as of today', async () => {
  const { recordingsIn, run } = await folderOf([1, 400]);
  const { warned } = await run(dated(0));
  await warned('reset the age of recordings written under a wrong system date');
  expect([await recordingsIn(), await recordingsIn('set-aside')]).toEqual([[0, 1], []]);
});

test('a class whose people come back after a restart is not old, whatever its date', async () => {
  const { rooms, recordingsIn, run } = await folderOf([1, 40, 40]);
  const { url, warned } = await run(dated(0));
  const used = rooms[1]!;
  await connectStudent(url, used.code, used.token);
  await warned('were set aside');
  expect([await recordingsIn(), await recordingsIn('set-aside')]).toEqual([[0, 1], [2]]);
});

test('with RETENTION_DAYS=0 a recording is deleted after an hour, names and all, but not under people who come back', async () => {
  const { folder, rooms, recordingsIn, run } = await folderOf([0.01, 0.1, 0.1]);
  const clock = dated(0);
  const { url, warned } = await run(clock, { RETENTION_DAYS: '0' });
  const [, used] = rooms;
  await connectStudent(url, used!.code, used!.token);
  await clock.pass(11_000);
  await warned('deleted recordings older than an hour');
  expect(await recordingsIn()).toEqual([0, 1]);
  expect(
    (await readdir(folder)).filter((name) => name === 'set-aside' || name.includes(rooms[2]!.id)),
  ).toEqual([]);
});
