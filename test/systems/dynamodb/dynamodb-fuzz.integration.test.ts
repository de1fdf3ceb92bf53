import { describe, expect, test } from 'vitest';
import type { Protocol } from '#shared/sim/protocol.ts';
import { dynamoDbFuzz, noSurprises } from './dynamodb-fuzz.ts';
import { fuzz, fuzzSeeds } from '../../support/fuzz.ts';
import { fuzzSweep } from '../../support/fuzz-sweep.ts';
import { sweepEvery, sweepSize } from '../../support/sweep.ts';
import { readsWithoutLease } from './wrong/dynamodb-reads-without-lease.ts';
import { takesNothingOver } from './wrong/dynamodb-takes-nothing-over.ts';

/** `SEED=42 npx vitest run test/fuzz/dynamodb.fuzz.ts` replays one; thousands of them: `npm run fuzz`. */
describe('DynamoDB under faults', () => {
  test('one Region loses nothing, and only eventually consistent reads are stale', () => {
    const surprises = noSurprises();
    fuzzSweep(dynamoDbFuzz({}, surprises), {
      seeds: 8,
      events: ['mark lease', 'mark expire', 'mark commit'],
      moreThan: 20,
      isCovered: () => surprises.staleReads > 0,
    });
    expect(surprises.staleReads).toBeGreaterThan(0);
  });

  test('eventually consistent Regions silently lose increments, and converge', () => {
    const surprises = noSurprises();
    fuzzSeeds(dynamoDbFuzz({ mode: 'global-eventual' }, surprises), 1, sweepSize(4));
    expect(surprises.lostIncrements).toBeGreaterThan(0);
  });

  test('Regions converge with a replication lag too', () => {
    fuzzSeeds(dynamoDbFuzz({ mode: 'global-eventual', regions: 2, regionLagMs: 3000 }), 1, sweepSize(2));
  });

  test('Regions with strong consistency lose nothing', () => {
    fuzzSeeds(dynamoDbFuzz({ mode: 'global-strong' }), 1, sweepSize(4));
  });
});

describe('the invariants catch faulty protocols', () => {
  const mistakes: readonly [name: string, wrong: Protocol][] = [
    ['taking nothing over', takesNothingOver],
    ['answering without a lease', readsWithoutLease],
  ];

  test.each(sweepEvery(2, mistakes))('%s', (_, wrong) => {
    const finds = (seed: number) => fuzz(dynamoDbFuzz({}, noSurprises(), wrong), seed).violation !== null;
    expect(Array.from({ length: 40 }, (_, i) => i + 1).some(finds)).toBe(true);
  });
});
