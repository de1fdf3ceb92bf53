import { describe, expect, test } from 'vitest';
import { statusOf } from '#shared/systems/cassandra/statuses.ts';
import type { CassandraState } from '#shared/systems/cassandra/types.ts';
import { placement } from '#shared/systems/common/ring.ts';
import type { OperationRecord } from '#shared/sim/operation.ts';
import { cassandra } from '#shared/systems/cassandra/cassandra.ts';
import { RingCluster } from '../../support/ring-cluster.ts';

const QUORUM = { options: { consistency: 'QUORUM' } };
const KEYS = Array.from({ length: 12 }, (_, i) => `k${i}`);
const FIVE = ['n1', 'n2', 'n3', 'n4', 'n5'];
const MINUTES = 400_000;

/** n1 to n5 are the ring, the others are spare machines. */
function startCluster(spares = 1): RingCluster {
  const cluster = new RingCluster(cassandra, 5 + spares, {}, cassandra.protocol, spares);
  cluster.pass(3000);
  for (const key of KEYS)
    expect(cluster.request('n1', 'write', key, { value: 'old', ...QUORUM }).class).toBe('ok');
  return cluster;
}

function change(cluster: RingCluster, kind: 'join' | 'leave', key: string, at = 'n1'): OperationRecord {
  return cluster.request(at, kind, key, {}, MINUTES);
}

function statusAt(cluster: RingCluster, node: string, of: string): string | null {
  return statusOf(cluster.world.node(node).replica as CassandraState, of);
}

/** The keys in a node's view. */
function heldBy(cluster: RingCluster, node: string): string[] {
  return Object.keys(cluster.world.view(node).data).sort();
}

function ownedBy(node: string, ring: readonly string[]): string[] {
  return KEYS.filter((key) => placement(key, ring, 3).includes(node)).sort();
}

describe('a node bootstraps', () => {
  test('and has its share of the rows before it serves reads', () => {
    const cluster = startCluster();
    expect(cluster.world.view('n6').role).toBe('spare');
    expect(cluster.request('n6', 'read', 'k1')).toMatchObject({
      class: 'fail',
      error: 'All host(s) tried for query failed (no host was tried)',
    });
    const record = change(cluster, 'join', 'n6');
    expect(record).toMatchObject({ class: 'ok' });
    // Streaming starts only after 30 seconds, so that gossip can spread.
    expect((record.returned ?? 0) - record.invoked).toBeGreaterThanOrEqual(30_000);
    const ring = [...FIVE, 'n6'];
    expect(ownedBy('n6', ring).length).toBeGreaterThan(0);
    expect(heldBy(cluster, 'n6')).toEqual(ownedBy('n6', ring));
    cluster.pass(5000);
    for (const node of ring) {
      expect(heldBy(cluster, node)).toEqual(ownedBy(node, ring));
      for (const key of KEYS) expect(cluster.request(node, 'read', key, QUORUM).result?.value).toBe('old');
    }
  });

  test('and receives concurrent writes, which need a quorum plus the new node', () => {
    const cluster = startCluster();
    const join = cluster.start('n1', 'join', 'n6');
    cluster.pass(20_000);
    const moving = ownedBy('n6', [...FIVE, 'n6']);
    const [key = ''] = moving;
    // Two old replicas are a quorum of three, but not with a pending replica added.
    const [gone = ''] = placement(key, FIVE, 3);
    const here = FIVE.filter((node) => node !== gone);
    cluster.cut([gone, 'n6'], here);
    expect(cluster.request(here[0] ?? '', 'write', key, { value: 'new', ...QUORUM })).toMatchObject({
      class: 'info',
      error:
        'Cassandra timeout during SIMPLE write query at consistency QUORUM (3 replica were required but only 2 acknowledged the write)',
    });
    cluster.heal();
    cluster.pass(3000);
    for (const moved of moving)
      expect(cluster.request('n2', 'write', moved, { value: 'new', ...QUORUM }).class).toBe('ok');
    while (join.returned === null) cluster.pass(1000);
    expect(join.class).toBe('ok');
    for (const moved of moving)
      expect(cluster.request('n6', 'read', moved, QUORUM).result?.value).toBe('new');
  });

  test('one at a time', () => {
    const cluster = startCluster(2);
    cluster.start('n1', 'join', 'n6');
    cluster.pass(5000);
    expect(change(cluster, 'join', 'n7')).toMatchObject({
      class: 'fail',
      error:
        'Other bootstrapping/leaving/moving nodes detected, cannot bootstrap while cassandra.consistent.rangemovement is true',
    });
    expect(change(cluster, 'join', 'n2')).toMatchObject({
      class: 'fail',
      error:
        'A node with address n2 already exists, cancelling join. Use cassandra.replace_address if you want to replace this node.',
    });
  });

  test('not without a peer to gossip with', () => {
    const cluster = startCluster();
    cluster.cut(['n6'], FIVE);
    expect(change(cluster, 'join', 'n6', 'n6')).toMatchObject({
      class: 'fail',
      error: 'Unable to gossip with any peers',
    });
    expect(change(cluster, 'join', 'n6', 'n1')).toMatchObject({
      class: 'fail',
      error: 'ssh: connect to host n6 port 22: Connection timed out',
    });
  });

  test('not while a stream source is down, but it can be retried when that is back', () => {
    const cluster = startCluster();
    cluster.crash('n3');
    cluster.pass(30_000);
    const record = change(cluster, 'join', 'n6');
    expect(record).toMatchObject({
      class: 'info',
      error:
        'Necessary replicas for strict consistency were removed by source filters: Filtered n3 out because it was down',
    });
    cluster.restart('n3');
    cluster.pass(10_000);
    expect(change(cluster, 'join', 'n6')).toMatchObject({ class: 'ok' });
    for (const key of KEYS) expect(cluster.request('n6', 'read', key, QUORUM).result?.value).toBe('old');
  });

  test('and is forgotten if it dies while joining', () => {
    const cluster = startCluster();
    cluster.start('n1', 'join', 'n6');
    cluster.pass(10_000);
    cluster.crash('n6');
    cluster.pass(90_000);
    const [key = ''] = ownedBy('n6', [...FIVE, 'n6']);
    expect(cluster.request('n1', 'write', key, { value: 'new', options: { consistency: 'ALL' } }).class).toBe(
      'ok',
    );
  });

  test('and announces itself again to peers that forgot it while it was silent', () => {
    const cluster = startCluster();
    const join = cluster.start('n6', 'join', 'n6');
    cluster.pass(10_000);
    cluster.cut(['n6'], FIVE);
    cluster.pass(80_000);
    expect(join).toMatchObject({ class: 'info' });
    expect(FIVE.map((node) => statusAt(cluster, node, 'n6'))).toEqual(FIVE.map(() => 'LEFT'));
    cluster.heal();
    cluster.pass(20_000);
    expect(FIVE.map((node) => statusAt(cluster, node, 'n6'))).toEqual(FIVE.map(() => 'JOINING'));
  });

  test('and fails if a stream source leaves meanwhile', () => {
    const cluster = startCluster();
    const join = cluster.start('n1', 'join', 'n6');
    cluster.pass(5000);
    const leave = cluster.start('n1', 'leave', 'n5');
    cluster.pass(15_000);
    cluster.cut(['n5'], ['n6']);
    cluster.pass(25_000);
    expect(join).toMatchObject({
      class: 'info',
      error: 'Error while waiting on bootstrap to complete. Bootstrap will have to be restarted.',
    });
    cluster.pass(30_000);
    expect(leave.class).toBe('ok');
  });

  test("and the tool does not restart it after a crash, which breaks the tool's connection", () => {
    const cluster = startCluster();
    const join = cluster.start('n1', 'join', 'n6');
    cluster.pass(5000);
    cluster.crash('n6');
    cluster.restart('n6');
    cluster.pass(5000);
    expect(join).toMatchObject({ class: 'info', error: 'client_loop: send disconnect: Broken pipe' });
    expect(cluster.world.view('n6').role).toBe('spare');
  });

  test('and is still a member after a restart', () => {
    const cluster = startCluster();
    change(cluster, 'join', 'n6');
    cluster.crash('n6');
    cluster.restart('n6');
    cluster.pass(20_000);
    for (const key of KEYS) expect(cluster.request('n6', 'read', key, QUORUM).result?.value).toBe('old');
  });
});

describe('a node is decommissioned', () => {
  test('and streams its rows to their new owners', () => {
    const cluster = startCluster();
    expect(change(cluster, 'leave', 'n2')).toMatchObject({ class: 'ok' });
    cluster.pass(5000);
    const ring = ['n1', 'n3', 'n4', 'n5'];
    expect(cluster.world.view('n2').role).toBe('spare');
    for (const node of ring) {
      expect(heldBy(cluster, node)).toEqual(ownedBy(node, ring));
      const all = { options: { consistency: 'ALL' } };
      for (const key of KEYS) expect(cluster.request(node, 'read', key, all).result?.value).toBe('old');
    }
    expect(change(cluster, 'leave', 'n2')).toMatchObject({
      class: 'fail',
      error: 'nodetool: Unsupported operation: local node is not a member of the token ring yet',
    });
  });

  test('and a second decommission meanwhile is rejected', () => {
    const cluster = startCluster();
    const leave = cluster.start('n1', 'leave', 'n2');
    cluster.pass(10_000);
    expect(change(cluster, 'leave', 'n2')).toMatchObject({
      class: 'fail',
      error: 'nodetool: Node is still decommissioning. Check nodetool netstats.',
    });
    cluster.pass(60_000);
    expect(leave.class).toBe('ok');
    expect(change(cluster, 'leave', 'n6')).toMatchObject({
      class: 'fail',
      error:
        "nodetool: Failed to connect to '127.0.0.1:7199' - ConnectException: 'Connection refused (Connection refused)'.",
    });
  });

  test('and gossips its departure for 30 seconds, so that every node learns of it', () => {
    const cluster = startCluster();
    const leave = cluster.start('n1', 'leave', 'n2');
    while (statusAt(cluster, 'n2', 'n2') !== 'LEFT') cluster.pass(1);
    cluster.cut(['n2'], ['n1', 'n3', 'n4', 'n5']);
    cluster.pass(12_000);
    expect(FIVE.map((node) => statusAt(cluster, node, 'n2'))).toContain('LEAVING');
    cluster.heal();
    cluster.pass(30_000);
    expect(FIVE.map((node) => statusAt(cluster, node, 'n2'))).toEqual(FIVE.map(() => 'LEFT'));
    expect(leave.class).toBe('ok');
  });

  test('and can rejoin as a new node', () => {
    const cluster = startCluster();
    change(cluster, 'leave', 'n2');
    cluster.pass(40_000);
    expect(change(cluster, 'join', 'n2')).toMatchObject({ class: 'ok' });
    cluster.pass(5000);
    for (const key of KEYS) expect(cluster.request('n2', 'read', key, QUORUM).result?.value).toBe('old');
  });

  test('and rejoins with a new counter shard, so that its old count is neither doubled nor lost', () => {
    const cluster = startCluster();
    const likes = ['likes1', 'likes2', 'likes3'].find((key) => placement(key, FIVE, 3).includes('n2')) ?? '';
    const like = (at: string): void => void cluster.request(at, 'increment', likes, QUORUM);
    like('n2');
    like('n2');
    change(cluster, 'leave', 'n2');
    cluster.pass(5000);
    change(cluster, 'join', 'n2');
    cluster.pass(5000);
    like('n2');
    expect(cluster.request('n4', 'read', likes, QUORUM).result?.value).toBe(3);
    const { rows } = (cluster.world.node('n2').replica as CassandraState).durable;
    expect(Object.keys(rows[likes] ?? {}).sort()).toEqual(['/count/n2', '/count/n2#1.3']);
  });

  test('not if two at once would leave fewer nodes than replicas', () => {
    const cluster = new RingCluster(cassandra, 4);
    cluster.pass(3000);
    const first = cluster.start('n1', 'leave', 'n2');
    cluster.pass(5000);
    expect(change(cluster, 'leave', 'n3')).toMatchObject({
      class: 'fail',
      error:
        'nodetool: Unsupported operation: Not enough live nodes to maintain replication factor in keyspace quorum_call (RF = 3, N = 3). Perform a forceful decommission to ignore.',
    });
    cluster.pass(60_000);
    expect(first.class).toBe('ok');
  });

  test('not if fewer nodes than replicas would remain', () => {
    const cluster = new RingCluster(cassandra, 3);
    cluster.pass(3000);
    expect(change(cluster, 'leave', 'n2')).toMatchObject({
      class: 'fail',
      error:
        'nodetool: Unsupported operation: Not enough live nodes to maintain replication factor in keyspace quorum_call (RF = 3, N = 3). Perform a forceful decommission to ignore.',
    });
  });

  test('during a partition streaming fails, the node stays LEAVING, and the command can be retried', () => {
    const cluster = startCluster();
    const leave = cluster.start('n1', 'leave', 'n2');
    cluster.pass(20_000);
    cluster.cut(['n1', 'n2'], ['n3', 'n4', 'n5']);
    while (leave.returned === null) cluster.pass(1000);
    expect(leave).toMatchObject({
      class: 'info',
      error: 'error: Error while decommissioning node: Stream failed',
    });
    expect(cluster.facts('n2')).toContainEqual(['status', 'LEAVING']);
    cluster.heal();
    cluster.pass(30_000);
    expect(change(cluster, 'leave', 'n2')).toMatchObject({ class: 'ok' });
    for (const key of KEYS) expect(cluster.request('n1', 'read', key, QUORUM).result?.value).toBe('old');
  });
});
