import { describe, expect, test } from 'vitest';
import { keysOf } from '../../../shared/base/table.ts';
import { changeCountOf } from '../../../shared/systems/riak/ring-state.ts';
import type { RiakState } from '../../../shared/systems/riak/types.ts';
import type { OperationRecord } from '../../../shared/sim/operation.ts';
import { riak } from '../../../shared/systems/riak/riak.ts';
import { NOTICED, RiakCluster } from './riak-cluster.ts';

const FOUR = ['n1', 'n2', 'n3', 'n4'];
const FIVE = [...FOUR, 'n5'];
const KEYS = Array.from({ length: 12 }, (_, i) => `k${i}`);
const MOVED = 240_000;

/** n1 to n4 have founded the cluster, n5 is a spare machine. */
function started(): RiakCluster {
  const cluster = new RiakCluster(5, { allowMult: true }, riak.protocol, 1);
  cluster.pass(1000);
  for (const key of KEYS) expect(cluster.write('n1', key, 'old', { w: 3 }).class).toBe('ok');
  return cluster;
}

function admin(cluster: RiakCluster, command: string, key: string, at = 'n2'): OperationRecord {
  return command === 'join' ? cluster.change(at, 'join', key) : cluster.change(at, 'leave', key, { command });
}

function expectAtRest(cluster: RiakCluster, members: readonly string[]): void {
  const { owners } = cluster.ring(members[0] ?? '');
  expect([...new Set(owners)].sort()).toEqual(members);
  for (const node of members) {
    expect(cluster.ring(node)).toMatchObject({ owners, pending: [] });
    expect(cluster.facts(node)).toEqual([['claimant', cluster.ring(node).claimant]]);
    for (const key of KEYS) expect(cluster.read(node, key, { r: 3 }).result?.values).toEqual(['old']);
  }
}

describe('riak admin down', () => {
  test('lets the others go on without a dead member, which is let in again when it is back', () => {
    const cluster = started();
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
    expectAtRest(cluster, FIVE);
  });

  test('of the claimant makes the next member one', () => {
    const cluster = started();
    cluster.crash('n1');
    cluster.pass(1000);
    expect(admin(cluster, 'force-remove', 'n1').error).toBe('Remove failed, see log for details');
    expect(admin(cluster, 'down', 'n1')).toMatchObject({ class: 'ok' });
    cluster.pass(30_000);
    expect(cluster.ring('n4').claimant).toBe('n2');
    cluster.restart('n1');
    cluster.pass(MOVED);
    expectAtRest(cluster, FOUR);
    expect(cluster.ring('n1').claimant).toBe('n2');
  });

  test('is refused for a node that answers, for a stranger, and where Riak does not run', () => {
    const cluster = started();
    const errorOf = (key: string, at?: string) => admin(cluster, 'down', key, at).error;
    expect(errorOf('n3')).toBe('Failed: riak@n3 is up');
    expect(errorOf('n2')).toBe('Failed: riak@n2 is up');
    expect(errorOf('n5')).toBe('Failed: "riak@n5" is not a member of the cluster.');
    expect(errorOf('n3', 'n5')).toBe('Node did not respond to ping!');
  });

  test('of a node that is only cut off waits until it has been given up; what both sides took stays', () => {
    const cluster = started();
    cluster.cut(['n3'], ['n1', 'n2', 'n4', 'n5']);
    cluster.pass(NOTICED);
    expect(admin(cluster, 'down', 'n3')).toMatchObject({ class: 'ok' });
    // It does the same to the others.
    for (const node of ['n1', 'n2', 'n4']) expect(admin(cluster, 'down', node, 'n3').class).toBe('ok');
    expect(cluster.write('n3', 'x', 'there').class).toBe('ok');
    expect(cluster.write('n1', 'x', 'here').class).toBe('ok');
    cluster.heal();
    cluster.pass(2 * MOVED);
    expectAtRest(cluster, FOUR);
    for (const node of FOUR) {
      expect([...(cluster.read(node, 'x', { r: 3 }).result?.values ?? [])].sort()).toEqual(['here', 'there']);
    }
  });
});

describe('riak admin cluster force-remove', () => {
  test('of a member that a partition is on its way to has it go to the next owner instead', () => {
    const cluster = started();
    expect(admin(cluster, 'join', 'n5')).toMatchObject({ class: 'ok' });
    const stateOf = () => cluster.world.node('n2').replica as RiakState;
    while (keysOf(stateOf().transfers ?? {}).length === 0) cluster.pass(1);
    const state = structuredClone(stateOf());
    const { ring } = state.durable;
    if (!ring) throw new Error('the ring has not changed');
    const pending = ring.pending.map((move) => (move.from === 'n2' ? { ...move, to: 'n3' } : move));
    // Everybody has heard of it.
    const seen = Object.fromEntries(FIVE.map((node) => [node, changeCountOf(ring)]));
    state.durable.ring = { ...ring, pending, seen };
    const now = cluster.world.now;
    const { outputs } = riak.protocol.step(state, { kind: 'timer', timer: 'handoff' }, { now, random: 1 });
    const receivers = outputs.flatMap((output) => (output.kind === 'send' ? [output.to] : []));
    expect(new Set(receivers)).toEqual(new Set(['n3']));
  });

  test('gives the partitions of a dead member to others at once, empty; the other copies fill them', () => {
    const cluster = started();
    cluster.crash('n3', 'lost');
    cluster.pass(1000);
    expect(admin(cluster, 'force-remove', 'n3')).toMatchObject({ class: 'ok' });
    cluster.pass(1000);
    const members = ['n1', 'n2', 'n4'];
    expect([...new Set(cluster.ring('n4').owners)].sort()).toEqual(members);
    cluster.pass(2 * MOVED);
    expectAtRest(cluster, members);
    // It comes back with an empty disk, hears that it is no member any more, and stops.
    cluster.restart('n3');
    cluster.pass(10_000);
    expect(cluster.world.view('n3').role).toBe('spare');
    expect(admin(cluster, 'join', 'n3')).toMatchObject({ class: 'ok' });
    cluster.pass(MOVED);
    expectAtRest(cluster, FOUR);
  });

  test('of a member that runs makes it stop, once it has heard of that', () => {
    const cluster = started();
    expect(admin(cluster, 'force-remove', 'n3')).toMatchObject({ class: 'ok' });
    cluster.pass(20_000);
    expect(cluster.world.view('n3').role).toBe('spare');
    expectAtRest(cluster, ['n1', 'n2', 'n4']);
  });

  test('waits for the ring to converge, which takes a down first where it has changed meanwhile', () => {
    const cluster = started();
    cluster.crash('n3');
    cluster.pass(1000);
    expect(admin(cluster, 'join', 'n5').class).toBe('info');
    const early = admin(cluster, 'force-remove', 'n3');
    expect([early.class, early.error?.slice(0, 11)]).toEqual(['info', 'Cannot plan']);
    expect(admin(cluster, 'down', 'n3')).toMatchObject({ class: 'ok' });
    expect(admin(cluster, 'force-remove', 'n3')).toMatchObject({ class: 'ok' });
    cluster.pass(2 * MOVED);
    expectAtRest(cluster, ['n1', 'n2', 'n4', 'n5']);
    cluster.restart('n3');
    cluster.pass(80_000);
    expect(cluster.world.view('n3').role).toBe('spare');
  });

  test('is refused for the claimant and for a stranger', () => {
    const cluster = started();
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

  test('loses what only the removed node had', () => {
    const cluster = started();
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
