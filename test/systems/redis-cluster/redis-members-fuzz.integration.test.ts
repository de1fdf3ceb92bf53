import { describe, expect, test } from 'vitest';
import type { Protocol } from '#shared/sim/protocol.ts';
import { fuzz } from '../../support/fuzz.ts';
import { fuzzSweep } from '../../support/fuzz-sweep.ts';
import { sweepEvery } from '../../support/sweep.ts';
import { redisMembersFuzz } from './redis-fuzz.ts';
import { unlisted } from './redis-errors.ts';
import { deletesBeforeTheAnswer } from './wrong/redis-deletes-before-the-answer.ts';
import { tellsOneSide } from './wrong/redis-tells-one-side.ts';

describe('Redis Cluster under membership changes', () => {
  test('converges, and a fix closes interrupted moves', { timeout: 600_000 }, () => {
    const errors: string[] = [];
    fuzzSweep(redisMembersFuzz(), {
      seeds: 16,
      events: ['join ok', 'join fail', 'leave ok', 'leave fail', 'mark failover', 'mark handoff'],
      moreThan: 5,
      onRun: ({ world }) => errors.push(...world.operations.flatMap(unlisted)),
    });
    expect(errors).toEqual([]);
  });

  const mistakes: readonly [name: string, wrong: Protocol, claim: string][] = [
    [
      'a MIGRATE that deletes keys before the reply',
      deletesBeforeTheAnswer,
      'keys on their way are not lost',
    ],
    ['a slot that is assigned without a new epoch', tellsOneSide, 'who takes a slot has the greatest epoch'],
  ];

  test.each(sweepEvery(2, mistakes))('the invariants catch %s', { timeout: 300_000 }, (_, wrong, claim) => {
    const isFound = (seed: number): boolean =>
      fuzz(redisMembersFuzz({}, wrong), seed).violation?.message.startsWith(`${claim}: `) === true;
    expect(Array.from({ length: 30 }, (_, i) => i + 1).some(isFound)).toBe(true);
  });
});
