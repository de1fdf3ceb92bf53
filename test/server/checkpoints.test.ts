import { expect, test } from 'vitest';
import { Checkpoints } from '#server/clusters/recording/checkpoints.ts';
import { createSimulation } from '#shared/engine/engines.ts';
import { Segment } from '#shared/engine/sharing/segment.ts';
import { SharedSimulation } from '#shared/engine/sharing/shared-simulation.ts';
import { CHECKPOINT_EVERY, Checkpointer } from '#shared/recording/recording.ts';
import { headerFor } from '../support/recordings.ts';

test('a checkpoint that a restart would need does not wait for the rest that a slow machine takes after the last one', async () => {
  let now = 0;
  // Every look at the clock takes a millisecond, so that a checkpoint has a cost.
  const clock = { now: () => now++, after: (_: number, task: () => void) => queueMicrotask(task) };
  const simulation = createSimulation(headerFor('etcd', 3, 5));
  const checkpoints = new Checkpoints(
    { checkpointer: new Checkpointer(simulation.save()), lastAt: 0 },
    clock,
    expect.fail,
  );
  const isTaken = async (isWanted: boolean) => {
    simulation.advance(simulation.now + CHECKPOINT_EVERY);
    await checkpoints.pass(
      simulation,
      { bytes: 0, chain: '', seq: simulation.seq, at: simulation.now },
      isWanted,
    );
    await checkpoints.settled();
    const { made } = checkpoints;
    checkpoints.written();
    return made !== null;
  };
  expect([await isTaken(false), await isTaken(false), await isTaken(true)]).toEqual([true, false, true]);
});

test('a checkpoint that blocks the class gives way to an urgent command, and stays due', async () => {
  let now = 0;
  // Every step of the copy fills a slice, as in a large cluster.
  const clock = { now: () => (now += 50), after: (_: number, task: () => void) => queueMicrotask(task) };
  const simulation = createSimulation(headerFor('etcd', 30, 5));
  const checkpointer = new Checkpointer(simulation.save());
  const checkpoints = new Checkpoints({ checkpointer, lastAt: 0 }, clock, expect.fail);
  simulation.advance(CHECKPOINT_EVERY);
  const isTaken = async (isUrgent: boolean) => {
    await checkpoints.pass(
      simulation,
      { bytes: 0, chain: '', seq: 0, at: simulation.now },
      false,
      () => isUrgent,
    );
    await checkpoints.settled();
    return checkpoints.made !== null;
  };
  expect([await isTaken(true), await isTaken(false)]).toEqual([false, true]);
});

test('a checkpoint of a shared run is not torn by a cluster that runs ahead meanwhile', async () => {
  const header = headerFor('etcd', 30, 5);
  const first = Segment.first(header);
  const [simulation, other] = [1, 2].map(() => new SharedSimulation(header, first, () => true));
  let now = 0;
  const clock = {
    now: () => (now += 50),
    after(_: number, task: () => void) {
      other.advance(Math.max(other.now, simulation.now) + 10);
      queueMicrotask(task);
    },
  };
  const checkpoints = new Checkpoints(
    { checkpointer: new Checkpointer(null), lastAt: 0 },
    clock,
    expect.fail,
  );
  simulation.advance(3000);
  const digest = simulation.digest();
  await checkpoints.take(simulation, { bytes: 0, chain: '', seq: 0, at: 3000 });
  await checkpoints.settled();
  expect(checkpoints.made.digest).toBe(digest);
});
