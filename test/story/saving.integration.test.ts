import { expect, test, vi } from 'vitest';
import { RedisStore } from '#server/stores/redis-store.ts';
import { openClass, startApp, until, type OpenedClass } from '../support/app.ts';
import { boundStore } from '../support/bound-store.ts';
import { connectInstructor, join, newRef } from '../support/browser-line.ts';
import { FakeClock } from '../support/clock.ts';
import { startAppOnRedis } from '../support/redis-app.ts';
import { startRedis } from '../support/redis-server.ts';

vi.setConfig({ testTimeout: 60_000 });

const POLL = { text: 'Tea?', choices: [{ text: 'Yes' }, { text: 'No' }] };

function call(url: string, route: string, proof: string, method = 'GET', body?: object): Promise<Response> {
  const headers = { authorization: `Bearer ${proof}`, 'content-type': 'application/json' };
  return fetch(`${url}/api/${route}`, { method, headers, body: body && JSON.stringify(body) });
}

/** The statuses of the requests that a phone sends to open and save its class. */
async function save(url: string, { id, code }: OpenedClass, token: string): Promise<number[]> {
  const responses = [
    await call(url, `classrooms/${code}`, token),
    await call(url, `classes/${id}/membership`, token, 'POST', { proofs: [token] }),
    await call(url, `classrooms/${code}/own-story`, token),
    await call(url, `classes/${id}/story`, token),
  ];
  await Promise.all(responses.map((response) => response.arrayBuffer()));
  return responses.map(({ status }) => status);
}

async function saveTogether(url: string, room: OpenedClass, tokens: string[]): Promise<void> {
  const statuses = await Promise.all(
    tokens.flatMap((token) => Array.from({ length: 10 }, () => save(url, room, token))),
  );
  expect(new Set(statuses.flat())).toEqual(new Set([200]));
}

async function runningClass(url: string) {
  const room = await openClass(url, { nodes: 3, system: 'last-write-wins' });
  const teacher = await connectInstructor(url, room.code, room.secret);
  const students = [await join(url, room.code, 'One'), await join(url, room.code, 'Two')];
  return { room, teacher, students, tokens: students.map(({ token }) => token) };
}

/** Plays a class on a server, which is then stopped. */
async function endedClass({ url, app, stop }) {
  const { room, teacher, tokens } = await runningClass(url);
  await teacher.request('command', { ref: newRef(), command: { kind: 'end' } });
  await until(
    'the results are stored',
    async () => (await app.registry.read(room.id)).history.results.length > 0,
  );
  await stop();
  return { room, tokens };
}

/** Changes the class at one address, and expects each change at the other. */
async function expectChangesToShow(writer: string, reader: string, room: OpenedClass, tokens: string[]) {
  const { id, code, secret } = room;
  await call(writer, `classes/${id}`, secret, 'PATCH', { name: 'Week 3' });
  expect(await (await call(reader, `classes/${id}`, secret)).json()).toMatchObject({ name: 'Week 3' });

  const statuses = () =>
    Promise.all(
      tokens.map(async (token) => (await call(reader, `classrooms/${code}/own-story`, token)).status),
    );
  expect(await statuses()).toEqual([200, 200]);
  await call(writer, `classrooms/${code}/students?person=p1`, secret, 'DELETE');
  expect(await statuses()).toEqual([403, 200]);

  await call(writer, `classes/${id}`, secret, 'DELETE');
  expect(await statuses()).toEqual([404, 404]);
  expect((await call(reader, `classes/${id}/story`, tokens[1])).status).toBe(404);
}

/** A server with a frozen clock, so that nothing expires and no housekeeping reads the store. */
async function countingApp(folder?: string) {
  const reads = { file: 0, header: 0 };
  const clock = new FakeClock();
  const { url } = await startApp({
    folder,
    clock,
    wrapStore: (store) => ({
      ...boundStore(store),
      readSide: (id) => (reads.file++, store.readSide(id)),
      firstLine: (id) => (reads.header++, store.firstLine(id)),
      // As on a disk whose timestamps are too coarse to show a change.
      stamp: async () => 'unchanged',
    }),
  });
  return { url, reads, clock };
}

test('an ended class is loaded once for all its students, and again after each change', async () => {
  const first = await startApp();
  const { room, tokens } = await endedClass(first);
  const { url, reads } = await countingApp(first.folder);
  await saveTogether(url, room, tokens);
  // The other read finds the room code when the server starts.
  expect(reads.file).toBe(2);
  await expectChangesToShow(url, url, room, tokens);
});

test('a running class is not loaded at all, and its story is built again for a result but not for a vote', async () => {
  const { url, reads, clock } = await countingApp();
  // The first search for expired classes is over before this one exists.
  await clock.pass(60_000);
  let isSeated = false;
  const joining = runningClass(url).finally(() => (isSeated = true));
  await until('the class is seated', () => clock.pass(10).then(() => isSeated), 50_000);
  const { room, teacher, students, tokens } = await joining;
  await teacher.request('cue', { ref: newRef(), cue: { kind: 'ask', question: POLL } });
  Object.assign(reads, { file: 0, header: 0 });
  for (const { line } of students) {
    expect(await line.request('answer', { question: 1, choice: 0 })).toMatchObject({ ok: true });
    await saveTogether(url, room, tokens);
  }
  expect(reads).toEqual({ file: 0, header: 1 });

  await teacher.request('cue', { ref: newRef(), cue: { kind: 'close' } });
  await teacher.request('cue', { ref: newRef(), cue: { kind: 'reveal' } });
  const { chapters } = await (await call(url, `classes/${room.id}/story`, tokens[0])).json();
  expect(chapters[0].questions).toMatchObject([{ votes: [{ counts: [2, 0] }] }]);
});

test('on Redis, a server loads an ended class once and sees what another server changes', async () => {
  const redis = await startRedis();
  const { room, tokens } = await endedClass(await startAppOnRedis(redis.url));
  const reader = await startAppOnRedis(redis.url, { clock: new FakeClock() });
  const readSide = vi.spyOn(RedisStore.prototype, 'readSide');
  await saveTogether(reader.url, room, tokens);
  expect(readSide).toHaveBeenCalledTimes(1);
  await expectChangesToShow((await startAppOnRedis(redis.url)).url, reader.url, room, tokens);
});

test('on Redis, the owner of a running class answers for its story', async () => {
  const redis = await startRedis();
  const { room, tokens } = await runningClass((await startAppOnRedis(redis.url)).url);
  const other = await startAppOnRedis(redis.url);
  const read = vi.spyOn(other.app.registry, 'read');
  await saveTogether(other.url, room, tokens);
  expect(read).not.toHaveBeenCalled();
});
