import { setTimeout as sleep } from 'node:timers/promises';
import { cellKey } from '#shared/boards/canvas/picture.ts';
import { CANVAS_SETUPS } from '#shared/boards/canvas/setups.ts';
import { LiveClass } from './canvas/live-class.ts';
import { median, monotonicMs, percentile, row } from './measure.ts';
import type { Bench, Row } from './report.ts';
import { cue, withServer } from './support/server.ts';

const { STUDENTS = '30,1000' } = process.env;
const PING_EVERY_MS = 250;

export const slowMotion: Bench = {
  name: 'slow-motion',
  text: 'After rounds 1 and 2 of the live class, the wall shows a slow motion, and then every phone asks for its own',
  async run() {
    const rows: Row[] = [];
    for (const students of STUDENTS.split(',').map(Number)) rows.push(...(await measure(students)));
    return rows;
  },
};

function measure(students: number): Promise<Row[]> {
  return withServer({}, async (server, crowd) => {
    const live = await LiveClass.open(server, crowd, {
      students,
      paintMs: 12_000,
      phones: 0,
      screen: 'wall',
    });
    const { screen, teacher } = live.controls;
    const rows: Row[] = [];
    try {
      for (const setup of CANVAS_SETUPS.slice(0, 2)) {
        const { strokes, drawingDelays, catchUpMs } = await live.playRound(setup);
        const pressedAt = monotonicMs();
        await cue(teacher.socket, { kind: 'slow-motion' });
        await screen.shows('Slow motion');
        rows.push(
          row(`${students} students, ${setup.system}: on the wall after`, monotonicMs() - pressedAt, 'ms'),
        );

        const chosenAt = monotonicMs();
        const key = cellKey(teacher.canvas.picture, strokes.at(-1)?.cell ?? 0);
        await cue(teacher.socket, { kind: 'slow-motion', key });
        rows.push(row('  any other request', monotonicMs() - chosenAt, 'ms'));

        const asking = crowd.do('askForJourneys');
        const isDone = asking.then(() => true);
        const pings: number[] = [];
        do {
          const sentAt = monotonicMs();
          await teacher.socket.emitWithAck('ping', {});
          pings.push(monotonicMs() - sentAt);
        } while (!(await Promise.race([isDone, sleep(PING_EVERY_MS, false)])));
        const waits = await asking;
        rows.push(
          row('  on the phones, median', median(waits), 'ms', `${waits.length} had a request`),
          row('    at most', Math.max(...waits), 'ms'),
          row('  meanwhile the console waits at most', Math.max(...pings), 'ms'),
          row('  before: a stroke on the wall, p99', percentile(drawingDelays, 0.99), 'ms'),
          row('  before: the class can go on after the heal', catchUpMs, 'ms'),
        );
      }
      rows.push(row('  server memory, peak', server.memoryKb('VmHWM') / 1024, 'MB'));
    } finally {
      await live.close();
    }
    return rows;
  });
}
