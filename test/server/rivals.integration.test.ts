import { expect, test } from 'vitest';
import { playRivalries } from '../support/several/rivalry.ts';

test('a class never has two owners, whatever is frozen, cut off or killed', async () => {
  const { broken, acknowledged, changes } = await playRivalries(1, 30);
  expect(broken).toEqual([]);
  // The faults have really taken the class from its owners.
  expect(changes).toBeGreaterThan(60);
  expect(acknowledged).toBeGreaterThan(1000);
});
