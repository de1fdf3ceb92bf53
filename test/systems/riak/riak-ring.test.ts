import { describe, expect, test } from 'vitest';
import { reassignPartitions, rebalancePartitions } from '#shared/systems/riak/claim.ts';
import { advanceRing, plannedRing } from '#shared/systems/riak/claimant.ts';
import { agreedStatus, reconcileRings } from '#shared/systems/riak/reconcile.ts';
import { foundingOwners } from '#shared/systems/riak/ring.ts';
import {
  recordChange,
  initialRing,
  isReady,
  type MemberStatus,
  membersWith,
  type Ring,
  markSeen,
  serversOf,
  withStatus,
} from '#shared/systems/riak/ring-state.ts';
import { RiakCluster } from './riak-cluster.ts';
import { riak } from '#shared/systems/riak/riak.ts';

const FOUR = ['n1', 'n2', 'n3', 'n4'];
const FIVE = [...FOUR, 'n5'];

/** The converged ring after n5's join is committed, with its transfers pending. */
function ringWithTransfers(): Ring {
  const joining = withStatus(initialRing(FOUR), 'n5', 'joining');
  return seenByAll(recordChange(plannedRing(joining, 'n1', { leaving: [] }), 'n1'));
}

function seenByAll(ring: Ring): Ring {
  return FIVE.reduce(markSeen, ring);
}

/** The ring after `node` has handed off one of its partitions. */
function handedOff(ring: Ring, node: string): Ring {
  const first = ring.pending.find(({ from, done }) => from === node && !done);
  const pending = ring.pending.map((move) => (move === first ? { ...move, done: true } : move));
  return recordChange({ ...ring, pending }, node);
}

function sharesOf(owners: readonly string[]): number[] {
  return FIVE.map((node) => owners.filter((owner) => owner === node).length);
}

describe('the claim', () => {
  test('gives a new node its share, moves nothing else, and keeps replicas on different nodes', () => {
    const before = foundingOwners(FOUR);
    const after = rebalancePartitions(before, FIVE);
    expect(sharesOf(after)).toEqual([13, 13, 13, 13, 12]);
    expect(before.every((owner, p) => after[p] === owner || after[p] === 'n5')).toBe(true);
    const crowded = after.filter((_, p) => new Set([0, 1, 2].map((s) => after[(p + s) % 64])).size < 3);
    expect(crowded).toEqual([]);
  });

  test("reassigns only a leaving node's partitions, and then evens out the shares", () => {
    const before = foundingOwners(FIVE);
    const after = reassignPartitions(before, ['n5'], FOUR);
    expect(before.every((owner, p) => after[p] === owner || owner === 'n5')).toBe(true);
    expect(sharesOf(after)[4]).toBe(0);
    const even = rebalancePartitions(after, FOUR);
    expect(sharesOf(even)).toEqual([16, 16, 16, 16, 0]);
    expect(rebalancePartitions(even, FOUR)).toBe(even);
  });

  test("leaves a down node's partitions alone, and shares the rest", () => {
    const before = foundingOwners(FOUR);
    const after = rebalancePartitions(before, ['n1', 'n2', 'n3', 'n5']);
    expect(sharesOf(after)).toEqual([12, 12, 12, 16, 12]);
    expect(before.every((owner, p) => owner !== 'n4' || after[p] === 'n4')).toBe(true);
  });

  test('changes nothing if no node is left to claim', () => {
    const owners = foundingOwners(FOUR);
    expect(reassignPartitions(owners, FOUR, [])).toBe(owners);
  });
});

describe('the ring', () => {
  test('is ready when all members except joining ones have seen it', () => {
    const ring = recordChange(withStatus(initialRing(FOUR), 'n5', 'joining'), 'n5');
    expect(isReady(initialRing(FOUR))).toBe(true);
    expect(isReady(ring)).toBe(false);
    expect(isReady(FOUR.slice(1).reduce(markSeen, ring))).toBe(false);
    expect(isReady(FOUR.reduce(markSeen, ring))).toBe(true);
  });

  test('merges concurrent changes to the same result on every node', () => {
    const ring = ringWithTransfers();
    const [a, b, c] = [handedOff(ring, 'n2'), handedOff(ring, 'n3'), handedOff(ring, 'n4')] as const;
    const atOne = reconcileRings(reconcileRings(a, b, 'n1'), c, 'n1');
    const atFive = reconcileRings(reconcileRings(c, a, 'n5'), b, 'n5');
    expect({ ...atFive, seen: {} }).toEqual({ ...atOne, seen: {} });
    expect(atOne.pending.filter(({ done }) => done).length).toBe(3);
    // Merging again must change nothing, or rings would be gossiped forever.
    const both = reconcileRings(atOne, atFive, 'n1');
    expect(reconcileRings(both, atFive, 'n1')).toBe(both);
    expect(both.clock).toEqual(atOne.clock);
  });

  test("keeps a handoff that completed concurrently with a claimant's change", () => {
    const ring = ringWithTransfers();
    const late = handedOff(ring, 'n2');
    const led = recordChange(advanceRing(seenByAll(handedOff(ring, 'n3')), 'n1'), 'n1');
    const merged = reconcileRings(led, late, 'n1');
    expect(merged.version).toEqual(led.version);
    expect(merged.pending.filter(({ from, done }) => from === 'n2' && done).length).toBe(1);
    expect(serversOf(merged).filter((server) => server === 'n5').length).toBe(2);
  });

  test.each<[MemberStatus, MemberStatus, MemberStatus]>([
    ['invalid', 'joining', 'invalid'],
    ['valid', 'leaving', 'valid'],
    ['leaving', 'exiting', 'exiting'],
  ])('merges the concurrent statuses %s and %s to %s', (one, other, status) => {
    const [a, b] = [withStatus(initialRing(FOUR), 'n4', one), withStatus(initialRing(FOUR), 'n4', other)];
    expect([agreedStatus(a, b, 'n4'), agreedStatus(b, a, 'n4')]).toEqual([status, status]);
  });

  test('gets a new claimant only when the old one is exiting', () => {
    const leaving = withStatus(initialRing(FOUR), 'n1', 'leaving');
    expect(advanceRing(leaving, 'n2').claimant).toBe('n1');
    const exiting = withStatus(initialRing(FOUR), 'n1', 'exiting');
    expect(advanceRing(exiting, 'n3')).toBe(exiting);
    const taken = advanceRing(exiting, 'n2');
    expect([taken.claimant, membersWith(taken, 'invalid')]).toEqual(['n2', ['n1']]);
  });
});

test('with twenty nodes a join succeeds although the claimant hears of it last, and gossip settles', () => {
  const cluster = new RiakCluster(20, {}, riak.protocol, 1);
  cluster.pass(1000);
  expect(cluster.request('n3', 'join', 'n20')).toMatchObject({ class: 'ok' });
  cluster.pass(60_000);
  expect(cluster.facts('n9')).toEqual([['claimant', 'n1']]);
  const { sent } = cluster.world.counts;
  cluster.pass(30_000);
  // Each node sends a tick to all others every 15 s, and its ring to one every 10 s.
  expect(cluster.world.counts.sent - sent).toBeLessThan(2 * 20 * 19 + 3 * 20 + 20);
});
