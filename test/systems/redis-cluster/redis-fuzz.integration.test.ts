import { describe, expect, test } from 'vitest';
import type { Protocol } from '#shared/sim/protocol.ts';
import { describeRun, fuzz, fuzzSeeds } from '../../support/fuzz.ts';
import { fuzzSweep } from '../../support/fuzz-sweep.ts';
import { sweepEvery, sweepSeeds, sweepSize, sweepUntil } from '../../support/sweep.ts';
import { unlisted } from './redis-errors.ts';
import { lostWrites, redisFuzz, redisMoves } from './redis-fuzz.ts';
import { forgetsVotes } from './wrong/redis-forgets-votes.ts';
import { keepsItsSlots } from './wrong/redis-keeps-its-slots.ts';
import { votesForAnybody } from './wrong/redis-votes-for-anybody.ts';

/** `npm run fuzz -- test/systems/redis-cluster` runs these sweeps at full size. */
describe('Redis Cluster under faults', () => {
  test(
    'keeps one owner per epoch, converges, becomes available again, and loses acknowledged writes',
    {
      timeout: 300_000,
    },
    () => {
      const moreLostThan = sweepSize(2, 0);
      let lost = 0;
      // With an append-only file a crash loses nothing, so every loss is due to a failover.
      fuzzSweep(redisFuzz({ appendOnly: true }), {
        seeds: 60,
        events: ['mark failover', 'mark role', 'mark rollback', 'operation fail', 'operation info'],
        moreThan: sweepSize(5, 1),
        isCovered: () => lost > moreLostThan,
        onRun: ({ world }) => (lost += lostWrites(world).length),
      });
      expect(lost).toBeGreaterThan(moreLostThan);
    },
  );

  test('also without full coverage, and with min-replicas-to-write', { timeout: 300_000 }, () => {
    fuzzSeeds(
      { ...redisFuzz({ requireFullCoverage: false, minReplicasToWrite: 1 }), sizes: [6] },
      1,
      sweepSize(20),
    );
  });

  test('also during resharding, in whatever state a fault leaves it', { timeout: 300_000 }, () => {
    const moreThan = sweepSize(5, 1);
    let [done, failed, broken, asked] = [0, 0, 0, 0];
    for (const seed of sweepUntil(30, () => Math.min(done, failed, broken, asked) > moreThan)) {
      const run = fuzz(redisMoves(), seed);
      if (run.violation !== null) throw new Error(describeRun(run));
      const moves = run.world.operations.filter(({ kind }) => kind === 'reshard');
      done += moves.filter(({ class: outcome }) => outcome === 'ok').length;
      failed += moves.filter(({ class: outcome }) => outcome === 'fail').length;
      broken += moves.filter(({ class: outcome }) => outcome === 'info').length;
      asked += run.seen.get('mark handoff') ?? 0;
    }
    for (const count of [done, failed, broken, asked]) expect(count).toBeGreaterThan(moreThan);
  });
});

test('every error that a client gets is in the error table', { timeout: 120_000 }, () => {
  for (const seed of sweepSeeds(6, 1)) {
    for (const subject of [
      redisFuzz(),
      redisFuzz({ minReplicasToWrite: 1, allowReadsWhenDown: true }),
      redisMoves(),
    ]) {
      expect(fuzz(subject, seed).world.operations.flatMap(unlisted)).toEqual([]);
    }
  }
});

describe('the invariants catch deliberately broken protocols', () => {
  // Each search starts at a seed that is known to find the mistake.
  const mistakes: readonly [name: string, wrong: Protocol, claim: string, first: number][] = [
    ['a master that does not persist its vote', forgetsVotes, 'votes never go back', 6],
    ['a master that keeps its slots against a greater epoch', keepsItsSlots, 'all agree on the owners', 1],
    ['a master that grants every vote request', votesForAnybody, 'one owner in an epoch', 10],
  ];

  test.each(sweepEvery(2, mistakes))('%s', { timeout: 120_000 }, (_, wrong, claim, first) => {
    // With two replicas per master, so that they can compete in an election.
    const subject = { ...redisFuzz({}, wrong), sizes: [9] };
    const isFound = (seed: number): boolean =>
      fuzz(subject, seed).violation?.message.startsWith(`${claim}: `) === true;
    expect(Array.from({ length: 100 }, (_, i) => first + i).some(isFound)).toBe(true);
  });
});
