import { describe, expect, test } from 'vitest';
import { describeRun, fuzz, type FuzzSubject } from '../../support/fuzz.ts';
import { fuzzSweep } from '../../support/fuzz-sweep.ts';
import { acknowledgesEarly, forgetsItsEpoch } from './wrong/zab-short-disk.ts';
import { commitsAlone } from './wrong/zab-own-quorum.ts';
import { countStaleReads } from './zab-invariants.ts';
import { zooKeeperFuzz, zooKeeperMembersFuzz } from './zookeeper-fuzz.ts';

describe('under faults ZooKeeper is safe after every event and recovers', { timeout: 120_000 }, () => {
  test('with a fixed set of servers', () => {
    const events = [
      'mark leader',
      'mark truncate',
      'mark expire',
      'mark suspect',
      'operation ok',
      'operation fail',
      'operation info',
      'lost cut',
      'lost loss',
      'lost down',
      'command crash',
      'command restart',
      'command pause',
    ];
    fuzzSweep(zooKeeperFuzz, { seeds: 150, events, moreThan: 10 });
  });

  test('during reconfigurations', () => {
    const events = ['join ok', 'join fail', 'leave ok', 'leave info', 'mark members'];
    fuzzSweep(zooKeeperMembersFuzz, { first: 201, seeds: 100, events, moreThan: 10 });
  });

  test.each([
    ['replies to notifications get no reply, which would loop forever', [104, 1748]],
    ['an uncommitted configuration is not a quorum by itself', [3328, 5624, 7228]],
    ['nor is one that another server has logged', [7772]],
    ['a voter of an uncommitted configuration is not elected', [3900]],
    ['a server with an abandoned configuration may be unable to rejoin', [16868]],
  ])('%s', (_, seeds) => {
    for (const seed of seeds) expect(fuzz(zooKeeperMembersFuzz, seed).violation, `seed ${seed}`).toBeNull();
  });

  test('stale reads, which ZooKeeper allows, occur while a partitioned server keeps serving', () => {
    const subject: FuzzSubject = {
      ...zooKeeperFuzz,
      // A server takes five ticks to notice that its leader is silent.
      knobs: { ...zooKeeperFuzz.knobs, tickTime: 1000, sessionTimeout: 10_000 },
      faults: ['cut', 'isolate', 'isolate the leader', 'heal', 'heal'],
      recoveryFor: 90_000,
      answersWithin: 10_000,
      operation: (random, count) =>
        random % 2 === 0 ? { kind: 'read', key: 'k' } : { kind: 'write', key: 'k', value: `v${count}` },
    };
    const runs = Array.from({ length: 20 }, (_, i) => fuzz(subject, i + 1));
    expect(runs.flatMap(({ violation }) => (violation === null ? [] : [violation.message]))).toEqual([]);
    expect(runs.filter(({ world }) => countStaleReads(world.operations) > 0).length).toBeGreaterThan(2);
  });
});

describe('the invariants catch deliberately broken protocols', { timeout: 60_000 }, () => {
  test('a leader that commits without a quorum', () => {
    expect(firstFailure({ ...zooKeeperFuzz, protocol: commitsAlone })).toBe('commit needs a quorum');
  });

  test('transactions that are acknowledged before they are on disk', () => {
    expect(firstFailure({ ...zooKeeperFuzz, protocol: acknowledgesEarly })).toMatch(
      /^(commit needs a quorum|a leader has what was committed|total order)$/,
    );
  });

  test('an accepted epoch that is not persisted', () => {
    expect(firstFailure({ ...zooKeeperFuzz, protocol: forgetsItsEpoch, sizes: [3] })).not.toMatch(/^seed/);
  });
});

/** The first invariant that a broken protocol violates. */
function firstFailure(subject: FuzzSubject): string {
  for (let seed = 1; seed < 300; seed++) {
    const { violation } = fuzz(subject, seed);
    if (violation !== null) return 'invariant' in violation ? violation.invariant : violation.message;
  }
  return describeRun(fuzz(subject, 300));
}
