import { describe, expect, test } from 'vitest';
import { placement } from '#shared/systems/common/ring.ts';
import type { OperationRecord } from '#shared/sim/operation.ts';
import { cassandra } from '#shared/systems/cassandra/cassandra.ts';
import { RingCluster } from '../../support/ring-cluster.ts';

const QUORUM = { options: { consistency: 'QUORUM' } };
const REMOVE = { options: { command: 'removenode' } };
const KEYS = Array.from({ length: 12 }, (_, i) => `k${i}`);
const FOUR = ['n1', 'n2', 'n3', 'n4'];
const MINUTES = 400_000;

/** n1 to n5 are the ring, n6 is a spare machine; n5 is down, and all have noticed. */
function startCluster(): RingCluster {
  const cluster = new RingCluster(cassandra, 6, {}, cassandra.protocol, 1);
  cluster.pass(3000);
  for (const key of KEYS)
    expect(cluster.request('n1', 'write', key, { value: 'old', ...QUORUM }).class).toBe('ok');
  cluster.crash('n5');
  cluster.pass(30_000);
  return cluster;
}

function remove(cluster: RingCluster, node: string, at = 'n1'): OperationRecord {
  return cluster.request(at, 'leave', node, REMOVE, MINUTES);
}

describe('nodetool removenode', () => {
  test("makes the new owners fetch a dead node's rows from the other replicas", () => {
    const cluster = startCluster();
    const record = remove(cluster, 'n5');
    expect(record).toMatchObject({ class: 'ok', node: 'n1' });
    // It first waits 30 seconds, in case the node restarts.
    expect((record.returned ?? 0) - record.invoked).toBeGreaterThanOrEqual(30_000);
    cluster.pass(5000);
    for (const node of FOUR) {
      expect(cluster.world.view(node).members?.voters).toEqual(FOUR);
      const owned = KEYS.filter((key) => placement(key, FOUR, 3).includes(node)).sort();
      expect(Object.keys(cluster.world.view(node).data).sort()).toEqual(owned);
      const all = { options: { consistency: 'ALL' } };
      for (const key of KEYS) expect(cluster.request(node, 'read', key, all).result?.value).toBe('old');
    }
  });

  test('is rejected for a live node, a non-member or the node itself, and on a spare machine', () => {
    const cluster = startCluster();
    const errorOf = (node: string, at?: string) => remove(cluster, node, at).error;
    expect(errorOf('n2')).toBe(
      'error: Node n2 is alive and owns this ID. Use decommission command to remove it from the ring',
    );
    expect(errorOf('n6')).toBe('error: Host ID not found.');
    expect(errorOf('n1')).toBe('error: Cannot remove self');
    expect(errorOf('n5', 'n6')).toBe(
      "nodetool: Failed to connect to '127.0.0.1:7199' - ConnectException: 'Connection refused (Connection refused)'.",
    );
    cluster.start('n1', 'leave', 'n5', REMOVE);
    cluster.pass(2000);
    expect(errorOf('n5')).toBe(
      "error: This node is already processing a removal. Wait for it to complete, or use 'removenode force' if this has failed.",
    );
  });

  test('fails if the node restarts before the removal is announced', () => {
    const cluster = startCluster();
    const removal = cluster.start('n1', 'leave', 'n5', REMOVE);
    cluster.pass(10_000);
    cluster.restart('n5');
    cluster.pass(30_000);
    expect(removal).toMatchObject({
      class: 'fail',
      error: 'error: Endpoint n5 generation changed while trying to remove it',
    });
    expect(cluster.world.view('n1').members?.voters).toEqual([...FOUR, 'n5']);
  });

  test('stops a node that was only partitioned, once it hears of it', () => {
    const cluster = startCluster();
    cluster.restart('n5');
    cluster.pass(10_000);
    cluster.cut(['n5'], [...FOUR, 'n6']);
    cluster.pass(30_000);
    expect(remove(cluster, 'n5').class).toBe('ok');
    expect(cluster.world.view('n5').role).toBe('replica');
    cluster.heal();
    cluster.pass(10_000);
    expect(cluster.world.view('n5').role).toBe('spare');
    expect(cluster.request('n5', 'join', 'n5', {}, MINUTES)).toMatchObject({ class: 'ok' });
  });

  test('succeeds everywhere when it is run on several nodes at once', () => {
    const cluster = startCluster();
    const removals = ['n1', 'n2', 'n3'].map((node) => cluster.start(node, 'leave', 'n5', REMOVE));
    cluster.pass(60_000);
    expect(removals.map((removal) => removal.class)).toEqual(['ok', 'ok', 'ok']);
    for (const node of FOUR) expect(cluster.world.view(node).members?.voters).toEqual(FOUR);
  });

  test('fails if the node was removed meanwhile, and does not bring it back', () => {
    const cluster = startCluster();
    const first = cluster.start('n1', 'leave', 'n5', REMOVE);
    cluster.pass(15_000);
    const second = cluster.start('n2', 'leave', 'n5', REMOVE);
    cluster.pass(40_000);
    expect([first.class, second.class]).toEqual(['ok', 'fail']);
    expect(second.error).toBe('error: Endpoint n5 generation changed while trying to remove it');
    for (const node of FOUR) expect(cluster.world.view(node).members?.voters).toEqual(FOUR);
  });

  test('ends if its coordinator is itself removed', () => {
    const cluster = startCluster();
    const removal = cluster.start('n4', 'leave', 'n5', REMOVE);
    cluster.pass(28_000);
    cluster.cut(['n4'], ['n1', 'n2', 'n3', 'n6']);
    cluster.pass(25_000);
    expect(remove(cluster, 'n4').class).toBe('ok');
    expect(removal.returned).toBe(null);
    cluster.heal();
    cluster.pass(10_000);
    expect(removal).toMatchObject({ class: 'info', error: 'client_loop: send disconnect: Broken pipe' });
  });

  test('can be run on another node after the first coordinator crashes', () => {
    const cluster = startCluster();
    cluster.start('n1', 'leave', 'n5', REMOVE);
    cluster.pass(30_500);
    cluster.cut(['n2'], ['n1', 'n3', 'n4']);
    cluster.pass(1000);
    cluster.crash('n1');
    cluster.heal();
    cluster.pass(30_000);
    expect(cluster.world.view('n2').members?.voters).toEqual([...FOUR, 'n5']);
    expect(remove(cluster, 'n5', 'n2')).toMatchObject({ class: 'ok' });
    cluster.pass(5000);
    expect(cluster.world.view('n4').members?.voters).toEqual(FOUR);
  });

  test("even if never completed, fails a bootstrap that is waiting for the removed node's rows", () => {
    const cluster = startCluster();
    cluster.restart('n5');
    cluster.pass(10_000);
    const bootstrap = cluster.start('n6', 'join', 'n6');
    cluster.pass(25_000);
    cluster.cut(['n5'], [...FOUR, 'n6']);
    cluster.pass(30_000);
    expect(bootstrap.returned).toBeNull();
    cluster.start('n1', 'leave', 'n5', REMOVE);
    cluster.pass(30_500);
    cluster.cut(['n1'], ['n2']);
    cluster.pass(500);
    cluster.crash('n1');
    cluster.pass(20_000);
    expect(cluster.world.view('n2').members?.voters).toContain('n5');
    expect(bootstrap).toMatchObject({
      class: 'info',
      error: 'Error while waiting on bootstrap to complete. Bootstrap will have to be restarted.',
    });
  });

  test('cannot recover data that only the dead node had, nor can a repair', () => {
    const cluster = startCluster();
    cluster.restart('n5');
    cluster.pass(10_000);
    const key = cluster.keyOf(['n5'], ['n6']);
    const owners = placement(key, [...FOUR, 'n5'], 3).filter((node) => node !== 'n5');
    cluster.cut(['n5'], owners);
    const one = { options: { consistency: 'ONE' } };
    expect(cluster.request('n5', 'write', key, { value: 'new', ...one }).class).toBe('ok');
    cluster.crash('n5', 'lost');
    cluster.heal();
    cluster.pass(30_000);
    expect(remove(cluster, 'n5').class).toBe('ok');
    cluster.pass(5000);
    for (const node of FOUR) expect(cluster.request(node, 'sync', key).class).toBe('ok');
    expect(cluster.request('n1', 'read', key, QUORUM).result?.value).not.toBe('new');
  });
});
