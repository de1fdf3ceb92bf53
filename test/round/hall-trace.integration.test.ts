import { expect, onTestFinished, test, vi } from 'vitest';
import { Cancelled, JobAborted } from '#server/jobs/errors.ts';
import { JobQueue } from '#server/jobs/queue.ts';
import { TASKS } from '#server/jobs/tasks/index.ts';
import { followRequests } from '#shared/analysis/journey/follow.ts';
import { shopStepsOf, replayErrands, stepsOfChoice } from '#shared/boards/shop/replay.ts';
import { readRecording } from '#shared/recording/read.ts';
import { hubGroups } from '#shared/systems/common/hubs/layout.ts';
import { ShoppingClass, viewOf } from '../shop/shopping-class.ts';
import { HEAL } from '../support/guided-run.ts';
import { cutBetween, FaultyClass } from './faulty-class.ts';

vi.setConfig({ testTimeout: 120_000 });

/** Returns the jobs that are queued from now on. Those of the task `failing` reach the memory limit. */
function watchJobs(failing?: string) {
  const jobs = [];
  const { add } = JobQueue.prototype;
  const spy = vi.spyOn(JobQueue.prototype, 'add').mockImplementation(function (job, now) {
    jobs.push(job);
    if (job.request.task === failing) throw new JobAborted('memory', '');
    add.call(this, job, now);
  });
  onTestFinished(() => spy.mockRestore());
  return (task: string) => jobs.filter(({ request }) => request.task === task);
}

/** 41 students at five hubs, of which A has two. */
function openHall(system: string): Promise<FaultyClass> {
  const knobs = { hubs: 5, minorityNodes: 21 };
  const byHub = hubGroups(
    Array.from({ length: 46 }, (_, index) => `n${index + 1}`),
    knobs,
  );
  const groups = { A: byHub.slice(0, 2).flat(), B: byHub.slice(2).flat() };
  return FaultyClass.open({ system, workload: 'canvas', nodes: 46, knobs, groups }, 2);
}

/** Everybody paints one cell of their own, and one that a student of the other group paints too. */
async function paintDuringCut(hall: FaultyClass): Promise<void> {
  const { room } = hall;
  await hall.give(cutBetween('A', 'B'));
  await room.pass(3000);
  const { length } = room.students;
  for (const [index, student] of room.students.entries()) {
    await hall.send(student, 'paint', index);
    await hall.send(student, 'paint', length + (index % 21));
    await room.pass(70);
  }
}

async function askEverybody({ room }: FaultyClass) {
  const replies = await room.settle(Promise.all(room.students.map((student) => student.send('journey', {}))));
  expect(replies.filter(({ ok }) => !ok)).toEqual([]);
  return replies.map(({ journey }) => journey);
}

/** `job`: the one that completed the trace. */
function expectAsReplayed(journeys, job): void {
  for (const journey of [journeys[0], journeys[20], journeys.at(-1)]) {
    const { own } = journey.requests;
    expect(journey).toEqual(followRequests({ ...job.request.input, requests: [own] })[own.id]);
  }
}

const expectClosed = ({ group }) => expect(group.run('tracedJourneys', [])).rejects.toThrow(Cancelled);

test.each(['etcd', 'last-write-wins'])(
  'on %s, a hall’s round is traced once from the heal on',
  async (system) => {
    const hall = await openHall(system);
    const jobsOf = watchJobs();
    await paintDuringCut(hall);
    expect(jobsOf('traceAhead')).toEqual([]);
    await hall.reveal();
    await hall.room.pass(1500);
    expect(jobsOf('traceAhead')).not.toEqual([]);
    const journeys = await askEverybody(hall);
    expect(await hall.room.cue({ kind: 'slow-motion', request: journeys[3].requests.own.id })).toEqual({
      ok: true,
    });
    expect([jobsOf('traceToEnd').length, jobsOf('followRequests').length]).toEqual([1, 0]);
    expectAsReplayed(journeys, jobsOf('traceToEnd')[0]);
  },
);

test('the trace waits for the reveal’s replays, also if the recording is slow to read', async () => {
  const hall = await openHall('last-write-wins');
  const { room } = hall;
  await hall.give(cutBetween('A', 'B'));
  await hall.send(room.students[0], 'paint', 63);
  const jobsOf = watchJobs();
  // No job starts, so the first of the reveal's replays stays unfinished.
  const queue = vi.spyOn(JobQueue.prototype, 'next').mockReturnValue(null);
  onTestFinished(() => queue.mockRestore());
  room.medium.readStall = new Promise((resolve) => room.clock.after(2000, resolve));
  await hall.give(HEAL);
  await room.pass(4000);
  expect(Object.keys(TASKS).filter((task) => jobsOf(task).length > 0)).toEqual(['watchRound']);
});

test('the trace starts again after a second cut, a restart, a lost thread and a new round, and ends with the class', async () => {
  const hall = await openHall('last-write-wins');
  const { room } = hall;
  const jobsOf = watchJobs();
  await hall.give(cutBetween('A', 'B'));
  await hall.send(room.students[0], 'paint', 63);
  await hall.give(HEAL);
  await room.pass(1000);
  await hall.give(cutBetween('A', 'B'));
  await expectClosed(jobsOf('traceAhead')[0]);
  await hall.give(HEAL);
  await paintDuringCut(hall);
  await hall.give(HEAL);
  await room.restart('kill');
  await hall.reveal();
  await room.pass(1500);
  // An idle thread is ended after five minutes.
  await room.pass(301_000);
  expectAsReplayed(await askEverybody(hall), jobsOf('traceToEnd')[0]);
  expect(jobsOf('traceToEnd')).toHaveLength(2);

  await hall.move('clear');
  await expectClosed(jobsOf('traceToEnd')[1]);
  await paintDuringCut(hall);
  await hall.reveal();
  expectAsReplayed(await askEverybody(hall), jobsOf('traceToEnd')[2]);
  await hall.give({ kind: 'end' });
  await expectClosed(jobsOf('traceToEnd')[2]);
  expect([jobsOf('followRequests'), room.errors]).toEqual([[], []]);
});

test('a round that is too large to trace whole is replayed for those who ask', async () => {
  const hall = await openHall('last-write-wins');
  const jobsOf = watchJobs('traceAhead');
  await paintDuringCut(hall);
  await hall.reveal();
  expect(await askEverybody(hall)).toHaveLength(41);
  expect([jobsOf('traceAhead').length, jobsOf('traceToEnd').length]).toEqual([1, 0]);
});

test('a large shop’s control follows the errands, and ends as one that is replayed after the heal', async () => {
  const shop = await ShoppingClass.open(41);
  const { room } = shop;
  const design = { price: 'ap', review: 'ap', stock: 'cp', card: 'cp' };
  for (const student of room.students) await shop.send(student, { kind: 'design', design });
  await shop.move('warm-up');
  await room.pass(4000);
  const jobsOf = watchJobs();
  await shop.cut();
  await shop.tap(5000);
  await shop.healAndReveal();

  const ahead = jobsOf('playControlAhead');
  const [last] = jobsOf('finishControl');
  expect(ahead.length).toBeGreaterThan(2);
  const memory = {};
  for (const { request } of ahead) TASKS.playControlAhead(request.input, memory);
  const { text, trip } = last.request.input;
  const { header, entries } = readRecording(text).recording;
  const replayOn = (choice) => {
    const steps = stepsOfChoice(shopStepsOf(entries, trip), trip, choice, 'chosen');
    return replayErrands({ header, trip, choice, steps, control: 'no-cuts' });
  };
  expect(TASKS.finishControl(last.request.input, memory)).toEqual({ cp: replayOn('cp'), ap: replayOn('ap') });
  expect(
    room.students.flatMap((student) => viewOf(student).receipt).some(({ isDueToCut }) => isDueToCut),
  ).toBe(true);
  await expectClosed(last);
});
