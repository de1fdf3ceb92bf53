import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { multiplyClass, storeInFolder, storeInRedis, type StoredCopy } from '../support/many-classes.ts';
import { startRedisIn } from '../support/redis-process.ts';
import { median, row } from './measure.ts';
import type { Bench, Row } from './report.ts';
import { cue, Server, withServer } from './support/server.ts';

const CLASSES = 5000;
const STUDENTS = 30;
const RECORDINGS = 3;
const ROUNDS = 3;
const FORM = { system: 'single-copy', nodes: STUDENTS };

export const storedClasses: Bench = {
  name: 'stored-classes',
  text: `A server with ${CLASSES} stored classes, each of ${STUDENTS} students and ${RECORDINGS} recordings; median of ${ROUNDS} starts, with the files in the system's cache`,
  async run() {
    const classes = await teachClasses();
    return [...(await measureFolder(classes)), ...(await measureRedis(classes))];
  },
};

function teachClasses(): Promise<StoredCopy[]> {
  return withServer({}, async (server, crowd) => {
    const room = await server.openClass(FORM);
    const instructor = await server.openConsole(room);
    await crowd.do('join', server.url, room.code, STUDENTS);
    for (let act = 2; act <= RECORDINGS; act++)
      await cue(instructor, { kind: 'act', forms: [FORM], overflow: 'share' });
    await server.kill();
    return multiplyClass(server.folder, CLASSES);
  });
}

function measureFolder(classes: readonly StoredCopy[]): Promise<Row[]> {
  const server = new Server({});
  storeInFolder(server.folder, classes);
  return measure('folder', server, classes);
}

async function measureRedis(classes: readonly StoredCopy[]): Promise<Row[]> {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorum-call-bench-redis-'));
  const redis = await startRedisIn(folder);
  try {
    await storeInRedis(redis.url, classes);
    return await measure('Redis', new Server({ REDIS_URL: redis.url }), classes);
  } finally {
    await redis.signal('SIGTERM');
    rmSync(folder, { recursive: true, force: true });
  }
}

async function measure(store: string, server: Server, classes: readonly StoredCopy[]): Promise<Row[]> {
  const samples = new Map<string, number[]>();
  const note = (figure: string, since: number): void => {
    samples.set(figure, [...(samples.get(figure) ?? []), performance.now() - since]);
  };
  const get = async (route: string): Promise<void> => {
    const response = await fetch(server.url + route);
    const text = await response.text();
    if (!response.ok) throw new Error(`GET ${route}: ${response.status} ${text}`);
  };
  try {
    for (let round = 0; round < ROUNDS; round++) {
      // Looking a class up must not make the next round's class a recent one.
      const { id, code } = classes[1 + round] ?? { id: '', code: '' };
      const startedAt = performance.now();
      await server.start();
      note('listening after', startedAt);
      await get(`/api/classrooms/${code}/questions`);
      note('one of the oldest classes answers to its code after', startedAt);
      for (const [figure, route] of [
        ['a page of the list of classes', '/api/classes'],
        ['one class, by its ID', `/api/classes/${id}`],
      ] as const) {
        const askedAt = performance.now();
        await get(route);
        note(figure, askedAt);
      }
      await server.kill();
    }
  } finally {
    await server.remove();
  }
  return [...samples].map(([figure, times]) => row(`${store}: ${figure}`, median(times), 'ms'));
}
