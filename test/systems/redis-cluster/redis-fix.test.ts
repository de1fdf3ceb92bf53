import { describe, expect, test } from 'vitest';
import type { BusHeader } from '#shared/systems/redis-cluster/types.ts';
import { redisCluster } from '#shared/systems/redis-cluster/redis-cluster.ts';
import { RedisCluster } from './redis-cluster.ts';

describe('redis-cli --cluster fix', () => {
  test("takes a slot in one transaction, so that the previous owner's claim cannot come in between", () => {
    const cluster = new RedisCluster({ nodeTimeout: 5000 });
    cluster.pass(1000);
    for (let i = 0; i < 12; i++) cluster.write('n1', `k${i}{b}`, 'red');
    cluster.start('n3', { kind: 'reshard', key: 'b', to: 'n2' });
    while (Object.keys(cluster.state('n2').data).length === 0) cluster.pass(1);
    cluster.pass(25);
    cluster.crash('n1');
    cluster.until(() => cluster.isMaster('n4'));
    cluster.pass(3000);
    // redis-cli takes two seconds per command, and n4 advertises its slots to n2 more often than that.
    const slow = { from: { nodes: ['n3'] }, to: { nodes: ['n2'] }, oneWay: false, delay: 1000 };
    cluster.world.apply({ kind: 'link', ...slow });
    const fix = cluster.request(
      'n3',
      { kind: 'reshard', key: 'b', to: 'n2', options: { fix: true } },
      60_000,
    );
    expect(fix).toMatchObject({ class: 'ok' });
    cluster.heal();
    cluster.pass(5000);
    for (const node of cluster.others('n1')) {
      expect(cluster.state(node).durable.apart, node).toEqual({ '3300': 'n2' });
    }
  });

  test('may assign slots to a node that has become a replica, which then owns them and rejects writes', () => {
    const cluster = new RedisCluster({ nodeTimeout: 2000 });
    cluster.pass(1000);
    cluster.cut(['n3'], cluster.others('n3'));
    const fix = cluster.start('n6', { kind: 'reshard', key: 'b', to: 'n1', options: { fix: true } });
    cluster.until(() => cluster.isMaster('n6'));
    cluster.heal();
    cluster.cut(['n3'], ['n6']);
    // When redis-cli retries n3, that is n6's replica. n6 was n3's when it was asked first.
    cluster.until(() => !cluster.isMaster('n3'));
    cluster.pass(1000);
    const away = { kind: 'reshard', key: cluster.key(1), to: 'n1', options: { slots: 'all' } } as const;
    expect(cluster.request('n1', away)).toMatchObject({ class: 'ok' });
    expect(cluster.isMaster('n2')).toBe(false);
    cluster.heal();
    cluster.until(() => fix.returned !== null);
    expect(fix).toMatchObject({ class: 'ok' });
    cluster.pass(5000);
    expect(cluster.isMaster('n2')).toBe(false);
    for (const node of cluster.others()) {
      expect(cluster.state(node).durable.owners, node).toEqual(['n1', 'n1', 'n2']);
    }
    const refused = { class: 'fail', error: "READONLY You can't write against a read only replica." };
    expect(cluster.write('n5', cluster.key(2), 'red')).toMatchObject(refused);
    expect(cluster.state('n1').data).toEqual(cluster.state('n2').data);
  });

  test('run against a removed node, gives it all slots and makes it a cluster of its own', () => {
    const cluster = new RedisCluster({}, 7, 7, ['n7']);
    cluster.pass(1000);
    const away = { kind: 'reshard', key: cluster.key(0), to: 'n2', options: { slots: 'all' } } as const;
    expect(cluster.request('n3', away)).toMatchObject({ class: 'ok' });
    expect(cluster.request('n3', { kind: 'leave', key: 'n1' })).toMatchObject({ class: 'ok' });
    // n7's redis-cli contacts the first initial member, which is n1.
    const fix = { kind: 'reshard', key: 'b', to: 'n1', options: { fix: true } } as const;
    expect(cluster.request('n7', fix)).toMatchObject({ class: 'ok' });
    cluster.pass(3000);
    expect(cluster.world.view('n1').role).toBe('master');
    expect(cluster.write('n1', 'b', 'alone')).toMatchObject({ class: 'ok' });
    expect(cluster.state('n2').data).not.toHaveProperty('b');
  });
});

test("when a master becomes this node's replica, its other slots go to their claimer, even with a lower epoch", () => {
  const cluster = new RedisCluster();
  cluster.pass(1000);
  const state = structuredClone(cluster.state('n1'));
  Object.assign(state.durable.members['n1'] ?? {}, { configEpoch: 12 });
  const hear = (from: string, head: Omit<BusHeader, 'currentEpoch' | 'offset'>) => {
    const body = { kind: 'pong', gossip: [] } as const;
    const message = { kind: 'bus', head: { ...head, currentEpoch: 12, offset: 0 }, body } as const;
    redisCluster.protocol.step(
      state,
      { kind: 'message', from, message },
      { now: cluster.world.now, random: 1 },
    );
    return state.durable.owners;
  };
  expect(hear('n2', { claim: { configEpoch: 12, ranges: [0] }, master: 'n1' })).toEqual(['n1', null, 'n3']);
  expect(hear('n3', { claim: { configEpoch: 11, ranges: [1, 2] }, master: null })).toEqual([
    'n1',
    'n3',
    'n3',
  ]);
});
