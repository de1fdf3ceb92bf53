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
/** Listing all classes needs the password. */
const LOCKED = { INSTRUCTOR_PASSWORD: 'benchmark' };

/** All classes share the secret. */
type Taught = { readonly classes: readonly StoredCopy[]; readonly secret: string };

export const storedClasses: Bench = {
  name: 'stored-classes',
  text: `A server with ${CLASSES} stored classes, each of ${STUDENTS} students and ${RECORDINGS} recordings; median of ${ROUNDS} starts, with the files in the system's cache`,
  async run() {
    const taught = await teachClasses();
    return [...(await measureFolder(taught)), ...(await measureRedis(taught))];
  },
};

function teachClasses(): Promise<Taught> {
  return withServer({}, async (server, crowd) => {
    const room = await server.openClass(FORM);
    const instructor = await server.openConsole(room);
    await crowd.do('join', server.url, room.code, STUDENTS);
    for (let act = 2; act <= RECORDINGS; act++)
      await cue(instructor, { kind: 'act', forms: [FORM], overflow: 'share' });
    await server.kill();
    return { classes: multiplyClass(server.folder, CLASSES), secret: room.secret };
  });
}

function measureFolder(taught: Taught): Promise<Row[]> {
  const server = new Server(LOCKED);
  storeInFolder(server.folder, taught.classes);
  return measure('folder', server, taught);
}

async function measureRedis(taught: Taught): Promise<Row[]> {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorum-call-bench-redis-'));
  const redis = await startRedisIn(folder);
  try {
    await storeInRedis(redis.url, taught.classes);
    return await measure('Redis', new Server({ ...LOCKED, REDIS_URL: redis.url }), taught);
  } finally {
    await redis.signal('SIGTERM');
    rmSync(folder, { recursive: true, force: true });
  }
}

async function measure(store: string, server: Server, { classes, secret }: Taught): Promise<Row[]> {
  const samples = new Map<string, number[]>();
  const note = (figure: string, since: number): void => {
    samples.set(figure, [...(samples.get(figure) ?? []), performance.now() - since]);
  };
  const get = async (route: string, headers = {}): Promise<void> => {
    const response = await fetch(server.url + route, { headers });
    const text = await response.text();
    if (!response.ok) throw new Error(`GET ${route}: ${response.status} ${text}`);
  };
  try {
    for (let round = 0; round < ROUNDS; round++) {
      const { id, code } = classes[0] ?? { id: '', code: '' };
      const startedAt = performance.now();
      await server.start();
      note('listening after', startedAt);
      await get(`/api/classrooms/${code}/gradebook`, { authorization: `Bearer ${secret}` });
      note("the oldest class's marks arrive, by its code, after", startedAt);
      for (const [figure, route] of [
        ['a page of the list of classes', '/api/classes'],
        ['one class, by its ID', `/api/classes/${id}`],
      ] as const) {
        const askedAt = performance.now();
        await get(route, { authorization: `Bearer ${LOCKED.INSTRUCTOR_PASSWORD}` });
        note(figure, askedAt);
      }
      await server.kill();
    }
  } finally {
    await server.remove();
  }
  return [...samples].map(([figure, times]) => row(`${store}: ${figure}`, median(times), 'ms'));
}
