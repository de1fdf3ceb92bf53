import { testServer } from './suite.ts';

/*
 * A sample of test/fuzz/server.fuzz.ts. Seed 1 once failed, seed 25 is run twice, and together the seeds reach every
 * point that the suite demands. A change to the server changes their runs: if they then miss a point, the spare seeds
 * run until it is reached.
 */
const SEEDS = [1, 9, 22, 23, 25, 35, 55, 56, 57, 58, 63, 68, 74];
const spareSeeds = Array.from({ length: 120 }, (_, index) => index + 1).filter(
  (seed) => !SEEDS.includes(seed),
);

testServer(
  SEEDS.map((first) => ({ first, count: 1 })),
  { ends: 130, hours: 1, spareSeeds },
);
