import { expect, onTestFinished, test, vi } from 'vitest';
import { connectRedis, type Redis } from '#server/stores/redis.ts';
import { readRecording } from '#shared/recording/read.ts';
import { openClass, until, type OpenedClass } from '../support/app.ts';
import { BrowserLine, connectInstructor, join, newRef, studentHello } from '../support/browser-line.ts';
import { startAppOnRedis } from '../support/redis-app.ts';
import { SAFE, startRedis, type RedisServer } from '../support/redis-server.ts';

vi.setConfig({ testTimeout: 120_000 });

/** A class on a Redis of its own, with one student who writes. */
async function start() {
  const server = await startRedis();
  const redis = await connectRedis(server.url);
  onTestFinished(() => redis.close());
  const app = await startAppOnRedis(server.url);
  const room = await openClass(app.url);
  const ana = await join(app.url, room.code);
  const written: string[] = [];
  let line = ana.line;
  const ask = (ref: string, value: string) =>
    line.request('operate', { ref, request: { kind: 'write', key: 'colour', value } });
  /** Comes back, as a browser does by itself. */
  const comeBack = async () => {
    line.close();
    await until(
      'the class is there again',
      async () => {
        const tried = new BrowserLine(app.url, room.code, studentHello(ana.token));
        const seat = await Promise.race([
          tried.next('seat').then(() => true),
          new Promise<boolean>((resolve) => setTimeout(() => resolve(false), 1000)),
        ]);
        if (seat) line = tried;
        else tried.close();
        return seat;
      },
      30_000,
    );
  };
  return {
    server,
    redis,
    app,
    room,
    ana,
    request: ask,
    /** Writes values, each when the one before was answered. What is refused is asked again, as a person does. */
    async write(count: number) {
      let ref = newRef();
      for (const end = written.length + count; written.length < end;) {
        // A class that is on its way elsewhere says nothing: a page then asks again, under the same reference.
        const answer = await ask(ref, `value ${written.length}`).catch(() => ({
          ok: false,
          code: 'internal',
        }));
        if (answer.ok) {
          written.push(ref);
          ref = newRef();
        }
        // The class is about to be opened anew from what Redis has.
        else if (answer.code === 'internal') await comeBack();
        else if (answer.code !== 'cannot-record') throw new Error(JSON.stringify(answer));
        await new Promise((resolve) => setTimeout(resolve, answer.ok ? 0 : 200));
      }
    },
    comeBack,
    /** How many of the answered writes are in the recording, each once. */
    async kept() {
      const text = await recordingOf(app.url, room);
      const times = written.map((ref) => text.split(`"ref":"${ref}"`).length - 1);
      expect(Math.max(...times)).toBeLessThanOrEqual(1);
      expect(readRecording(text).damage).toBeNull();
      return times.filter((time) => time === 1).length;
    },
  };
}

async function recordingOf(url: string, room: OpenedClass): Promise<string> {
  return (await fetch(`${url}/api/recordings/${room.id}`)).text();
}

const pause = async (server: RedisServer, ms: number) => {
  await server.signal('SIGSTOP');
  await new Promise((resolve) => setTimeout(resolve, ms));
  await server.signal('SIGCONT');
};

test('a Redis that pauses for a moment holds the class up, and no longer', async () => {
  const { server, request: ask, write, kept } = await start();
  await write(3);
  const paused = pause(server, 1200);
  const during = ask(newRef(), 'during the pause');
  await paused;
  expect((await during).ok).toBe(true);
  await write(3);
  expect(await kept()).toBe(6);
});

test('after a pause in which the class was given up, it goes on with all that was answered', async () => {
  const { server, write, comeBack, kept } = await start();
  await write(5);
  await pause(server, 6000);
  await comeBack();
  await write(5);
  expect(await kept()).toBe(10);
});

test('a Redis that is killed and has its file comes back with all that was answered', async () => {
  const { server, write, comeBack, kept } = await start();
  await write(10);
  await server.signal('SIGKILL');
  await server.start();
  await comeBack();
  await write(5);
  expect(await kept()).toBe(15);
});

test('a Redis that comes back without its file has lost the class, and the server serves new ones', async () => {
  const { server, app, room, write } = await start();
  await write(3);
  await server.signal('SIGKILL');
  await server.start([...SAFE, '--appenddirname', 'another']);
  await until(
    'the class is gone',
    async () => (await fetch(`${app.url}/api/classrooms/${room.code}`)).status === 404,
    30_000,
  );
  await join(app.url, (await openClass(app.url)).code);
});

test('a full Redis takes no commands, and the class goes on by itself when there is room', async () => {
  const { redis, app, request: ask, write, kept } = await start();
  await write(3);
  await redis.send(['CONFIG', 'SET', 'maxmemory', '1']);
  const refused = await ask(newRef(), 'too much');
  expect(refused).toMatchObject({
    ok: false,
    code: 'cannot-record',
    message: expect.stringContaining('OOM'),
  });
  const health = await fetch(`${app.url}/healthz`);
  expect([health.status, await health.text()]).toEqual([503, expect.stringContaining('OOM')]);
  await redis.send(['CONFIG', 'SET', 'maxmemory', '0']);
  await write(3);
  expect(await kept()).toBe(6);
});

test('a Redis that is nearly full takes no new class, and has room for those that go on', async () => {
  const { redis, app, write, kept } = await start();
  // Client buffers come and go by several per cent of an empty Redis. Beside 32 MB, they do not count.
  await redis.send(['SETRANGE', 'ballast', String(32 * 1024 * 1024), 'x']);
  const used = Number(/^used_memory:(\d+)/m.exec(String(await redis.send(['INFO', 'memory'])))?.[1]);
  await redis.send(['CONFIG', 'SET', 'maxmemory', String(Math.floor(used * 1.15))]);
  await expect(openClass(app.url)).rejects.toThrow(/Redis has used \d\d % of its maxmemory/);
  await write(5);
  await redis.send(['CONFIG', 'SET', 'maxmemory', String(used * 2)]);
  await openClass(app.url);
  expect(await kept()).toBe(5);
});

test('a Redis that evicts deletes the class', async () => {
  const { redis, app, room, write } = await start();
  await write(3);
  await redis.send(['CONFIG', 'SET', 'maxmemory-policy', 'allkeys-random']);
  await redis.send(['CONFIG', 'SET', 'maxmemory', '1']);
  await redis.send(['SET', 'another', 'program']).catch(() => undefined);
  await until(
    'the class is gone',
    async () => (await fetch(`${app.url}/api/classrooms/${room.code}`)).status === 404,
    30_000,
  );
});

test('a replica that is promoted without the last writes: the class is shorter, and never spliced', async () => {
  const { server, redis, write, comeBack, kept } = await start();
  const replica = await startRedis([...SAFE, '--replicaof', '127.0.0.1', String(server.port)]);
  const promoted: Redis = await connectRedis(replica.url);
  onTestFinished(() => promoted.close());
  await write(5);
  await until('the replica follows', async () => {
    const info = String(await redis.send(['INFO', 'replication']));
    const [offset] = /master_repl_offset:\d+/.exec(info) ?? [];
    return info.includes(`offset=${offset?.slice('master_repl_offset:'.length)},`);
  });
  // From here on it hears nothing more of its master.
  await promoted.send(['REPLICAOF', 'NO', 'ONE']);
  await write(5);
  await server.signal('SIGKILL');
  await promoted.send(['CONFIG', 'SET', 'port', String(server.port)]);
  await comeBack();
  expect(await kept()).toBe(5);
  await write(5);
  expect(await kept()).toBe(10);
});

test('a student who reconnects while Redis stalls is present afterwards', async () => {
  const { server, app, room, ana, write, comeBack } = await start();
  const teacher = await connectInstructor(app.url, room.code, room.secret);
  const presence = () =>
    app.app.registry.classrooms[0]?.act.first.cluster.sequencer.simulation.class.seats[ana.node]?.is;
  ana.line.close();
  await until('Ana is away', () => presence() === 'away');
  await server.signal('SIGSTOP');
  await teacher
    .request('everywhere', { ref: newRef(), command: { kind: 'lock', locked: true } })
    .catch(() => null);
  const back = comeBack();
  await new Promise((resolve) => setTimeout(resolve, 500));
  await server.signal('SIGCONT');
  await back;
  await write(1);
  await until('Ana is present', () => presence() === 'here');
  expect(app.app.registry.classrooms[0]?.act.studentsConnected).toBe(1);
});

test('credentials that Redis no longer accepts are named as the reason', async () => {
  const server = await startRedis();
  const admin = await connectRedis(server.url);
  onTestFinished(() => admin.close());
  const addUser = () => admin.send(['ACL', 'SETUSER', 'class', 'on', '>s3cret', '~*', '+@all']);
  await addUser();
  const app = await startAppOnRedis(server.url.replace('//', '//class:s3cret@'));
  const health = async () => (await fetch(`${app.url}/healthz`)).text();
  await admin.send(['ACL', 'DELUSER', 'class']);
  await until('the refusal is reported', async () => (await health()).includes('WRONGPASS'), 20_000);
  expect(await health()).not.toContain('s3cret');
  await addUser();
  await until('the server has recovered', async () => (await health()).includes('"ok":true'), 20_000);
});
