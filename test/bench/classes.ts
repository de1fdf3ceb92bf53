import { percentile, row } from './measure.ts';
import type { Bench, Row } from './report.ts';
import { withServer } from './support/server.ts';

const STUDENTS = 25;
const WRITE_EVERY_MS = 10_000;
/** Long enough for every class to take a checkpoint. */
const WARM_UP_MS = 10_000;
const MEASURED_MS = 20_000;
const CASES = [
  { system: 'etcd', count: 20 },
  { system: 'cassandra', count: 80 },
] as const;

export const classes: Bench = {
  name: 'classes',
  text: `Classes of ${STUDENTS} on one process; each student sends a write every ${WRITE_EVERY_MS / 1000} s`,
  async run() {
    const rows: Row[] = [];
    for (const { system, count } of CASES) rows.push(await measure(system, count));
    return rows;
  },
};

function measure(system: string, count: number): Promise<Row> {
  return withServer({ CREATE_PER_HOUR: '100000', LAG_MAX_MS: '60000' }, async (server, crowd) => {
    for (let i = 0; i < count; i++) {
      const { code } = await server.openClass({ system, nodes: STUDENTS });
      await crowd.do('join', server.url, code, STUDENTS);
    }
    await crowd.do('work', WARM_UP_MS, WRITE_EVERY_MS);
    const before = server.cpuMs;
    const times = await crowd.do('work', MEASURED_MS, WRITE_EVERY_MS);
    const busy = (server.cpuMs - before) / MEASURED_MS;
    const [median, p99] = [0.5, 0.99].map((share) => Math.round(percentile(times, share)));
    const note = `acknowledgement: median ${median} ms, p99 ${p99} ms`;
    return row(`${count} classes of ${system}: server CPU`, 100 * busy, '% of one core', note);
  });
}
