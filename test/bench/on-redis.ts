import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { startRedisIn } from '../support/redis-process.ts';
import { measureClassroom, type Figures } from './classroom.ts';
import { median } from './measure.ts';
import type { Bench, Row } from './report.ts';

const ROUNDS = 3;
const SEATS = 300;

const FIGURES = [
  ['everybody has joined', 'joinMs'],
  ['a pause on every phone, p99', 'pauseMs'],
  ['a partition on every screen, p99', 'cutMs'],
] as const;

/** The same class with its recording in Redis and in a folder, in turns: a machine is not equally fast all the time. */
export const onRedis: Bench = {
  name: 'redis',
  text: `An etcd class of ${SEATS} stored in Redis, compared with a folder; median of ${ROUNDS}`,
  async run() {
    const folder = mkdtempSync(path.join(tmpdir(), 'quorum-call-bench-redis-'));
    const redis = await startRedisIn(folder);
    const measured: { readonly inRedis: Figures; readonly inFolder: Figures }[] = [];
    try {
      for (let round = 0; round < ROUNDS; round++) {
        const inFolder = await measureClassroom(SEATS, 'etcd');
        measured.push({ inFolder, inRedis: await measureClassroom(SEATS, 'etcd', { REDIS_URL: redis.url }) });
      }
    } finally {
      await redis.signal('SIGTERM');
      rmSync(folder, { recursive: true, force: true });
    }
    return FIGURES.map(([figure, key]): Row => {
      const inRedis = median(measured.map((one) => one.inRedis[key]));
      const inFolder = median(measured.map((one) => one.inFolder[key]));
      const note = `${(inRedis / inFolder).toFixed(2)} × the folder's ${Math.round(inFolder)} ms`;
      return { figure, value: Math.round(inRedis), unit: 'ms', note };
    });
  },
};
