import { median, monotonicMs, percentile, row } from './measure.ts';
import type { Bench, Row } from './report.ts';
import { measureBare, type Bare } from './support/bare.ts';
import type { Crowd } from './support/crowd.ts';
import { markPhase } from './support/profile.ts';
import { withServer, type Server } from './support/server.ts';
import { openLesson } from './support/teacher.ts';

const STUDENTS = 1000;
/** etcd, whose heartbeats make it the busiest system. */
const LESSON = '01-who-may-write';
/** Bare Socket.IO alone varies by half between runs, so each run is compared with a baseline taken just before it. */
const RUNS = Number(process.env['RUNS'] ?? 3);

export const lecture: Bench = {
  name: 'lecture',
  text: `Lesson ${LESSON} with ${STUDENTS} students on one process with default settings; medians of ${RUNS} paired runs`,
  async run() {
    const runs: Row[][] = [];
    for (let run = 0; run < RUNS; run++) {
      const bare = await measureBare(STUDENTS);
      runs.push([...bare.rows, ...(await withServer({}, (server, crowd) => measure(server, crowd, bare)))]);
    }
    return medians(runs);
  },
};

/** Each figure's median. Its note lists the single runs. */
function medians(runs: readonly (readonly Row[])[]): Row[] {
  return (runs[0] ?? []).map((first, i) => {
    const values = runs.map((rows) => rows[i]?.value ?? NaN);
    const note = [first.note, `runs: ${values.join(', ')}`].filter((part) => part !== '').join('; ');
    return { ...first, value: median(values), note };
  });
}

async function measure(server: Server, crowd: Crowd, bare: Bare): Promise<Row[]> {
  const { code, teacher } = await openLesson(server, crowd, LESSON);
  const emptyKb = server.memoryKb();
  const emptyCpuMs = server.cpuMs;
  markPhase('join');
  const joinMs = await crowd.do('join', server.url, code, STUDENTS);
  const joinCpuMs = server.cpuMs - emptyCpuMs;
  const joinedKb = server.memoryKb() - emptyKb;

  markPhase('lesson');
  const began = { characters: await server.sentCharacters(), at: monotonicMs(), cpuMs: server.cpuMs };
  const steps: number[] = [];
  const votes: number[] = [];
  while ((await teacher.nextSlide()) !== 'result') {
    steps.push(...(await crowd.delays('step', STUDENTS, () => teacher.pressNext())));
    if (teacher.isAtQuestion) votes.push(await crowd.do('vote'));
  }
  const grades = await crowd.delays('grade', STUDENTS, () => teacher.pressNext());
  const lessonCpuMs = server.cpuMs - began.cpuMs;
  const busy = lessonCpuMs / (monotonicMs() - began.at);
  const characters = (await server.sentCharacters()) - began.characters;
  const peakKb = server.memoryKb('VmHWM') - emptyKb;

  markPhase('restart');
  await server.kill();
  const returns = await crowd.delays('seat', STUDENTS, () => server.start());
  const restartCpuMs = server.cpuMs;
  const [stepMs, returnMs] = [percentile(steps, 0.99), percentile(returns, 0.99)];
  return [
    row('everybody has joined', joinMs, 'ms'),
    row('  compared with bare', joinMs / bare.joinMs, '×', 'target 2'),
    row('  server CPU', joinCpuMs, 'ms'),
    row('a question or step on every phone, p99', stepMs, 'ms'),
    row('  compared with bare', stepMs / bare.broadcastMs, '×', 'target 2'),
    row('simultaneous votes are stored', Math.max(...votes), 'ms', 'target 1,000'),
    row('grades on every phone', Math.max(...grades), 'ms', 'target 2,000'),
    row('server memory per student, after joining', joinedKb / STUDENTS, 'kB', 'RSS growth; target 150'),
    row('server memory per student, peak', peakKb / STUDENTS, 'kB', 'RSS growth; target 150'),
    row('server CPU during the lesson', lessonCpuMs, 'ms', 'all threads'),
    row('  share of one core', 100 * busy, '%', 'target 50'),
    row('sent during the lesson', characters / 1e6, 'MB'),
    row('99% are back after a restart', returnMs, 'ms', 'from the start of the process'),
    row('  compared with bare joining', returnMs / bare.joinMs, '×', 'target 2.5'),
    row('  server CPU', restartCpuMs, 'ms'),
  ];
}
