import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { realClock } from '#server/base/clock.ts';
import { createLog } from '#server/monitoring/create-log.ts';
import { openShared } from '#server/owners/open-shared.ts';
import { releasedLesson } from '../lessons/support.ts';
import { openSignedIn, request } from '../support/api.ts';
import { startApp, temporaryFolder } from '../support/app.ts';
import { connectInstructor, join, newRef } from '../support/browser-line.ts';
import { startRedis } from '../support/redis-server.ts';
import { VirtualClass } from '../teaching/virtual-class.ts';

vi.setConfig({ testTimeout: 60_000 });

const totalsIn = ({ body }) => body.rows.map(({ total }) => total);

describe.each(['a folder', 'Redis'])('in %s', (kind) => {
  test('only the instructor corrects, also after the class has ended, and that does not keep it longer', async () => {
    const place = kind === 'Redis' ? (await startRedis()).url : await temporaryFolder();
    const start = async () =>
      startApp({
        env: { RETENTION_DAYS: '30' },
        ...(kind === 'Redis'
          ? await openShared(place, {}, realClock, createLog('silent'))
          : { folder: place }),
      });
    let server = await start();
    const { code, secret, id } = await openSignedIn(server.url);
    const marks = (method: string, body?: object, proof = secret, query = '') =>
      request(server.url, `${method} /api/classrooms/${code}/marks${query}`, proof, body);
    const [ana, ben] = [await join(server.url, code, 'Ana'), await join(server.url, code, 'Ben')];
    const teacher = await connectInstructor(server.url, code, secret);
    const question = { text: 'Which?', choices: [{ text: 'This' }, { text: 'That' }] };
    await teacher.request('cue', { ref: newRef(), cue: { kind: 'ask', question, key: 1 } });
    await ana.line.request('answer', { question: 1, choice: 1 });
    await ben.line.request('answer', { question: 1, choice: 0 });
    const otherKey = { questions: { 1: { right: [0] } } };
    expect(await marks('PATCH', otherKey)).toMatchObject({
      status: 409,
      body: { error: { code: 'vote-open' } },
    });
    await teacher.request('cue', { ref: newRef(), cue: { kind: 'reveal' } });
    // With Redis, a server that does not have the class open passes the correction on.
    const other = kind === 'Redis' ? await start() : server;
    const correct = (body: object) => request(other.url, `PATCH /api/classrooms/${code}/marks`, secret, body);
    expect(totalsIn(await correct({ counts: 'any' }))).toEqual([1, 1]);
    expect(totalsIn(await marks('GET'))).toEqual([1, 1]);
    expect(totalsIn(await correct({ counts: null }))).toEqual([1, 0]);
    expect((await marks('GET', undefined, ana.token)).status).toBe(403);
    expect((await marks('PATCH', otherKey, ana.token)).status).toBe(403);
    expect((await marks('PATCH', { counts: 'best' })).body.error.message).toMatch(/^counts: /);
    const gift = (change: object) => ({ given: { p2: change } });
    expect((await marks('PATCH', gift({ questions: { 1: {} } }), ben.token)).status).toBe(403);
    for (const [change, cause] of [
      [{ meetings: { 5: {} } }, /^given\.p2\.meetings\.5: the class has stored no meeting/],
      [{ questions: { 1: { note: 'x'.repeat(201) } } }, /note: must be at most 200 characters/],
    ] as const)
      expect((await marks('PATCH', gift(change))).body.error.message).toMatch(cause);
    expect((await marks('PATCH', { counts: 'any' }, secret, '?from=monday')).status).toBe(400);
    expect(totalsIn(await marks('GET'))).toEqual([1, 0]);
    expect((await marks('GET', undefined, secret, '?person=p9')).status).toBe(400);
    await teacher.request('command', { ref: newRef(), command: { kind: 'end' } });
    await server.stop();

    server = await start();
    const expiry = async () => (await request(server.url, `GET /api/classes/${id}`, secret)).body.expires;
    const expires = await expiry();
    expect(totalsIn(await marks('GET'))).toEqual([1, 0]);
    expect(totalsIn(await marks('PATCH', otherKey))).toEqual([0, 1]);
    expect(totalsIn(await marks('GET'))).toEqual([0, 1]);
    await server.stop();

    server = await start();
    expect((await marks('GET', undefined, secret, '?person=p2')).body).toMatchObject({
      row: { name: 'Ben', total: 1 },
      answers: [{ last: 'This', right: ['This'] }],
    });
    const own = await request(server.url, `GET /api/classrooms/${code}/questions`, ben.token);
    expect(own.body.marks).toMatchObject({ total: 1, outOf: 1 });
    expect(await expiry()).toBe(expires);
    await request(server.url, `DELETE /api/classrooms/${code}/students?person=p1`, secret);
    expect(totalsIn(await marks('GET'))).toEqual([1]);
  });
});

test('counting an exercise that was never revealed marks it by its lesson, and undoing that leaves nothing', async () => {
  const room = await VirtualClass.open(releasedLesson('34-quorums-by-hand'), 2);
  const [first, second] = room.students;
  while (!(first.activity.exercise && first.question?.gradable)) await room.press('next');
  const { number } = first.question;
  await room.vote(first, 2);
  await room.vote(second, 0);
  await room.cue({ kind: 'act', forms: [{ system: 'single-copy', nodes: 3 }], overflow: 'share' });
  await room.later(0);
  const folder = await temporaryFolder();
  for (const [id, text] of room.medium.recordings) writeFileSync(path.join(folder, `${id}.jsonl`), text);
  for (const [id, text] of room.medium.sides) writeFileSync(path.join(folder, `${id}.people.json`), text);

  const { url } = await startApp({ folder });
  const count = (isCounted: boolean | null) =>
    request(url, `PATCH /api/classrooms/${room.classroom.code}/marks`, room.secret, {
      questions: { [number]: { isCounted } },
    });
  expect(totalsIn(await count(true))).toEqual([1, 0]);
  const [column] = (await count(null)).body.columns;
  expect(column).toMatchObject({ isCounted: false, exclusion: 'not-shown', needsKey: false });
  expect(column.correction).toBeUndefined();

  // A key that the teacher has ticked is a correction of its own, with its own Undo.
  const tick = (right: number[] | null) =>
    request(url, `PATCH /api/classrooms/${room.classroom.code}/marks`, room.secret, {
      questions: { [number]: { right } },
    });
  const ticked = await tick([0]);
  expect(totalsIn(await count(true))).toEqual([0, 1]);
  expect((await count(null)).body).toEqual(ticked.body);
  await count(true);
  expect(totalsIn(await tick(null))).toEqual([1, 0]);
});
