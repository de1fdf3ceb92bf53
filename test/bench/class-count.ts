import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { multiplyClass, storeInFolder, storeInRedis, type StoredCopy } from '../support/many-classes.ts';
import { startRedisIn } from '../support/redis-process.ts';
import { median, row } from './measure.ts';
import type { Bench, Row } from './report.ts';
import { Server, withServer } from './support/server.ts';

const [FEW, MANY] = [500, 50_000];
const STUDENTS = 5;
const REQUESTS = 100;
const FORM = { system: 'single-copy', nodes: STUDENTS };
/** The copies cannot resume, and the log would say so for each. */
const SETTINGS = {
  LOG_LEVEL: 'silent',
  CREATE_PER_HOUR: '100000',
  FAILED_CODES_PER_MINUTE: '100000',
  LAG_MAX_MS: '600000',
};
/** The first check for expired classes begins ten seconds after the start. */
const START_UP_MS = 11_000;

/** All classes share the secret. */
type Stored = { readonly classes: readonly StoredCopy[]; readonly secret: string };
/** By request: the server's processor time, and the median time until the reply. */
type Costs = Map<string, { readonly cpuMs: number; readonly replyMs: number }>;

export const classCount: Bench = {
  name: 'class-count',
  text: `The server's processor time for a request about one class, beside ${MANY} stored classes and beside ${FEW}; mean of ${REQUESTS} requests, once the start is over`,
  async run() {
    const { classes, secret } = await teachClasses();
    const rows: Row[] = [];
    for (const [store, measure] of [
      ['folder', measureFolder],
      ['Redis', measureRedis],
    ] as const) {
      const few = await measure({ classes: classes.slice(-FEW), secret });
      const many = await measure({ classes, secret });
      for (const [request, { cpuMs, replyMs }] of many) {
        const base = few.get(request) ?? { cpuMs: NaN, replyMs: NaN };
        const note = `${cpuMs.toFixed(1)} ms against ${base.cpuMs.toFixed(1)}; reply after ${replyMs.toFixed(1)} ms against ${base.replyMs.toFixed(1)}; target 2`;
        rows.push(row(`${store}: ${request}`, cpuMs / base.cpuMs, 'times', note));
      }
    }
    return rows;
  },
};

function teachClasses(): Promise<Stored> {
  return withServer({}, async (server, crowd) => {
    const { code, secret } = await server.openClass(FORM);
    await crowd.do('join', server.url, code, STUDENTS);
    await server.kill();
    // None is old enough for retention to read it.
    const classes = multiplyClass(server.folder, MANY).map((one) => ({ ...one, touched: Date.now() }));
    return { classes, secret };
  });
}

function measureFolder(stored: Stored): Promise<Costs> {
  const server = new Server(SETTINGS);
  storeInFolder(server.folder, stored.classes);
  return measure(server, stored);
}

async function measureRedis(stored: Stored): Promise<Costs> {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorum-call-bench-redis-'));
  const redis = await startRedisIn(folder);
  try {
    await storeInRedis(redis.url, stored.classes);
    return await measure(new Server({ ...SETTINGS, REDIS_URL: redis.url }), stored);
  } finally {
    await redis.signal('SIGTERM');
    rmSync(folder, { recursive: true, force: true });
  }
}

async function measure(server: Server, { classes, secret }: Stored): Promise<Costs> {
  const send = async (method: string, route: string, status: number): Promise<void> => {
    const response = await fetch(server.url + route, {
      method,
      headers: { authorization: `Bearer ${secret}` },
    });
    const text = await response.text();
    if (response.status !== status) throw new Error(`${method} ${route}: ${response.status} ${text}`);
  };
  const requests: Record<string, (one: StoredCopy) => Promise<unknown>> = {
    'open a class': () => server.openClass(FORM),
    'find one by its code': ({ code }) => send('GET', `/api/classrooms/${code}/gradebook`, 200),
    'find one by its ID': ({ id }) => send('GET', `/api/classes/${id}`, 200),
    'a wrong code': () => send('GET', '/api/classrooms/ZZZZZZ', 404),
    'a wrong ID': () => send('GET', '/api/classes/2026-01-01-zzzzzzzz', 404),
    'export one': ({ id }) => send('GET', `/api/classes/${id}/export`, 200),
    'delete one': ({ id }) => send('DELETE', `/api/classes/${id}`, 204),
  };
  const costs: Costs = new Map();
  try {
    await server.start();
    await sleep(START_UP_MS);
    await untilIdle(server);
    for (const [name, request] of Object.entries(requests)) {
      const cpuBefore = server.cpuMs;
      const times: number[] = [];
      for (const one of classes.slice(-REQUESTS)) {
        const sentAt = performance.now();
        await request(one);
        times.push(performance.now() - sentAt);
      }
      costs.set(name, { cpuMs: (server.cpuMs - cpuBefore) / REQUESTS, replyMs: median(times) });
    }
  } finally {
    await server.remove();
  }
  return costs;
}

async function untilIdle(server: Server): Promise<void> {
  for (let before = -Infinity; server.cpuMs - before > 30; await sleep(1000)) before = server.cpuMs;
}
