import { describe, expect, test } from 'vitest';
import type { ClusterCommand } from '#shared/sim/command.ts';
import { World } from '#shared/sim/world.ts';
import { SYSTEMS } from '#shared/systems/index.ts';
import { EtcdCluster } from './etcd/etcd-cluster.ts';
import { setupOfSystem } from '../support/runs.ts';
import { ZooKeeperCluster } from './zookeeper/zookeeper-cluster.ts';

const kill = (node: string): ClusterCommand => ({ kind: 'crash', node, disk: 'kept', only: 'server' });
const restart = (node: string): ClusterCommand => ({ kind: 'restart', node });
const ask = (node: string, kind: 'read' | 'lock', key = 'x'): ClusterCommand => ({
  kind: 'operate',
  node,
  operation: { kind, key },
});

describe.each(SYSTEMS.map((system) => [system.id, system] as const))('a killed server of %s', (_, system) => {
  test('leaves no operation pending, and its client is served again after a restart', () => {
    const world = new World(setupOfSystem(system, 5, 3));
    const kind = system.kinds.includes('read') ? 'read' : 'lock';
    const askAll = () => {
      for (let key = 0; key < 5; key++) world.apply(ask('n2', kind, `x${key}`));
    };
    world.advance(20_000);
    askAll();
    world.apply(kill('n2'));
    askAll();
    world.advance(25_000);
    askAll();
    world.apply(restart('n2'));
    world.advance(150_000);
    expect(world.operations.filter(({ returned }) => returned === null)).toEqual([]);
    askAll();
    world.advance(170_000);
    expect(world.operations.slice(-5).map((operation) => operation.class)).toEqual(Array(5).fill('ok'));
  });
});

describe('etcd', () => {
  /** n1 leads three members, and the server of n3 is down. */
  function start(): EtcdCluster {
    const cluster = new EtcdCluster(3, 1);
    cluster.elect();
    cluster.world.apply(kill('n3'));
    return cluster;
  }

  test('a write to a killed server succeeds if it restarts before the deadline', () => {
    const cluster = start();
    const write = cluster.write('n3', 'x', 'red');
    cluster.wait(6000);
    expect(write.returned).toBeNull();
    cluster.world.apply(restart('n3'));
    cluster.wait(4000);
    expect(write.class).toBe('ok');
    expect(cluster.held('n1', 'x')).toBe('red');
  });

  test('a write fails definitely if the server stays down until the deadline', () => {
    const cluster = start();
    const write = cluster.write('n3', 'x', 'red');
    cluster.wait(10_000);
    expect(write).toMatchObject({ class: 'fail', error: 'context deadline exceeded' });
  });

  test('a watch resumes after the restart, and misses no event', () => {
    const cluster = new EtcdCluster(3, 1, { deadlineMs: 60_000 });
    cluster.elect();
    const watch = cluster.request('n3', { kind: 'watch', key: 'x' });
    cluster.wait(100);
    cluster.world.apply(kill('n3'));
    cluster.write('n1', 'x', 'red');
    cluster.wait(1000);
    cluster.write('n1', 'x', 'blue');
    cluster.world.apply(restart('n3'));
    cluster.wait(20_000);
    expect(watch).toMatchObject({ class: 'ok', result: { values: ['red', 'blue'] } });
  });
});

test('a ZooKeeper client whose server is killed fails over, keeping its session and ephemeral znodes', () => {
  const cluster = new ZooKeeperCluster(3);
  cluster.elect();
  cluster.request('n1', { kind: 'create', key: 'here', value: 'yes', options: { ephemeral: true } });
  cluster.world.apply(kill('n1'));
  cluster.pass(4000);
  expect(cluster.write('n1', 'colour', 'red').class).toBe('ok');
  cluster.pass(60_000);
  expect(cluster.read('n2', 'here').result?.value).toBe('yes');
  // It stays connected there, even if its local server dies again.
  cluster.world.apply(restart('n1'));
  cluster.pass(5000);
  cluster.world.apply(kill('n1'));
  cluster.pass(100);
  expect(cluster.write('n1', 'colour', 'blue').class).toBe('ok');
  // A crash of the whole machine ends the session.
  cluster.world.apply({ kind: 'crash', node: 'n1', disk: 'kept' });
  cluster.pass(60_000);
  expect(cluster.read('n2', 'here').result?.value).toBeNull();
});
