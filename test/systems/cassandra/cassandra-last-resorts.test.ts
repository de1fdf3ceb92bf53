import { describe, expect, test } from 'vitest';
import { placement } from '#shared/systems/common/ring.ts';
import type { OperationRecord } from '#shared/sim/operation.ts';
import { cassandra } from '#shared/systems/cassandra/cassandra.ts';
import { RingCluster } from '../../support/ring-cluster.ts';

const KEYS = Array.from({ length: 12 }, (_, i) => `k${i}`);
const FOUR = ['n1', 'n2', 'n3', 'n4'];
const FIVE = [...FOUR, 'n5'];

/** n1 to n5 are the ring, n6 is a spare machine. */
function startCluster(): RingCluster {
  const cluster = new RingCluster(cassandra, 6, {}, cassandra.protocol, 1);
  cluster.pass(3000);
  for (const key of KEYS) {
    const write = { value: 'old', options: { consistency: 'ALL' } };
    expect(cluster.request('n1', 'write', key, write).class).toBe('ok');
  }
  return cluster;
}

function nodetool(cluster: RingCluster, command: string, node: string, at: string): OperationRecord {
  return cluster.request(at, 'leave', node, { options: { command } }, 400_000);
}

function ringAt(cluster: RingCluster, node: string): readonly string[] | undefined {
  return cluster.world.view(node).members?.voters;
}

/** n1 has died while removing n5, so the removal cannot complete. */
function abandonedRemoval(): RingCluster {
  const cluster = startCluster();
  cluster.crash('n5');
  cluster.pass(30_000);
  cluster.start('n1', 'leave', 'n5', { options: { command: 'removenode' } });
  cluster.pass(30_500);
  cluster.cut(['n2'], ['n1', 'n3', 'n4']);
  cluster.pass(1000);
  cluster.crash('n1');
  cluster.heal();
  cluster.pass(120_000);
  return cluster;
}

describe('nodetool removenode force', () => {
  test('ends a removal whose coordinator has died, from any node and whatever name is given', () => {
    const cluster = abandonedRemoval();
    expect(ringAt(cluster, 'n3')).toEqual(FIVE);
    const record = nodetool(cluster, 'removenode force', 'n2', 'n3');
    expect(record).toMatchObject({ class: 'ok' });
    expect((record.returned ?? 0) - record.invoked).toBeGreaterThanOrEqual(2000);
    cluster.pass(5000);
    for (const node of ['n2', 'n3', 'n4']) expect(ringAt(cluster, node)).toEqual(FOUR);
  });

  test('succeeds without effect if no removal is in progress', () => {
    const cluster = startCluster();
    expect(nodetool(cluster, 'removenode force', 'n5', 'n1')).toMatchObject({ class: 'ok', error: null });
    expect(ringAt(cluster, 'n1')).toEqual(FIVE);
  });

  test('also drops a decommissioning node from the ring', () => {
    const cluster = startCluster();
    const decommission = cluster.start('n4', 'leave', 'n4');
    cluster.pass(10_000);
    expect(nodetool(cluster, 'removenode force', 'n5', 'n1').class).toBe('ok');
    cluster.pass(10_000);
    expect(decommission).toMatchObject({
      class: 'info',
      error: 'client_loop: send disconnect: Broken pipe',
    });
    expect(cluster.world.view('n4').role).toBe('spare');
    expect(ringAt(cluster, 'n2')).toEqual(['n1', 'n2', 'n3', 'n5']);
  });

  test('fails a removal on the same node that was not yet announced', () => {
    const cluster = startCluster();
    cluster.crash('n5');
    cluster.pass(30_000);
    const removal = cluster.start('n1', 'leave', 'n5', { options: { command: 'removenode' } });
    cluster.pass(5000);
    expect(nodetool(cluster, 'removenode force', 'n5', 'n1').class).toBe('ok');
    expect(removal).toMatchObject({
      class: 'info',
      error: 'error: Endpoint n5 generation changed while trying to remove it',
    });
    expect(ringAt(cluster, 'n2')).toEqual(FOUR);
  });
});

describe('nodetool assassinate', () => {
  test('drops a silent node after 30 seconds, and its rows are re-replicated only by the next repair', () => {
    const cluster = startCluster();
    cluster.crash('n5', 'lost');
    cluster.pass(30_000);
    const record = nodetool(cluster, 'assassinate', 'n5', 'n1');
    expect(record).toMatchObject({ class: 'ok' });
    expect((record.returned ?? 0) - record.invoked).toBeGreaterThanOrEqual(34_000);
    const lacking = (node: string) =>
      KEYS.filter((key) => placement(key, FOUR, 3).includes(node) && !(key in cluster.world.view(node).data));
    expect(FOUR.flatMap(lacking).length).toBeGreaterThan(0);
    for (const node of FOUR) {
      expect(ringAt(cluster, node)).toEqual(FOUR);
      expect(cluster.request(node, 'sync', 'k0').class).toBe('ok');
    }
    expect(FOUR.flatMap(lacking)).toEqual([]);
  });

  test('is rejected for a live node, including the one that runs it', () => {
    const cluster = startCluster();
    const still = (node: string, what: string) =>
      `error: Endpoint still alive: ${node} ${what} changed while trying to assassinate it`;
    for (const node of ['n1', 'n5']) {
      const error = still(node, 'heartbeat');
      expect(nodetool(cluster, 'assassinate', node, 'n1')).toMatchObject({ class: 'fail', error });
    }
    cluster.crash('n5');
    cluster.pass(30_000);
    const record = cluster.start('n1', 'leave', 'n5', { options: { command: 'assassinate' } });
    cluster.pass(5000);
    cluster.restart('n5');
    cluster.pass(30_000);
    expect(record).toMatchObject({ class: 'fail', error: still('n5', 'generation') });
    expect(ringAt(cluster, 'n1')).toEqual(FIVE);
  });

  test('succeeds for an unknown node, and fails where no server is running', () => {
    const cluster = startCluster();
    expect(nodetool(cluster, 'assassinate', 'n6', 'n1').class).toBe('ok');
    expect(cluster.request('n6', 'join', 'n6', {}, 400_000).class).toBe('ok');
    cluster.request('n6', 'leave', 'n6', {}, 400_000);
    for (const command of ['assassinate', 'removenode force']) {
      expect(nodetool(cluster, command, 'n5', 'n6')).toMatchObject({
        class: 'fail',
        error:
          "nodetool: Failed to connect to '127.0.0.1:7199' - ConnectException: 'Connection refused (Connection refused)'.",
      });
    }
  });

  test('stops a node that was only partitioned, once it hears of it', () => {
    const cluster = startCluster();
    cluster.cut(['n5'], [...FOUR, 'n6']);
    cluster.pass(30_000);
    expect(nodetool(cluster, 'assassinate', 'n5', 'n1').class).toBe('ok');
    expect(cluster.world.view('n5').role).toBe('replica');
    cluster.heal();
    cluster.pass(20_000);
    expect(cluster.world.view('n5').role).toBe('spare');
  });
});
