import * as v from 'valibot';
import { Cue } from '#shared/wire/classroom.ts';
import { percentile, row } from './measure.ts';
import type { Bench } from './report.ts';
import { cue, cutDelays, withServer } from './support/server.ts';

const STUDENTS = 300;
const CLUSTERS = 20;
const ACTS = 5;

export const acts: Bench = {
  name: 'acts',
  text: `Moving ${STUDENTS} students to a new cluster, and partitioning ${CLUSTERS} clusters of 10 at once`,
  run: () =>
    withServer({}, async (server, crowd) => {
      const room = await server.openClass({ system: 'etcd', nodes: STUDENTS });
      const instructor = await server.openConsole(room);
      await crowd.do('join', server.url, room.code, STUDENTS);
      await crowd.do('openScreens', server.url, room.code, CLUSTERS);
      const startAct = async (forms: readonly object[]): Promise<number> => {
        const act = v.parse(Cue, { kind: 'act', forms, overflow: 'share' });
        return Math.max(...(await crowd.delays('seat', STUDENTS, () => cue(instructor, act))));
      };
      const firstKb = server.memoryKb();
      const times: number[] = [];
      for (let act = 0; act < ACTS; act++)
        times.push(await startAct([{ system: act % 2 === 0 ? 'dynamo' : 'etcd', nodes: STUDENTS }]));
      const growth = server.memoryKb() / firstKb;
      const splitMs = await startAct(Array.from({ length: CLUSTERS }, () => ({ system: 'etcd', nodes: 10 })));
      await crowd.do('spreadScreens');
      const cutMs = percentile(await cutDelays(instructor, crowd, CLUSTERS), 0.99);
      return [
        row(`everybody is in the next act, slowest of ${ACTS}`, Math.max(...times), 'ms', 'target 2,000'),
        row(`server memory after ${ACTS} acts`, growth, '× the first', 'target 2'),
        row(`everybody is in one of ${CLUSTERS} clusters`, splitMs, 'ms', 'target 2,000'),
        row(`a partition of all clusters on ${CLUSTERS} screens, p99`, cutMs, 'ms', 'target 250'),
      ];
    }),
};
