import { copyFileSync, linkSync, readdirSync, readFileSync, utimesSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { drawRoomCode } from '#shared/classroom/room-code.ts';
import { createChance } from '../support/runs.ts';
import { median, monotonicMs, percentile, row } from './measure.ts';
import { recordedHour } from './recording.ts';
import type { Bench, Row } from './report.ts';
import { withServer } from './support/server.ts';

const WRITE_EVERY_MS = 20_000;
const STUDENTS = Number(process.env['STUDENTS'] ?? 300);

type Case = {
  readonly classes: number;
  readonly students: number;
  /** Recordings of other classes in the same folder, 13 MB each. */
  readonly others: number;
  /** How long the classes run before each kill. The times differ, to hit different points between two snapshots. */
  readonly runsMs: readonly number[];
};

export const restart: Bench = {
  name: 'restart',
  text: 'A server with one large etcd cluster is killed and restarted five times; clients reconnect as the page does',
  run: () =>
    measure({ classes: 1, students: STUDENTS, others: 0, runsMs: [25_000, 7000, 12_000, 18_000, 9000] }),
};

export const restartMany: Bench = {
  name: 'restart-many',
  text: 'A server with many etcd classes, or many stored recordings, is killed and restarted',
  run: async () => [
    ...(await measure({ classes: 20, students: 10, others: 0, runsMs: [20_000] })),
    ...(await measure({ classes: 1, students: 30, others: 500, runsMs: [5000] })),
  ],
};

function measure({ classes, students, others, runsMs }: Case): Promise<Row[]> {
  return withServer({}, async (server, crowd) => {
    for (let i = 0; i < classes; i++) {
      const { code } = await server.openClass({ system: 'etcd', nodes: students });
      await crowd.do('join', server.url, code, students);
    }
    addRecordings(server.folder, others);
    const [listening, back, cpu]: [number[], number[], number[]] = [[], [], []];
    for (const runMs of runsMs) {
      await crowd.do('work', runMs, WRITE_EVERY_MS);
      await server.kill();
      const delays = await crowd.delays('seat', classes * students, async () => {
        const began = monotonicMs();
        await server.start();
        listening.push(monotonicMs() - began);
      });
      back.push(percentile(delays, 0.99));
      cpu.push(server.cpuMs);
    }
    const name = `${classes} × ${students} students${others === 0 ? '' : `, ${others} other recordings`}`;
    const runs = `slowest of ${back.map(Math.round).join(', ')}; `;
    const note = `${back.length > 1 ? runs : ''}server CPU up to ${Math.max(...cpu)} ms`;
    return [
      row(`${name}: listening`, median(listening), 'ms', 'from the start of the process'),
      row(`${name}: 99% are back`, Math.max(...back), 'ms', note),
    ];
  });
}

/** Links to one recording of an hour ago, each with a classroom file and a room code of its own. */
function addRecordings(folder: string, count: number): void {
  if (count === 0) return;
  const ending = '.people.json';
  const known = readdirSync(folder).find((name) => name.endsWith(ending)) ?? '';
  const people = readFileSync(path.join(folder, known), 'utf8');
  const original = path.join(folder, 'other-0.jsonl');
  const anHourAgo = Date.now() / 1000 - 3600;
  copyFileSync(recordedHour('dynamo'), original);
  utimesSync(original, anHourAgo, anHourAgo);
  const chance = createChance(3);
  for (let i = 0; i < count; i++) {
    if (i > 0) linkSync(original, path.join(folder, `other-${i}.jsonl`));
    const text = people.replace(/"code":"\w+"/, `"code":"${drawRoomCode(chance)}"`);
    writeFileSync(path.join(folder, `other-${i}${ending}`), text);
  }
}
