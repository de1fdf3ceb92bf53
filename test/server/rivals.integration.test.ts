import { expect, test } from 'vitest';
import { playRivalries } from '../support/several/rivalry.ts';
import { sweepSize } from '../support/sweep.ts';

test('a class never has two owners, whatever is frozen, cut off or killed', async () => {
  const seeds = sweepSize(30, 9);
  const { broken, acknowledged, changes } = await playRivalries(1, seeds);
  expect(broken).toEqual([]);
  // The faults have really taken the class from its owners.
  expect(changes).toBeGreaterThan(2 * seeds);
  expect(acknowledged).toBeGreaterThan((1000 * seeds) / 30);
});
