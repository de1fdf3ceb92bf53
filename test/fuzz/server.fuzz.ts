import { testServer } from '../simulation/suite.ts';
import { stretches } from '../support/long-fuzz.ts';

/** The server ends some 22 times in a run: this many runs make a hundred thousand ends out of 10,000 seeds. */
const TIMES = 0.5;
const STRETCH = 50;
const ALL = { ends: 100_000, hours: 1000 };
/** What a shorter run, such as that of a release, must still reach. Fewer seeds cannot be expected to. */
const SHORT = { ends: 4000, hours: 40 };
const SHORT_SEEDS_MIN = 252;

const batches = stretches(STRETCH, TIMES);
const seeds = batches.reduce((sum, { count }) => sum + count, 0);
const { SEED, FUZZ_SEEDS } = process.env;
const isWhole = SEED === undefined && FUZZ_SEEDS === undefined;
testServer(batches, isWhole ? ALL : seeds >= SHORT_SEEDS_MIN ? SHORT : null);
