import { percentile, row } from './measure.ts';
import type { Bench, Row } from './report.ts';
import { Crowd } from './support/crowd.ts';
import { withServer, type Server } from './support/server.ts';

const STUDENTS = 30;
const VISITORS = 15;
const WRITE_EVERY_MS = 500;
/** Long enough for the visitors to use up the burst of the rate limit. */
const FOR_MS = 12_000;
const CASES = [
  { name: 'visitors join and leave', flood: 0 },
  { name: 'visitors send 2,000 messages at once', flood: 2000 },
];

export const arrivals: Bench = {
  name: 'arrivals',
  text: `${STUDENTS} students write to etcd while ${VISITORS} visitors with the room code connect in a loop`,
  run: () =>
    withServer({}, async (server, students) => {
      const { code } = await server.openClass({ system: 'etcd', nodes: STUDENTS + VISITORS });
      await students.do('join', server.url, code, STUDENTS);
      const rows = await measureWrites('no visitors', students, server);
      const visitors = new Crowd();
      try {
        for (const { name, flood } of CASES) {
          const [{ visits, refused }, writes] = await Promise.all([
            visitors.do('comeAndGo', { url: server.url, code, visitors: VISITORS, flood, forMs: FOR_MS }),
            measureWrites(name, students, server),
          ]);
          rows.push(...writes, row(`${name}: admitted`, visits, 'times', `${refused} refused`));
        }
      } finally {
        visitors.stop();
      }
      return rows;
    }),
};

async function measureWrites(name: string, students: Crowd, server: Server): Promise<Row[]> {
  const before = server.cpuMs;
  const times = await students.do('work', FOR_MS, WRITE_EVERY_MS);
  const busy = Math.round((100 * (server.cpuMs - before)) / FOR_MS);
  return [
    row(`${name}: acknowledgement, median`, percentile(times, 0.5), 'ms', `${times.length} requests`),
    row(`${name}: acknowledgement, p99`, percentile(times, 0.99), 'ms', `server CPU ${busy}%`),
  ];
}
