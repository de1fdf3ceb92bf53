import { expect, test } from 'vitest';
import { LessonLibrary } from '#server/classrooms/teaching/lesson-library.ts';
import { Cancelled, QueueFull } from '#server/jobs/errors.ts';
import { JobPool } from '#server/jobs/pool.ts';
import { JOB_LIMITS } from '#server/jobs/queue.ts';
import { FakeClock } from '../support/clock.ts';
import { EXAMPLE } from '../teaching/example.ts';

/** A pool whose threads do nothing until the test makes them report. A job's input is its name. */
function openPool() {
  const clock = new FakeClock();
  const threads = [];
  const pool = new JobPool((report) => {
    const thread = { report, input: null, isStopped: false };
    threads.push(thread);
    return {
      run: ({ input, memory }) => Object.assign(thread, { input, memory }),
      stop: () => (thread.isStopped = true),
    };
  }, clock);
  const busy = () => threads.filter(({ input, isStopped }) => input !== null && !isStopped);
  return {
    clock,
    pool,
    threads,
    running: () => busy().map(({ input }) => input),
    /** Resolves to the job's output or its error. */
    submit: (kind, id, name = id) =>
      pool
        .jobsFor({ kind, id })
        .run('checkFile', name)
        .catch((error) => error),
    finish(name: string) {
      const thread = busy().find(({ input }) => input === name);
      thread.input = null;
      thread.report({ kind: 'done', output: `${name} done` });
    },
  };
}

test('one sender has one thread, all senders together two, and classes keep the others', async () => {
  const { submit, running, finish } = openPool();
  const first = submit('upload', 'a', 'a1');
  for (const [id, name] of [
    ['a', 'a2'],
    ['b', 'b1'],
    ['c', 'c1'],
  ])
    void submit('upload', id, name);
  expect(running()).toEqual(['a1', 'b1']);
  for (const id of ['x', 'y', 'z']) void submit('class', id);
  expect(running()).toEqual(['a1', 'b1', 'x', 'y']);
  finish('x');
  expect(running()).toEqual(['a1', 'b1', 'z', 'y']);
  finish('a1');
  expect(await first).toBe('a1 done');
});

test('after a long job, its owner goes behind those who came later', async () => {
  const { submit, running, finish, clock } = openPool();
  for (const id of ['a', 'b', 'c', 'd']) {
    void submit('class', id, `${id}1`);
    void submit('class', id, `${id}2`);
  }
  await clock.pass(5000);
  void submit('class', 'light');
  finish('a1');
  expect(running()).toEqual(['light', 'b1', 'c1', 'd1']);
  finish('light');
  expect(running()).toContain('a2');
});

test.each(['upload', 'class'] as const)('the %s queue is bounded for one owner and in all', async (kind) => {
  const { submit, finish } = openPool();
  const { jobs, jobsPerOwner } = JOB_LIMITS[kind];
  for (let i = 0; i < jobsPerOwner; i++) void submit(kind, 'greedy');
  expect(await submit(kind, 'greedy')).toBeInstanceOf(QueueFull);
  for (let i = jobsPerOwner; i < jobs; i++) void submit(kind, `owner ${i}`);
  expect(await submit(kind, 'late')).toBeInstanceOf(QueueFull);
  finish('greedy');
  expect(
    await Promise.race([submit(kind, 'late'), new Promise((resolve) => setImmediate(resolve, 'waits'))]),
  ).toBe('waits');
});

test('cancelling ends the running thread and the waiting jobs of that group only', async () => {
  const { pool, submit, running, threads } = openPool();
  const jobs = pool.jobsFor({ kind: 'class', id: 'a' });
  const run = (name) => jobs.run('checkFile', name).catch((error) => error);
  const cancelled = [run('running'), run('waiting')];
  void submit('class', 'a', 'next lesson');
  jobs.cancel();
  expect(await Promise.all([...cancelled, run('later')])).toEqual(Array(3).fill(new Cancelled()));
  expect(threads[0].isStopped).toBe(true);
  expect(running()).toEqual(['next lesson']);
});

test('a file that reaches the time limit is refused with its place, and the next job starts', async () => {
  const { pool, clock, threads, submit, running } = openPool();
  const jobs = pool.jobsFor({ kind: 'upload', id: 'a' });
  const loaded = new LessonLibrary(300).load(EXAMPLE, jobs).catch((error) => error.message);
  void submit('upload', 'a', 'next');
  threads[0].report({ kind: 'place', place: 'choices[1]' });
  await clock.pass(60_000);
  expect(await loaded).toMatch('lesson.choices[1]: takes longer to check than the limit of 60 seconds');
  // A result that was already on its way is ignored.
  threads[0].report({ kind: 'done', output: null });
  expect(running()).toEqual(['next']);
});

test('a thread is reused, replaced after a failure, and ended when idle or closed', async () => {
  const { pool, clock, threads, submit, finish } = openPool();
  void submit('class', 'a');
  finish('a');
  const failed = submit('class', 'b');
  expect(threads).toHaveLength(1);
  threads[0].report({ kind: 'failed', message: 'a bug' });
  expect((await failed).message).toBe('the task checkFile failed: a bug');
  void submit('class', 'c');
  finish('c');
  expect(threads.map(({ isStopped }) => isStopped)).toEqual([true, false]);
  await clock.pass(300_000);
  const last = submit('class', 'd');
  expect(threads.map(({ isStopped }) => isStopped)).toEqual([true, true, false]);
  pool.close();
  expect([await last, threads[2].isStopped]).toEqual([new Cancelled(), true]);
});

test('a thread that cannot be started fails its job and no other', async () => {
  const pool = new JobPool(() => {
    throw new Error('EAGAIN');
  }, new FakeClock());
  const jobs = pool.jobsFor({ kind: 'class', id: 'a' });
  for (let i = 0; i <= JOB_LIMITS.class.jobsPerOwner; i++)
    await expect(jobs.run('checkFile', null)).rejects.toThrow('could not start a job: Error: EAGAIN');
});

test('a session keeps its thread, beside its class’s other jobs, until it is cancelled', async () => {
  const { pool, threads, finish } = openPool();
  const jobs = pool.jobsFor({ kind: 'class', id: 'a' });
  const session = jobs.openSession('trace');
  const placeOf = (group, name: string): string => {
    void group.run('checkFile', name);
    const index = threads.findIndex(({ input }) => input === name);
    finish(name);
    return `${index} ${threads[index].memory}`;
  };
  expect([placeOf(session, 's1'), placeOf(jobs, 'j1'), placeOf(session, 's2')]).toEqual([
    '0 clear',
    '1 clear',
    '0 resume',
  ]);
  session.cancel();
  expect(placeOf(jobs, 'j2')).toBe('0 clear');

  const running = jobs.openSession('trace').run('checkFile', 's3');
  jobs.cancel();
  await expect(running).rejects.toThrow(Cancelled);
  await expect(jobs.openSession('trace').run('checkFile', 's4')).rejects.toThrow(Cancelled);
});

test('many sessions share four threads, and none gets another’s work', () => {
  const { pool, threads, finish, submit } = openPool();
  const sessions = [...'abcde'].map((id) => pool.jobsFor({ kind: 'class', id }).openSession('trace'));
  const memoryOf = (name: string): string => {
    const { memory } = threads.find(({ input }) => input === name);
    finish(name);
    return memory;
  };
  const uses = [0, 1, 2, 3, 4, 1, 0].map((index) => {
    void sessions[index].run('checkFile', 'job');
    return memoryOf('job');
  });
  expect(uses).toEqual(['clear', 'clear', 'clear', 'clear', 'clear', 'resume', 'clear']);
  void submit('class', 'other');
  expect([memoryOf('other'), threads.length]).toEqual(['leave', 4]);
});
