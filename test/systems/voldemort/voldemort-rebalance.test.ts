import { describe, expect, test } from 'vitest';
import { initialCluster } from '#shared/systems/voldemort/cluster.ts';
import { isRebalancing } from '#shared/systems/voldemort/metadata.ts';
import {
  clientAt,
  FIVE,
  KEYS,
  LIMIT,
  membersAt,
  MOVED,
  ownersAt,
  partitionsAt,
  QUICK,
  SHIFTED,
  SIX,
  started,
  stateOf,
  untilChanged,
} from './voldemort-cluster.ts';

describe('during a rebalance', () => {
  test('the new owner proxies reads to the donor, and forwards every put to it', () => {
    const cluster = started();
    cluster.request('n1', 'write', MOVED, { value: 'old' });
    cluster.pass(1000);
    cluster.start('n3', 'join', 'n6');
    untilChanged(cluster);
    expect(cluster.world.view('n6').data[MOVED]).toBeUndefined();
    expect(cluster.request('n6', 'read', MOVED).result?.value).toBe('old');
    expect(cluster.world.view('n6').data[MOVED]?.values).toEqual(['old']);
    expect(cluster.request('n6', 'write', MOVED, { value: 'new' }).class).toBe('ok');
    cluster.pass(1000);
    expect(cluster.world.view('n6').data[MOVED]?.values).toEqual(['new']);
    expect(cluster.world.view('n5').data[MOVED]?.values).toEqual(['new']);
  });

  test('the new owner fails a read if it cannot reach the donor', () => {
    const cluster = started({ requiredReads: 3 });
    cluster.request('n1', 'write', MOVED, { value: 'old' });
    cluster.pass(1000);
    cluster.start('n3', 'join', 'n6');
    untilChanged(cluster);
    cluster.cut(['n6'], ['n5']);
    expect(cluster.request('n2', 'read', MOVED)).toMatchObject({
      class: 'fail',
      error: '3 gets required, but only 2 succeeded',
    });
  });

  test('a delete is not forwarded, so the fetch resurrects the value', () => {
    const cluster = started();
    cluster.request('n1', 'write', MOVED, { value: 'old' });
    cluster.pass(1000);
    const join = cluster.start('n3', 'join', 'n6');
    untilChanged(cluster);
    expect(cluster.request('n6', 'delete', MOVED).class).toBe('ok');
    for (let i = 0; i < 400 && join.returned === null; i++) cluster.pass(1000);
    expect(join.class).toBe('ok');
    expect(cluster.request('n6', 'read', MOVED).result?.value).toBe('old');
  });
});

describe('a client with a stale cluster.xml', () => {
  test('keeps working for unmoved keys, and bootstraps when a server rejects a key', () => {
    const cluster = started();
    cluster.request('n3', 'join', 'n6', QUICK, LIMIT);
    const stays = KEYS.find((one) => !ownersAt(cluster, 'n1', one).includes('n6')) ?? '';
    expect(cluster.request('n2', 'read', stays).result?.value).toBe('old');
    expect(clientAt(cluster, 'n2').cluster).toBeUndefined();
    expect(cluster.request('n2', 'write', MOVED, { value: 'new' }).class).toBe('ok');
    expect(clientAt(cluster, 'n2').cluster?.nodes).toEqual(SIX);
  });

  test('gives up after three refreshes if the servers disagree', () => {
    const cluster = started();
    cluster.request('n3', 'join', 'n6', QUICK, LIMIT);
    const old = { ...initialCluster(FIVE), version: 9 };
    // As if an administrator had set an old file on the first bootstrap server by mistake.
    const replica = stateOf(cluster, 'n1');
    replica.durable.cluster = old;
    expect(cluster.request('n3', 'read', MOVED)).toMatchObject({
      class: 'fail',
      error: '3 metadata refresh attempts failed.',
    });
  });

  test('bootstraps after a restart', () => {
    const cluster = started();
    cluster.request('n3', 'join', 'n6', QUICK, LIMIT);
    cluster.crash('n2');
    cluster.restart('n2');
    expect(cluster.request('n2', 'read', 'k1').result?.value).toBe('old');
    expect(clientAt(cluster, 'n2').cluster?.nodes).toEqual(SIX);
  });
});

describe('a rebalance', () => {
  test('changes nothing if a server is down', () => {
    const cluster = started();
    cluster.crash('n5');
    expect(cluster.request('n3', 'join', 'n6', QUICK, LIMIT)).toMatchObject({
      class: 'fail',
      error: 'Failed on node n5',
    });
    for (const node of FIVE) if (node !== 'n5') expect(membersAt(cluster, node)).toEqual(FIVE);
  });

  test('rolls back if a server is partitioned during the switch, and can be retried', () => {
    const cluster = started();
    const join = cluster.start('n3', 'join', 'n6', QUICK);
    for (let i = 0; i < 1000 && (stateOf(cluster, 'n1').durable.cluster?.version ?? 0) < 2; i++)
      cluster.pass(10);
    cluster.cut(['n4'], ['n1', 'n2', 'n3', 'n5', 'n6']);
    cluster.pass(70_000);
    expect(join).toMatchObject({
      class: 'info',
      error: 'Error in batch 0 - Got exceptions from nodes [n4] while changing state',
    });
    cluster.heal();
    for (const node of SIX) expect(partitionsAt(cluster, node, 'n6')).toBe(0);
    for (const key of KEYS) expect(cluster.request('n5', 'read', key).result?.value).toBe('old');
    expect(cluster.request('n3', 'join', 'n6', QUICK, LIMIT).class).toBe('ok');
  });

  test('rolls back if a donor is partitioned, and the stealer stays in the rebalancing state until cleared', () => {
    const cluster = started();
    const join = cluster.start('n3', 'join', 'n6', QUICK);
    untilChanged(cluster);
    cluster.cut(['n1'], ['n6']);
    for (let i = 0; i < 200 && join.returned === null; i++) cluster.pass(1000);
    expect(join).toMatchObject({
      class: 'info',
      error: 'Error in batch 0 - Rebalance task terminated unsuccessfully on tasks [n6 from n1]',
    });
    cluster.heal();
    for (const node of SIX) expect(partitionsAt(cluster, node, 'n6')).toBe(0);
    expect(cluster.request('n3', 'join', 'n6', QUICK, LIMIT)).toMatchObject({
      class: 'fail',
      error: 'Cannot rebalance since node n6 (n6) is not in normal state, but in REBALANCING_MASTER_SERVER',
    });
    const options = { command: 'clear-rebalance' };
    expect(cluster.request('n3', 'join', 'n6', { options }, LIMIT).class).toBe('ok');
    expect(cluster.request('n3', 'join', 'n6', QUICK, LIMIT).class).toBe('ok');
    for (const key of KEYS) expect(cluster.request('n5', 'read', key).result?.value).toBe('old');
  });

  test('leaves the servers rebalancing if the admin tool crashes, until clear-rebalance rolls them back', () => {
    const cluster = started();
    cluster.start('n3', 'join', 'n6');
    untilChanged(cluster);
    cluster.crash('n3');
    cluster.restart('n3');
    cluster.pass(400_000);
    expect(isRebalancing(stateOf(cluster, 'n6'))).toBe(true);
    const options = { command: 'clear-rebalance' };
    expect(cluster.request('n1', 'leave', 'n6', { options }, LIMIT).class).toBe('ok');
    for (const node of SIX) expect(partitionsAt(cluster, node, 'n6')).toBe(0);
    expect(isRebalancing(stateOf(cluster, 'n6'))).toBe(false);
  });

  test('that broke off before the new server got cluster.xml is repaired by clear-rebalance', () => {
    const cluster = started();
    cluster.start('n5', 'join', 'n6', QUICK);
    for (let i = 0; i < 1000 && stateOf(cluster, 'n1').durable.cluster === undefined; i++) cluster.pass(10);
    cluster.cut(['n6'], FIVE);
    cluster.pass(5000);
    cluster.crash('n5');
    cluster.restart('n5');
    cluster.heal();
    expect(cluster.world.view('n6').role).toBe('spare');
    const options = { command: 'clear-rebalance' };
    expect(cluster.request('n1', 'join', 'n6', { options }, LIMIT).class).toBe('ok');
    for (const node of SIX) expect(membersAt(cluster, node)).toEqual(SIX);
    expect(cluster.request('n1', 'join', 'n6', QUICK, LIMIT).class).toBe('ok');
  });

  test('that fails keeps the batches that had completed', () => {
    const cluster = started();
    const options = { proxyPause: 5, batchSize: 2 };
    const join = cluster.start('n3', 'join', 'n6', { options });
    for (let i = 0; i < 600 && (stateOf(cluster, 'n1').durable.cluster?.version ?? 0) < 3; i++)
      cluster.pass(100);
    cluster.crash('n6');
    for (let i = 0; i < 200 && join.returned === null; i++) cluster.pass(1000);
    expect(join.class).toBe('info');
    expect(join.error).toMatch(/^Error in batch 1 - /);
    expect(partitionsAt(cluster, 'n1', 'n6')).toBe(2);
  });

  test('can hide a write, if the new owner fetched from a replica that missed it', () => {
    const read = (joins: boolean): unknown => {
      const cluster = started({ hintedHandoff: false });
      cluster.request('n3', 'write', SHIFTED, { value: 'old' });
      cluster.pass(1000);
      cluster.crash('n1');
      expect(cluster.request('n3', 'write', SHIFTED, { value: 'new' }).class).toBe('ok');
      cluster.restart('n1');
      cluster.pass(15_000);
      if (joins) expect(cluster.request('n3', 'join', 'n6', QUICK, LIMIT).class).toBe('ok');
      cluster.crash('n2');
      return cluster.request('n3', 'read', SHIFTED).result?.value;
    };
    expect(read(false)).toBe('new');
    expect(read(true)).toBe('old');
  });
});
