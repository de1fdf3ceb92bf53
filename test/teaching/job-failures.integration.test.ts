import { afterEach, expect, test, vi } from 'vitest';
import { Grader } from '#server/classrooms/teaching/grader.ts';
import { Cancelled, JobAborted, QueueFull } from '#server/jobs/errors.ts';
import { startInlineThread } from '#server/jobs/inline-thread.ts';
import { JobPool } from '#server/jobs/pool.ts';
import { Registry } from '#server/registry/registry.ts';
import { StoreError } from '#server/stores/store.ts';
import { chargeBudget } from '#shared/base/work-budget.ts';
import { LESSON_LIMITS } from '#shared/teaching/checks/limits.ts';
import { EXAMPLE, STAGED, write } from './example.ts';
import { openMemoryStore } from './memory-store.ts';
import { newRef, VirtualClass } from './virtual-class.ts';

const FORM = { system: 'last-write-wins', nodes: 3 };

afterEach(() => void vi.restoreAllMocks());

/** While `error` is set, the jobs of a task fail with it. While `hangs` is, they run until they are cancelled. */
function disturb(task: string) {
  const fault = { error: null, hangs: false, jobs: 0 };
  const jobsFor = JobPool.prototype.jobsFor;
  vi.spyOn(JobPool.prototype, 'jobsFor').mockImplementation(function (owner) {
    const real = jobsFor.call(this, owner);
    const hanging = [];
    return {
      run(name, ...rest) {
        if (name !== task) return real.run(name, ...rest);
        fault.jobs++;
        if (fault.hangs) return new Promise((_, reject) => hanging.push(reject));
        return fault.error === null ? real.run(name, ...rest) : Promise.reject(fault.error);
      },
      cancel() {
        for (const reject of hanging) reject(new Cancelled());
        real.cancel();
      },
    };
  });
  return fault;
}

test('a cluster over the work budget does not keep later ones from their grades', async () => {
  const room = await VirtualClass.open({ form: FORM });
  await room.cue({ kind: 'act', forms: [FORM, FORM], overflow: 'refuse' });
  const [large, small] = room.classroom.act.clusters;
  const jobs = new JobPool(startInlineThread, room.clock).jobsFor({ kind: 'class', id: 'a' });
  const grader = new Grader(openMemoryStore(room.medium), jobs);
  const costly = {
    get faults() {
      chargeBudget(LESSON_LIMITS.work + 1);
      return 0;
    },
  };
  const graded = [
    { cluster: large, period: costly },
    { cluster: small, period: { faults: 0 } },
  ];
  const question = { text: '', goal: EXAMPLE.choices[1] };
  expect(Object.keys(await grader.grade(question, graded))).toEqual([small.id]);
  expect(await grader.grade(question, graded, null, { needsAll: true })).toEqual({});
});

test.each([new QueueFull('busy'), new StoreError('unreadable', 'stalled')])(
  'a disturbed cluster gets its outcome after a $name',
  async (error) => {
    const fault = disturb('gradeClusters');
    const room = await VirtualClass.open(STAGED, 3);
    await room.playTo('run');
    const request = { ...write('blue'), key: 'shape' };
    await room.settle(room.at('n3').send('operate', { ref: newRef(), request }));
    fault.error = error;
    await room.press('next');
    await room.until(() => !room.wall.slide.content.isPlaying);
    await room.pass(2000);
    expect(room.wall.slide.content.outcome).toBeNull();
    fault.error = null;
    await room.pass(5000);
    expect(room.wall.slide.content.outcome).toBe('n1 gets a stale read.');
  },
);

test.each([
  [new QueueFull('busy'), true],
  [new Error('could not start a job'), true],
  [new JobAborted('time', ''), false],
])('a rehearsal that fails with %s is retried: %s', async (error, isRetried) => {
  const fault = disturb('rehearseLesson');
  const room = await VirtualClass.open(STAGED, 3);
  await room.playTo('predict');
  const { content } = room.wall.slide;
  fault.error = error;
  await room.restart('stop');
  await room.pass(1500);
  const degraded = room.wall.slide.content;
  expect(degraded).not.toEqual(content);
  fault.error = null;
  await room.pass(3000);
  expect(room.wall.slide.content).toEqual(isRetried ? content : degraded);
});

test('the wall says that a round could not be replayed', async () => {
  disturb('debrief').error = new JobAborted('memory', '');
  const room = await VirtualClass.open('32-commit-by-hand', 5);
  await room.playTo('run', 'debrief');
  await room.pass(500);
  expect(room.wall.slide.content).toMatchObject({ report: null, hasFailed: true });
  await room.press('next');
  await room.pass(500);
  expect(room.wall.slide.content).toMatchObject({ kind: 'moment', isLoading: false, hasFailed: true });
});

/** A class whose server crashed between its end and the storing of its results. */
async function endedWithoutResults() {
  const fault = disturb('summarizeRecording');
  const find = vi.spyOn(Registry.prototype, 'find');
  const room = await VirtualClass.open({ form: FORM });
  const { id, code } = room.classroom;
  const people = room.medium.sides.get(id);
  await room.settle(room.teacher.send('everywhere', { ref: newRef(), command: { kind: 'end' } }));
  await room.pass(500);
  room.medium.sides.set(id, people);
  fault.error = new QueueFull('busy');
  await room.restart('kill');
  fault.jobs = 0;
  return { room, id, code, fault, registry: find.mock.contexts.at(-1) as Registry };
}

test('results that reached the time limit are not computed again on each look-up', async () => {
  const { room, code, fault, registry } = await endedWithoutResults();
  fault.error = new JobAborted('time', '');
  for (let i = 0; i < 3; i++) expect(await room.settle(registry.find(code))).toBeNull();
  expect(fault.jobs).toBe(1);
});

test('a deletion cancels the job that computes the results of an ended class', async () => {
  const { room, id, code, fault, registry } = await endedWithoutResults();
  fault.hangs = true;
  const found = registry.find(code);
  await room.until(() => fault.jobs === 1);
  await room.settle(registry.remove(id));
  expect([await found, room.medium.recordings.has(id)]).toEqual([null, false]);
});
