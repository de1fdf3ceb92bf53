import { describe, expect, test } from 'vitest';
import { RedisCluster } from './redis-cluster.ts';

const NOT_SERVED = { class: 'fail', error: 'CLUSTERDOWN Hash slot not served' };

/** A cluster in which b = red is at its master n1 and, with six nodes, at the replica n4. */
function clusterWithKey(knobs = {}, size = 6): RedisCluster {
  const cluster = new RedisCluster(knobs, size);
  cluster.pass(1000);
  cluster.write('n2', 'b', 'red');
  cluster.pass(1000);
  return cluster;
}

function reboot(cluster: RedisCluster, node: string, disk: 'kept' | 'lost' = 'kept'): void {
  cluster.crash(node, disk);
  cluster.restart(node);
  cluster.pass(10_000);
}

describe('a master that restarts before the failover', () => {
  test('has lost its keys by default, and its replica follows after the sync delay', () => {
    const cluster = clusterWithKey();
    cluster.crash('n1');
    cluster.restart('n1');
    cluster.pass(4000);
    expect(cluster.read('n2', 'b').result).toEqual({ value: null });
    expect(cluster.world.view('n4').data).toHaveProperty('b');
    cluster.pass(3000);
    expect(cluster.world.view('n4').data).toEqual({});
  });

  test('keeps them with appendOnly', () => {
    const cluster = clusterWithKey({ appendOnly: true });
    reboot(cluster, 'n1');
    expect(cluster.read('n2', 'b').result).toEqual({ value: 'red' });
    expect(cluster.world.view('n4').data).toHaveProperty('b');
  });

  test.each([
    { changes: 100, wait: 305_000, value: 99 },
    { changes: 99, wait: 305_000, value: null },
    { changes: 100, wait: 290_000, value: null },
  ])(
    'has $value after $changes changes and $wait ms: the save point is 100 in 300 s',
    ({ changes, wait, value }) => {
      const cluster = new RedisCluster({}, 1);
      cluster.pass(1000);
      for (let i = 0; i < changes; i++) cluster.write('n1', 'b', i);
      cluster.pass(wait);
      cluster.write('n1', 'other', 'after the snapshot');
      reboot(cluster, 'n1');
      expect(cluster.read('n1', 'b').result).toEqual({ value });
      expect(cluster.read('n1', 'other').result).toEqual({ value: null });
    },
  );
});

describe('a master that lost its disk', () => {
  test('is never replaced if it returns before the node timeout, and empties its replica', () => {
    const cluster = clusterWithKey();
    reboot(cluster, 'n1', 'lost');
    cluster.pass(120_000);
    expect(cluster.isMaster('n4')).toBe(false);
    expect(cluster.world.view('n4').data).toEqual({});
    expect(cluster.world.view('n2').facts).toContainEqual(['noaddr', 'n1']);
    expect(cluster.read('n2', 'b')).toMatchObject(NOT_SERVED);
    expect(cluster.write('n2', cluster.key(1), 'blue').class).toBe('ok');
  });

  test('has no address for a client that reloads its slot cache, even after another node restarts', () => {
    const cluster = clusterWithKey();
    reboot(cluster, 'n1', 'lost');
    reboot(cluster, 'n3');
    expect(cluster.write('n3', 'b', 'blue')).toMatchObject({
      class: 'fail',
      error: 'No more cluster attempts left.',
    });
  });

  test('stays outside the cluster if it returns after the failover, and clients that had cached it keep using it', () => {
    const cluster = clusterWithKey();
    cluster.crash('n1', 'lost');
    cluster.until(() => cluster.isMaster('n4'));
    cluster.restart('n1');
    cluster.pass(10_000);
    expect(cluster.read('n2', 'b')).toMatchObject(NOT_SERVED);
    // Only a broken connection makes them reload the slot cache.
    cluster.cut(['n1'], cluster.others('n1'));
    expect(cluster.read('n2', 'b').result).toEqual({ value: 'red' });
  });

  test('can be added again after the failover', () => {
    const cluster = clusterWithKey();
    cluster.crash('n1', 'lost');
    cluster.until(() => cluster.isMaster('n4'));
    cluster.restart('n1');
    cluster.pass(10_000);
    expect(
      cluster.request('n2', { kind: 'join', key: 'n1', options: { as: 'replica' } }, 200_000),
    ).toMatchObject({ class: 'ok' });
    cluster.pass(60_000);
    expect(cluster.world.view('n1').data).toHaveProperty('b');
    expect(cluster.world.view('n3').facts.map(([label]) => label)).not.toContain('noaddr');
  });
});
