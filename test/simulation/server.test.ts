import { sweepCases, sweepSize } from '../support/sweep.ts';
import { testServer } from './suite.ts';

/*
 * A sample of test/fuzz/server.fuzz.ts. Seeds 1, 2, 58 and 75 once failed; 25 and 75 are run twice. A change to the
 * server changes their runs: if they then miss too many of the suite's points, spare seeds run until those are reached.
 */
const SEEDS = sweepCases(
  [1, 2, 9, 22, 23, 25, 35, 55, 56, 57, 58, 63, 68, 74, 75],
  (seed) => seed <= 35 || seed === 58 || seed === 75,
);
const spareSeeds = Array.from({ length: 120 }, (_, index) => index + 1).filter(
  (seed) => !SEEDS.includes(seed),
);

testServer(
  SEEDS.map((first) => ({ first, count: 1 })),
  { ends: 130, hours: 1, spareSeeds, mayMiss: sweepSize(0, 15) },
);
