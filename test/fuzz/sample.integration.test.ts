import { beforeAll, vi } from 'vitest';

/*
 * One seed of every fuzzer in this folder, so that a new one joins CI by itself. The seed is beyond those
 * of the other tests. owners.fuzz.ts needs Redis; test/server/rivals.integration.test.ts samples its simulated part.
 */
const fuzzers = import.meta.glob(['./*.fuzz.ts', '!./owners.fuzz.ts']);

vi.stubEnv('FIRST_SEED', '1001');
vi.stubEnv('FUZZ_SEEDS', '1');
for (const defineTests of Object.values(fuzzers)) await defineTests();
// The fuzzers read these variables while their tests are collected, which is after this file has been evaluated.
beforeAll(() => void vi.unstubAllEnvs());
