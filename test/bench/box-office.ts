import { median, monotonicMs, percentile, row } from './measure.ts';
import type { Bench } from './report.ts';
import { withServer } from './support/server.ts';
import { openLesson } from './support/teacher.ts';

const STUDENTS = 1000;
const LESSON = '31-box-office';
/** Faster than a real class, so that the load is higher. */
const THINK_MS = { min: 1000, max: 3000 };

export const boxOffice: Bench = {
  name: 'box-office',
  text: `Lesson ${LESSON} with ${STUDENTS} students who think for 1 to 3 s, from the practice to the end of the first round`,
  run: () =>
    withServer({}, async (server, crowd) => {
      const { code, teacher } = await openLesson(server, crowd, LESSON);
      await crowd.do('join', server.url, code, STUDENTS);
      await crowd.do('startDeciding', THINK_MS.min, THINK_MS.max);
      const began = { at: monotonicMs(), cpuMs: server.cpuMs };
      while ((await teacher.nextSlide()) !== 'debrief') await teacher.pressNext();
      const elapsedMs = monotonicMs() - began.at;
      const roundTrips = await crowd.do('decisionRoundTrips');
      return [
        row('decisions', roundTrips.length, 'in all', `in ${Math.round(elapsedMs / 1000)} s`),
        row('a decision is acknowledged, median', median(roundTrips), 'ms'),
        row('a decision is acknowledged, p99', percentile(roundTrips, 0.99), 'ms', 'target 200'),
        row('server CPU', (100 * (server.cpuMs - began.cpuMs)) / elapsedMs, '%', 'of one core'),
      ];
    }),
};
