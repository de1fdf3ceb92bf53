import { describe, expect, test } from 'vitest';
import { keysOf } from '#shared/base/table.ts';
import { changeCountOf } from '#shared/systems/riak/ring-state.ts';
import type { RiakState } from '#shared/systems/riak/types.ts';
import type { OperationRecord } from '#shared/sim/operation.ts';
import { riak } from '#shared/systems/riak/riak.ts';
import { NOTICED, RiakCluster } from './riak-cluster.ts';

const FOUR = ['n1', 'n2', 'n3', 'n4'];
const FIVE = [...FOUR, 'n5'];
const KEYS = Array.from({ length: 12 }, (_, i) => `k${i}`);
const MOVED = 240_000;

/** n1 to n4 have founded the cluster, n5 is a spare machine. */
function startCluster(): RiakCluster {
  const cluster = new RiakCluster(5, { allowMult: true }, riak.protocol, 1);
  cluster.pass(1000);
  for (const key of KEYS) expect(cluster.write('n1', key, 'old', { w: 3 }).class).toBe('ok');
  return cluster;
}

function admin(cluster: RiakCluster, command: string, key: string, at = 'n2'): OperationRecord {
  return command === 'join' ? cluster.change(at, 'join', key) : cluster.change(at, 'leave', key, { command });
}

function expectConverged(cluster: RiakCluster, members: readonly string[]): void {
  const { owners } = cluster.ring(members[0] ?? '');
  expect([...new Set(owners)].sort()).toEqual(members);
  for (const node of members) {
    expect(cluster.ring(node)).toMatchObject({ owners, pending: [] });
    expect(cluster.facts(node)).toEqual([['claimant', cluster.ring(node).claimant]]);
    for (const key of KEYS) expect(cluster.read(node, key, { r: 3 }).result?.values).toEqual(['old']);
  }
}

describe('riak admin down', () => {
  test('lets ring changes proceed without a dead member, which rejoins when it returns', () => {
    const cluster = startCluster();
    cluster.crash('n3');
    cluster.pass(1000);
    expect(admin(cluster, 'join', 'n5').error).toMatch(/^Cannot plan until cluster state has converged/);
    expect(admin(cluster, 'down', 'n3')).toMatchObject({ class: 'ok' });
    expect(admin(cluster, 'join', 'n5')).toMatchObject({ class: 'ok' });
    cluster.pass(MOVED);
    expect(cluster.facts('n1')).toContainEqual(['down', 'n3']);
    expect(cluster.ring('n5')).toMatchObject({ pending: [] });
    // It keeps its partitions, and fallback vnodes stand in for it.
    expect([...new Set(cluster.ring('n5').owners)].sort()).toEqual(FIVE);
    for (const key of KEYS) expect(cluster.read('n5', key, { r: 3 }).result?.values).toEqual(['old']);
    cluster.restart('n3');
    cluster.pass(2 * MOVED);
    expectConverged(cluster, FIVE);
  });

  test('of the claimant makes the next member the claimant', () => {
    const cluster = startCluster();
    cluster.crash('n1');
    cluster.pass(1000);
    expect(admin(cluster, 'force-remove', 'n1').error).toBe('Remove failed, see log for details');
    expect(admin(cluster, 'down', 'n1')).toMatchObject({ class: 'ok' });
    cluster.pass(30_000);
    expect(cluster.ring('n4').claimant).toBe('n2');
    cluster.restart('n1');
    cluster.pass(MOVED);
    expectConverged(cluster, FOUR);
    expect(cluster.ring('n1').claimant).toBe('n2');
  });

  test('is rejected for a live node or a non-member, and where Riak is not running', () => {
    const cluster = startCluster();
    const errorOf = (key: string, at?: string) => admin(cluster, 'down', key, at).error;
    expect(errorOf('n3')).toBe('Failed: riak@n3 is up');
    expect(errorOf('n2')).toBe('Failed: riak@n2 is up');
    expect(errorOf('n5')).toBe('Failed: "riak@n5" is not a member of the cluster.');
    expect(errorOf('n3', 'n5')).toBe('Node did not respond to ping!');
  });

  test("of a partitioned node works once it is disconnected, and both sides' writes survive", () => {
    const cluster = startCluster();
    cluster.cut(['n3'], ['n1', 'n2', 'n4', 'n5']);
    cluster.pass(NOTICED);
    expect(admin(cluster, 'down', 'n3')).toMatchObject({ class: 'ok' });
    // The partitioned node marks the others as down too.
    for (const node of ['n1', 'n2', 'n4']) expect(admin(cluster, 'down', node, 'n3').class).toBe('ok');
    expect(cluster.write('n3', 'x', 'there').class).toBe('ok');
    expect(cluster.write('n1', 'x', 'here').class).toBe('ok');
    cluster.heal();
    cluster.pass(2 * MOVED);
    expectConverged(cluster, FOUR);
    for (const node of FOUR) {
      expect([...(cluster.read(node, 'x', { r: 3 }).result?.values ?? [])].sort()).toEqual(['here', 'there']);
    }
  });
});

describe('riak admin cluster force-remove', () => {
  test("of a transfer's target redirects the transfer to the next owner", () => {
    const cluster = startCluster();
    expect(admin(cluster, 'join', 'n5')).toMatchObject({ class: 'ok' });
    const stateOf = () => cluster.world.node('n2').replica as RiakState;
    while (keysOf(stateOf().transfers ?? {}).length === 0) cluster.pass(1);
    const state = structuredClone(stateOf());
    const { ring } = state.durable;
    if (!ring) throw new Error('the ring has not changed');
    const pending = ring.pending.map((move) => (move.from === 'n2' ? { ...move, to: 'n3' } : move));
    // Mark the ring as converged.
    const seen = Object.fromEntries(FIVE.map((node) => [node, changeCountOf(ring)]));
    state.durable.ring = { ...ring, pending, seen };
    const now = cluster.world.now;
    const { outputs } = riak.protocol.step(state, { kind: 'timer', timer: 'handoff' }, { now, random: 1 });
    const receivers = outputs.flatMap((output) => (output.kind === 'send' ? [output.to] : []));
    expect(new Set(receivers)).toEqual(new Set(['n3']));
  });

  test("reassigns a dead member's partitions at once, empty, and the other replicas fill them", () => {
    const cluster = startCluster();
    cluster.crash('n3', 'lost');
    cluster.pass(1000);
    expect(admin(cluster, 'force-remove', 'n3')).toMatchObject({ class: 'ok' });
    cluster.pass(1000);
    const members = ['n1', 'n2', 'n4'];
    expect([...new Set(cluster.ring('n4').owners)].sort()).toEqual(members);
    cluster.pass(2 * MOVED);
    expectConverged(cluster, members);
    // It restarts with an empty disk, learns that it was removed, and stops.
    cluster.restart('n3');
    cluster.pass(10_000);
    expect(cluster.world.view('n3').role).toBe('spare');
    expect(admin(cluster, 'join', 'n3')).toMatchObject({ class: 'ok' });
    cluster.pass(MOVED);
    expectConverged(cluster, FOUR);
  });

  test('of a running member stops it once it hears of the removal', () => {
    const cluster = startCluster();
    expect(admin(cluster, 'force-remove', 'n3')).toMatchObject({ class: 'ok' });
    cluster.pass(20_000);
    expect(cluster.world.view('n3').role).toBe('spare');
    expectConverged(cluster, ['n1', 'n2', 'n4']);
  });

  test('needs a converged ring, so a dead member must be marked down first if the ring has changed', () => {
    const cluster = startCluster();
    cluster.crash('n3');
    cluster.pass(1000);
    expect(admin(cluster, 'join', 'n5').class).toBe('info');
    const early = admin(cluster, 'force-remove', 'n3');
    expect([early.class, early.error?.slice(0, 11)]).toEqual(['info', 'Cannot plan']);
    expect(admin(cluster, 'down', 'n3')).toMatchObject({ class: 'ok' });
    expect(admin(cluster, 'force-remove', 'n3')).toMatchObject({ class: 'ok' });
    cluster.pass(2 * MOVED);
    expectConverged(cluster, ['n1', 'n2', 'n4', 'n5']);
    cluster.restart('n3');
    cluster.pass(80_000);
    expect(cluster.world.view('n3').role).toBe('spare');
  });

  test('is rejected for the claimant and for a non-member', () => {
    const cluster = startCluster();
    const claimant = admin(cluster, 'force-remove', 'n1');
    expect([claimant.class, claimant.error?.slice(0, 63)]).toEqual([
      'fail',
      'Failed: riak@n1 is the claimant (see: riak-admin ring_status). ',
    ]);
    expect(admin(cluster, 'force-remove', 'n5')).toMatchObject({
      class: 'fail',
      error: 'Failed: riak@n5 is not a member of the cluster.',
    });
  });

  test('loses data that only the removed node had', () => {
    const cluster = startCluster();
    cluster.isolate('n3');
    cluster.pass(NOTICED);
    expect(cluster.write('n3', 'x', 'there').class).toBe('ok');
    cluster.crash('n3', 'lost');
    cluster.heal();
    expect(admin(cluster, 'force-remove', 'n3')).toMatchObject({ class: 'ok' });
    cluster.pass(MOVED);
    for (const node of ['n1', 'n2', 'n4']) expect(keysOf(cluster.world.view(node).data)).not.toContain('x');
  });
});
