import { percentile, row } from './measure.ts';
import type { Bench, Row } from './report.ts';
import { measureBare, timesBare } from './support/bare.ts';
import { command, cutDelays, withServer } from './support/server.ts';

/** Walls and further consoles: each replays the whole cluster itself. */
const SCREENS = 10;
const CASES = [
  { students: 300, systems: ['etcd'] },
  { students: 1000, systems: ['etcd', 'dynamo'] },
];

export const classroom: Bench = {
  name: 'classroom',
  text: 'Free play in one large cluster, compared with bare Socket.IO with as many clients',
  async run() {
    const rows: Row[] = [];
    for (const { students, systems } of CASES) {
      const bare = await measureBare(students);
      rows.push(...bare.rows);
      for (const system of systems) {
        const { joinMs, pauseMs, cutMs, memoryKb, inputs } = await measureClassroom(students, system);
        const name = `${system}, ${students} students`;
        rows.push(
          row(`${name}: everybody has joined`, joinMs, 'ms', timesBare(joinMs, bare.joinMs)),
          row(`${name}: a pause on every phone, p99`, pauseMs, 'ms', timesBare(pauseMs, bare.broadcastMs)),
          row(`${name}: a partition on ${SCREENS} screens, p99`, cutMs, 'ms'),
          row(`${name}: server memory per student`, memoryKb, 'kB', 'RSS growth'),
          row(`${name}: node inputs sent`, inputs, 'per second', 'at 10 × speed'),
        );
      }
    }
    return rows;
  },
};

export type Figures = Readonly<Record<'joinMs' | 'pauseMs' | 'cutMs' | 'memoryKb' | 'inputs', number>>;

export function measureClassroom(
  students: number,
  system: string,
  settings: Readonly<Record<string, string>> = {},
): Promise<Figures> {
  return withServer({ MAX_NODES: '1000', ...settings }, async (server, crowd) => {
    const room = await server.openClass({ system, nodes: students });
    const instructor = await server.openConsole(room);
    const emptyKb = server.memoryKb();
    const joinMs = await crowd.do('join', server.url, room.code, students, 'plain');
    await crowd.do('openScreens', server.url, room.code, SCREENS);
    const memoryKb = (server.memoryKb() - emptyKb) / students;
    const pauses: number[] = [];
    for (let round = 0; round < 10; round++) {
      const hold = { kind: 'hold', held: round % 2 === 0 } as const;
      pauses.push(...(await crowd.delays('class', students, () => command(instructor, hold))));
    }
    const cutMs = percentile(await cutDelays(instructor, crowd, SCREENS), 0.99);
    await command(instructor, { kind: 'pace', perMille: 10_000 });
    const { inputs } = await crowd.do('count', 3000);
    return { joinMs, pauseMs: percentile(pauses, 0.99), cutMs, memoryKb, inputs };
  });
}
