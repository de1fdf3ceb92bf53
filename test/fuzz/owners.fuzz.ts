import { beforeAll, expect, test } from 'vitest';
import { ensureBuilt } from '#scripts/prepare.mjs';
import { percentile } from '../bench/measure.ts';
import { Fleet } from '../support/several/fleet.ts';
import { playRivalries } from '../support/several/rivalry.ts';
import { Trials, type Fault } from '../support/several/trials.ts';

/** A trial is one class whose owner meets a fault: where that takes long, it meets many classes at once. */
const TRIALS: readonly { readonly fault: Fault; readonly classes: number; readonly rounds: number }[] = [
  { fault: 'kill', classes: 1, rounds: 200 },
  { fault: 'stop', classes: 1, rounds: 50 },
  { fault: 'freeze', classes: 10, rounds: 50 },
  { fault: 'cutOff', classes: 10, rounds: 50 },
];

/** `ROUNDS=5` for a look. */
const { ROUNDS } = process.env;

// A built server starts in a tenth of the time, which many starts need.
beforeAll(() => {
  expect(ensureBuilt()).toBe(true);
}, 900_000);

test('simulated: 1,000 classes, 10 faults each', async () => {
  const { broken, acknowledged, changes } = await playRivalries(1, 1000);
  console.log(`simulated: ${acknowledged} commands acknowledged, the owner changed ${changes} times`);
  expect(broken).toEqual([]);
});

test.each(TRIALS)('$fault: $rounds times, $classes classes each', async ({ fault, classes, rounds }) => {
  // With two, all classes are always at one.
  const fleet = await Fleet.start(2, { LOG_LEVEL: 'error', CREATE_PER_HOUR: '100000' });
  const trials = new Trials(fleet);
  await trials.open(classes);
  const stood: number[] = [];
  const count = Math.min(rounds, Number(ROUNDS ?? rounds));
  for (let i = 0; i < count; i++) stood.push(...(await trials.run(fault)));
  const audit = await trials.audit();
  const [median, late, latest] = [0.5, 0.99, 1].map((part) => Math.round(percentile(stood, part)));
  console.log(
    `${fault}: ${stood.length} trials; a class stood ${median} ms at the median, ${late} ms at the 99th percentile, ` +
      `${latest} ms at most; ${audit.acknowledged} commands acknowledged, ${audit.lost} lost, ${audit.doubled} doubled`,
  );
  expect(audit).toMatchObject({ lost: 0, doubled: 0 });
});
