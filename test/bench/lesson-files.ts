import { loadavg } from 'node:os';
import { HEAVY } from '../support/heavy-lessons.ts';
import { percentile, row } from './measure.ts';
import type { Bench, Row } from './report.ts';
import type { Crowd } from './support/crowd.ts';
import { withServer, type Server } from './support/server.ts';

const STUDENTS = 30;
const WRITE_EVERY_MS = 1000;
const ROUND_MS = 5000;
const ROUNDS_ALONE = 4;
/** As many as a server checks at once. */
const SENDERS = 2;

export const lessonFiles: Bench = {
  name: 'lesson-files',
  text: `Acknowledgements in an etcd class of ${STUDENTS}, while the most expensive lesson files are checked`,
  // Behind one proxy, so that each sender can have an address of its own.
  run: () => withServer({ TRUSTED_PROXIES: '1' }, measure),
};

async function measure(server: Server, crowd: Crowd): Promise<Row[]> {
  const { code } = await server.openClass({ system: 'etcd', nodes: STUDENTS });
  await crowd.do('join', server.url, code, STUDENTS);
  const round = (): Promise<number[]> => crowd.do('work', ROUND_MS, WRITE_EVERY_MS);
  await round();
  const alone: number[] = [];
  for (let i = 0; i < ROUNDS_ALONE; i++) alone.push(...(await round()));
  const load = loadavg()[0]?.toFixed(1);

  const files = Object.entries(HEAVY);
  const checks: Row[] = [];
  const senders = Array.from({ length: SENDERS }, async (_, sender) => {
    for (let file; (file = files.shift()) !== undefined;) checks.push(await check(server, sender, ...file));
  });
  let isChecking = true;
  const checked = Promise.all(senders).finally(() => (isChecking = false));
  const during: number[] = [];
  while (isChecking) during.push(...(await round()));
  await checked;

  const acknowledgements = (name: string, times: number[], note: string): Row =>
    row(
      `acknowledgement ${name}, p99`,
      percentile(times, 0.99),
      'ms',
      `${note}; median ${percentile(times, 0.5).toFixed(1)} ms, longest ${Math.max(...times).toFixed(0)} ms, ${times.length} requests`,
    );
  return [
    acknowledgements('alone', alone, `load average ${load}`),
    acknowledgements('during the checks', during, 'target 50 ms'),
    ...checks,
    row('server memory at the peak', server.memoryKb('VmHWM') / 1024, 'MB'),
  ];
}

async function check(server: Server, sender: number, name: string, lesson: object): Promise<Row> {
  const startedAt = performance.now();
  const response = await fetch(`${server.url}/api/classrooms`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', 'x-forwarded-for': `192.0.2.${sender + 1}` },
    body: JSON.stringify({ lesson }),
  });
  const { error } = (await response.json()) as { error?: { message: string } };
  if (error !== undefined && !error.message.includes('limit')) throw new Error(`${name}: ${error.message}`);
  const outcome = error?.message.split(': ', 2).join(': ') ?? 'accepted';
  return row(`${name}: answered after`, (performance.now() - startedAt) / 1000, 's', outcome);
}
