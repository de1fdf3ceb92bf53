import { describe, expect, test } from 'vitest';
import type { RiakKnobs } from '#shared/systems/riak/types.ts';
import type { Protocol } from '#shared/sim/protocol.ts';
import { fuzz, fuzzSeeds } from '../../support/fuzz.ts';
import { fuzzSweep } from '../../support/fuzz-sweep.ts';
import { sweepEvery, sweepSize } from '../../support/sweep.ts';
import { type Losses, riakFuzz } from './riak-fuzz.ts';
import { riakMembersFuzz } from './riak-members-fuzz.ts';
import { dropsRiakSibling } from './wrong/riak-drops-sibling.ts';
import { handsOffNothing } from './wrong/riak-hands-off-nothing.ts';
import { reusesActors } from './wrong/riak-reuses-actors.ts';

/** `npm run fuzz -- test/systems/riak` runs these sweeps at full size. */
describe('Riak under faults', () => {
  test('with siblings it is safe and converges', { timeout: 300_000 }, () => {
    const losses: Losses = { acknowledgedWrites: 0, doubleCounts: 0 };
    const seen = fuzzSeeds(riakFuzz({}, losses), 1, sweepSize(4, 1));
    const expected = ['conflict', 'merge', 'repair', 'hint', 'handoff', 'suspect', 'trust'];
    for (const what of expected) expect(seen.get(`mark ${what}`) ?? 0, what).toBeGreaterThan(5);
    for (const what of ['fail', 'info']) expect(seen.get(`operation ${what}`) ?? 0).toBeGreaterThan(20);
    expect(losses.acknowledgedWrites).toBe(0);
  });

  test('after membership changes, every partition has one owner', { timeout: 300_000 }, () => {
    const losses: Losses = { acknowledgedWrites: 0, doubleCounts: 0 };
    fuzzSweep(riakMembersFuzz(losses), {
      seeds: 3,
      events: ['join ok', 'leave ok', 'mark members'],
      moreThan: 1,
    });
    expect(losses.acknowledgedWrites).toBe(0);
  });

  const lossy: readonly [name: string, knobs: Partial<RiakKnobs>][] = [
    ['the default bucket', { allowMult: false }],
    ['last_write_wins', { allowMult: false, lastWriteWins: true }],
  ];

  test.each(lossy)('%s converges and loses acknowledged writes', { timeout: 300_000 }, (_, knobs) => {
    const losses: Losses = { acknowledgedWrites: 0, doubleCounts: 0 };
    fuzzSeeds(riakFuzz(knobs, losses), 1, sweepSize(2, 1));
    expect(losses.acknowledgedWrites).toBeGreaterThan(0);
  });
});

describe('the invariants catch deliberately broken protocols', () => {
  const mistakes: readonly [name: string, wrong: Protocol, claim: string][] = [
    ['dropping a concurrent sibling', dropsRiakSibling, 'acknowledged writes stay'],
    ['two vnodes that share an actor ID', reusesActors, 'events are not reused'],
  ];

  test.each(sweepEvery(2, mistakes))('%s', { timeout: 300_000 }, (_, wrong, claim) => {
    const losses: Losses = { acknowledgedWrites: 0, doubleCounts: 0 };
    const finds = (seed: number) =>
      fuzz(riakFuzz({}, losses, wrong), seed).violation?.message.startsWith(`${claim}: `) ?? false;
    expect(Array.from({ length: 12 }, (_, i) => i + 1).some(finds)).toBe(true);
  });

  test('a partition that is handed off without its data', { timeout: 300_000 }, () => {
    const claims = ['primaries agree', 'increments count', 'added items stay', 'acknowledged writes stay'];
    const finds = (seed: number) =>
      claims.includes(
        fuzz(riakMembersFuzz(undefined, handsOffNothing), seed).violation?.message.split(':')[0] ?? '',
      );
    expect([3, 4, 5, 6].some(finds)).toBe(true);
  });
});
