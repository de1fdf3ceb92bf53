import { describe, expect, test } from 'vitest';
import { fuzz, fuzzSeeds } from '../../support/fuzz.ts';
import { fuzzSweep } from '../../support/fuzz-sweep.ts';
import { sweepSize } from '../../support/sweep.ts';
import { crashPointFuzz, twoPhaseFuzz } from './two-phase-fuzz.ts';
import { forgetsVotes } from './wrong/two-phase-forgets-votes.ts';
import { tellsBeforeLogging } from './wrong/two-phase-tells-before-logging.ts';

describe('two-phase commit under faults', () => {
  test('[2P1] [2P4] transfers are atomic, and money is conserved', { timeout: 120_000 }, () => {
    const events = ['mark prepare', 'mark commit', 'mark abort', 'operation info'];
    fuzzSweep(crashPointFuzz(), { seeds: 80, events, moreThan: 50 });
    fuzzSeeds(twoPhaseFuzz(), 1, sweepSize(40));
  });

  test.each([
    ['without cooperative termination', { cooperative: false }],
    ['with one coordinator for all', { coordinator: 'first' }],
    ['with reads that do not wait', { whenLocked: 'fail' }],
  ] as const)('the same %s', { timeout: 120_000 }, (_, knobs) => {
    fuzzSeeds(crashPointFuzz(knobs), 1, sweepSize(25));
  });

  test.each([
    [
      'a participant that forgets its vote',
      {},
      forgetsVotes,
      ['all or nothing', 'money is neither made nor lost'],
    ],
    [
      'a coordinator that tells before it logs',
      {},
      tellsBeforeLogging,
      ['all or nothing', 'money is neither made nor lost'],
    ],
    [
      'a heuristic decision',
      { heuristic: 'abort', heuristicAfter: 500 },
      undefined,
      ['money is neither made nor lost'],
    ],
  ] as const)('%s is found', { timeout: 120_000 }, (_, knobs, protocol, claims) => {
    expect(firstViolation(crashPointFuzz(knobs, protocol))).toBeOneOf([...claims]);
  });
});

/** The invariant that fails in the first failing run; null if none fails. */
function firstViolation(subject: ReturnType<typeof crashPointFuzz>): string | null {
  for (let seed = 1; seed <= 100; seed++) {
    const { violation } = fuzz(subject, seed);
    if (violation !== null) return 'invariant' in violation ? violation.invariant : violation.message;
  }
  return null;
}
