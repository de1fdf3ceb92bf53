import { setTimeout as sleep } from 'node:timers/promises';
import type { PresenterNotes, Slide } from '../../shared/teaching/slide.ts';
import { monotonicMs, percentile, row } from './measure.ts';
import type { Bench, Row } from './report.ts';
import { measureBare, timesBare, type Bare } from './support/bare.ts';
import type { Crowd } from './support/crowd.ts';
import { cue, withServer, type Instructor, type Server } from './support/server.ts';

const STUDENTS = 1000;
/** etcd, whose heartbeats make it the busiest system. */
const LESSON = '01-who-may-write';
/** How long the teacher stays on a slide that has finished playing. */
const TALK_MS = 500;
const SCENE_MAX_MS = 120_000;

export const lecture: Bench = {
  name: 'lecture',
  text: `Lesson ${LESSON} with ${STUDENTS} students on one process with default settings`,
  async run() {
    const bare = await measureBare(STUDENTS);
    return [...bare.rows, ...(await withServer({}, (server, crowd) => measure(server, crowd, bare)))];
  },
};

async function measure(server: Server, crowd: Crowd, bare: Bare): Promise<Row[]> {
  const room = await server.openClass({ lesson: LESSON });
  const teacher = new Teacher();
  await server.openConsole(room, (instructor) => teacher.use(instructor));
  await crowd.do('openScreens', server.url, room.code, 1);
  await teacher.nextSlide();
  const emptyKb = server.memoryKb();
  const emptyCpuMs = server.cpuMs;
  const joinMs = await crowd.do('join', server.url, room.code, STUDENTS);
  const joinCpuMs = server.cpuMs - emptyCpuMs;
  const joinedKb = server.memoryKb() - emptyKb;

  const began = { at: monotonicMs(), cpuMs: server.cpuMs };
  const steps: number[] = [];
  const votes: number[] = [];
  while ((await teacher.nextSlide()) !== 'result') {
    steps.push(...(await crowd.delays('step', STUDENTS, () => teacher.pressNext())));
    if (teacher.isAtQuestion) votes.push(await crowd.do('vote'));
  }
  const grades = await crowd.delays('grade', STUDENTS, () => teacher.pressNext());
  const busy = (server.cpuMs - began.cpuMs) / (monotonicMs() - began.at);
  const peakKb = server.memoryKb('VmHWM') - emptyKb;

  await server.kill();
  const returns = await crowd.delays('seat', STUDENTS, () => server.start());
  const restartCpuMs = server.cpuMs;
  const stepMs = percentile(steps, 0.99);
  return [
    row(
      'everybody has joined',
      joinMs,
      'ms',
      `${timesBare(joinMs, bare.joinMs)}; target 2 ×; server CPU ${joinCpuMs} ms`,
    ),
    row(
      'a question or step on every phone, p99',
      stepMs,
      'ms',
      `${timesBare(stepMs, bare.broadcastMs)}; target 2 ×`,
    ),
    row('simultaneous votes are stored', Math.max(...votes), 'ms', 'target 1,000'),
    row('grades on every phone', Math.max(...grades), 'ms', 'target 2,000'),
    row('server memory per student, after joining', joinedKb / STUDENTS, 'kB', 'RSS growth; target 150'),
    row('server memory per student, peak', peakKb / STUDENTS, 'kB', 'RSS growth; target 150'),
    row('server CPU during the lesson', 100 * busy, '%', 'of one core'),
    row(
      '99% are back after a restart',
      percentile(returns, 0.99),
      'ms',
      `from the start of the process; target 5,000; server CPU ${restartCpuMs} ms`,
    ),
  ];
}

/** Presses Next, by what the console shows. */
class Teacher {
  #instructor: Instructor | null = null;
  #slide: Slide | null = null;
  #notes: PresenterNotes | null = null;

  get isAtQuestion(): boolean {
    return this.#slide?.content.kind === 'question';
  }

  /** The lobby has no picture until bots have played the lesson. */
  get #isRehearsing(): boolean {
    return this.#slide?.content.kind === 'lobby' && this.#slide.content.scene === null;
  }

  use(instructor: Instructor): void {
    this.#instructor = instructor;
    instructor.on('slide', ({ slide, notes }) => ([this.#slide, this.#notes] = [slide, notes]));
  }

  /** Waits until the scene has been played in every cluster. Returns the kind of the slide that follows. */
  async nextSlide(): Promise<Slide['content']['kind']> {
    for (const until = monotonicMs() + SCENE_MAX_MS; monotonicMs() < until; await sleep(50)) {
      const next = this.#notes?.next;
      if (next?.does !== 'slide' || this.#isRehearsing) continue;
      await sleep(TALK_MS);
      return next.to;
    }
    throw new Error(`slide ${this.#slide?.index} did not finish`);
  }

  async pressNext(): Promise<void> {
    if (this.#instructor === null || this.#slide === null || this.#notes === null)
      throw new Error('the console shows no lesson');
    await cue(this.#instructor, {
      kind: 'slide',
      move: 'next',
      act: this.#notes.act,
      from: this.#slide.index,
    });
  }
}
