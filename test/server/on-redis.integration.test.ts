import { expect, onTestFinished, test } from 'vitest';
import { connectRedis } from '#server/stores/redis.ts';
import { builtInPlan } from '#shared/plans/built-in-plans.ts';
import { PASSWORD, request } from '../support/api.ts';
import { openClass, until } from '../support/app.ts';
import { connectInstructor, connectStudent, join, newRef } from '../support/browser-line.ts';
import { startRedis } from '../support/redis-server.ts';
import { runServer, startServerProcess } from '../support/server-process.ts';

const write = (value: string) => ({ kind: 'write' as const, key: 'colour', value });

test('a server on Redis that is killed comes back with its class, and with what it had answered', async () => {
  const redis = await startRedis();
  const first = await startServerProcess({ REDIS_URL: redis.url });
  expect(first.output()).toContain(`Redis at 127.0.0.1:${redis.port}`);
  const room = await openClass(first.url);
  const ana = await join(first.url, room.code);
  const ref = newRef();
  const asked = await ana.line.request('operate', { ref, request: write('red') });
  expect(asked.ok).toBe(true);
  const route = `/api/classrooms/${room.code}`;
  const teachingPlan = builtInPlan('lecture');
  await request(first.url, `POST ${route}/teaching-plan`, room.secret, { teachingPlan, item: 'slides' });
  await first.kill('SIGKILL');

  const second = await startServerProcess({ REDIS_URL: redis.url });
  const back = await connectStudent(second.url, room.code, ana.token);
  const again = await back.next('seat');
  expect([again.mirror.id, again.mirror.ledger.operations.length]).toEqual([ana.node, 1]);
  expect(await back.request('operate', { ref, request: write('red') })).toEqual(asked);
  const teacher = await connectInstructor(second.url, room.code, room.secret);
  expect((await teacher.next('people')).people.map(({ name }) => name)).toContain(ana.name);
  const progress = await request(second.url, `GET ${route}/progress`, room.secret);
  expect(progress.body).toMatchObject({ teachingPlan, started: ['slides'], isPaused: true });
  expect(await second.kill('SIGTERM')).toBe(0);

  // A planned stop leaves everything packed, with a restart snapshot, and nobody as the owner.
  const line = await connectRedis(redis.url);
  onTestFinished(() => line.close());
  const keys = (await line.send(['KEYS', '*'])) as Buffer[];
  // The pages' files are there for other servers during a rolling update.
  const stored = keys.map(String).filter((key) => !key.startsWith('quorum-call:asset:'));
  expect(stored.sort()).toEqual(
    [
      'codes',
      'sizes',
      'touched',
      ...['bookmark', 'packed', 'people', 'text'].map((name) => `${name}:${room.id}`),
    ]
      .map((name) => `quorum-call:${name}`)
      .sort(),
  );
  const third = await startServerProcess({ REDIS_URL: redis.url, INSTRUCTOR_PASSWORD: PASSWORD });
  const listed = (await request(third.url, 'GET /api/recordings', PASSWORD)).body;
  expect(listed.recordings.map(({ id }) => id)).toEqual([room.id]);
  const text = await (
    await fetch(`${third.url}/api/recordings/${room.id}`, {
      headers: { authorization: `Bearer ${PASSWORD}` },
    })
  ).text();
  expect(text.split('\n').length).toBeGreaterThan(4);
  const removed = await fetch(`${third.url}/api/recordings/${room.id}`, {
    method: 'DELETE',
    headers: { authorization: `Bearer ${room.secret}` },
  });
  expect(removed.status).toBe(204);
  await until('nothing is left of it', async () => {
    const left = (await line.send(['KEYS', `*${room.id}*`])) as Buffer[];
    return left.length === 0;
  });
});

test('a start refuses a Redis that forgets, by the names of its settings, and goes on when told to', async () => {
  const redis = await startRedis(['--save', '']);
  const refused = await runServer({ REDIS_URL: redis.url });
  expect(refused.status).toBe(2);
  expect(refused.output).toMatch(/^REDIS_URL: .+\n- appendonly is no.+REDIS_UNCHECKED=yes/s);
  const { output } = await startServerProcess({ REDIS_URL: redis.url, REDIS_UNCHECKED: 'yes' });
  expect(output()).toMatch(/appendonly is no.+may lose acknowledged writes/);
});
