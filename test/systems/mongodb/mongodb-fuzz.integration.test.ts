import { describe, expect, test } from 'vitest';
import type { MemberState, MongoDb } from '#shared/systems/mongodb/types.ts';
import type { Protocol } from '#shared/sim/protocol.ts';
import { describeRun, fuzz, fuzzSeeds, type FuzzRun } from '../../support/fuzz.ts';
import { fuzzSweep } from '../../support/fuzz-sweep.ts';
import { sweepSize, sweepUntil } from '../../support/sweep.ts';
import {
  mongoArbiterFuzz,
  mongoCausalFuzz,
  mongoFuzz,
  mongoWOneFuzz,
  mongoMembersFuzz,
} from './mongodb-fuzz.ts';
import { checkCausalSessions } from './mongodb-reads.ts';
import { commitsAlone } from './wrong/mongodb-commits-alone.ts';
import { electsTheStale } from './wrong/mongodb-elects-the-stale.ts';
import { forgetsRetries } from './wrong/mongodb-forgets-retries.ts';

describe('under faults majority-acknowledged writes survive', { timeout: 120_000 }, () => {
  test('and the set recovers', () => {
    const events = ['mark leader', 'mark commit', 'operation ok', 'operation fail', 'operation info'];
    fuzzSweep(mongoFuzz(), { seeds: 40, events, moreThan: 10 });
  });

  test('with an arbiter', () => {
    fuzzSeeds(mongoArbiterFuzz(), 41, sweepSize(20));
  });

  test('during membership changes', () => {
    const events = ['join ok', 'join fail', 'leave ok', 'leave fail', 'mark members'];
    fuzzSweep(mongoMembersFuzz(), { first: 101, seeds: 100, events, moreThan: 10 });
  });

  test('a causal session has read-your-writes and monotonic reads; nearest reads without one do not', () => {
    fuzzSeeds(mongoCausalFuzz(), 1, sweepSize(20));
    const goesBack = (seed: number): boolean => {
      const { world } = fuzz(mongoCausalFuzz(null), seed);
      const asSession = world.operations.map((operation) => ({
        ...operation,
        options: { ...operation.options, session: 'causal' },
      }));
      try {
        checkCausalSessions(asSession, (world.node('n1').replica as MemberState).log);
      } catch {
        return true;
      }
      return false;
    };
    let wentBack = 0;
    for (const seed of sweepUntil(30, () => wentBack > 5)) if (goesBack(seed)) wentBack++;
    expect(wentBack).toBeGreaterThan(5);
  });

  test('w: 1 writes are sometimes read and then lost', () => {
    const anomalies = new Set<string>();
    const wOneFuzz = mongoWOneFuzz((what) => anomalies.add(what));
    expect(fuzzSeeds(wOneFuzz, 1, sweepSize(10, 4)).get('mark rollback') ?? 0).toBeGreaterThan(0);
    expect(anomalies).toContain('acknowledged write lost');
    expect(anomalies).toContain('read of what was rolled back');
  });
});

describe('the invariants catch deliberately broken protocols', { timeout: 60_000 }, () => {
  test('a primary that commits alone', () => {
    expect(firstFailure(commitsAlone)).toBe('commit needs a majority');
  });

  test('voting for a stale candidate elects a primary that lacks committed entries', () => {
    expect(firstFailure(electsTheStale)).toBe('leader completeness');
  });

  test('forgetting retryable writes counts increments twice', () => {
    expect(['a write is done once', 'increments count once']).toContain(firstFailure(forgetsRetries));
  });
});

/** The first invariant that a broken protocol violates. */
function firstFailure(protocol: Protocol<MongoDb>): string {
  let last: FuzzRun | null = null;
  for (let seed = 1; seed <= 100; seed++) {
    last = fuzz({ ...mongoFuzz(), protocol }, seed);
    if (last.violation !== null)
      return 'invariant' in last.violation ? last.violation.invariant : last.violation.message;
  }
  return last === null ? 'no run' : describeRun(last);
}
