import { describe, expect, test } from 'vitest';
import { resolveKnobs } from '#shared/systems/system.ts';
import { voldemort } from '#shared/systems/voldemort/voldemort.ts';
import { RingCluster } from '../../support/ring-cluster.ts';
import { FIVE, KEYS, LIMIT, membersAt, MOVED, ownersAt, QUICK, SIX, started } from './voldemort-cluster.ts';

describe('a node joins', () => {
  test('it gets partitions and fetches their data, which the former owners keep', () => {
    const cluster = started();
    const before = KEYS.filter((key) => cluster.world.view('n1').data[key] !== undefined);
    expect(cluster.world.view('n6').role).toBe('spare');
    const joined = cluster.request('n3', 'join', 'n6', {}, LIMIT);
    expect(joined).toMatchObject({ class: 'ok' });
    expect((joined.returned ?? 0) - joined.invoked).toBeGreaterThan(300_000);
    for (const node of SIX) expect(membersAt(cluster, node)).toEqual(SIX);
    const owned = KEYS.filter((key) => ownersAt(cluster, 'n1', key).includes('n6'));
    expect(owned.length).toBeGreaterThan(3);
    expect(Object.keys(cluster.world.view('n6').data).sort()).toEqual([...owned].sort());
    expect(Object.keys(cluster.world.view('n1').data)).toEqual(expect.arrayContaining(before));
    for (const node of SIX)
      for (const key of KEYS) expect(cluster.request(node, 'read', key).result?.value).toBe('old');
  });

  test('and a repair job deletes the data from the former owners', () => {
    const cluster = started();
    const options = { proxyPause: 5, repairJob: true };
    expect(cluster.request('n3', 'join', 'n6', { options }, LIMIT).class).toBe('ok');
    for (const node of SIX) {
      const owned = KEYS.filter((key) => ownersAt(cluster, node, key).includes(node));
      expect(Object.keys(cluster.world.view(node).data).sort()).toEqual(owned.sort());
    }
  });

  test('only once, and is still a member after a restart', () => {
    const cluster = started();
    cluster.request('n3', 'join', 'n6', QUICK, LIMIT);
    expect(cluster.request('n1', 'join', 'n6', QUICK, LIMIT)).toMatchObject({
      class: 'fail',
      error: 'n6 has partitions already',
    });
    cluster.crash('n6');
    cluster.restart('n6');
    expect(membersAt(cluster, 'n6')).toEqual(SIX);
    for (const key of KEYS) expect(cluster.request('n6', 'read', key).result?.value).toBe('old');
  });
});

describe('a node leaves', () => {
  const FOUR = ['n1', 'n3', 'n4', 'n5'];

  test('its partitions move to the other nodes, and it is then removed', () => {
    const cluster = started();
    expect(cluster.request('n1', 'leave', 'n2', QUICK, LIMIT)).toMatchObject({ class: 'ok' });
    for (const node of FOUR) expect(membersAt(cluster, node)).toEqual(FOUR);
    expect(cluster.world.view('n2').role).toBe('spare');
    for (const key of KEYS) {
      expect(ownersAt(cluster, 'n1', key)).not.toContain('n2');
      expect(cluster.request('n2', 'read', key).result?.value).toBe('old');
    }
    expect(cluster.request('n1', 'leave', 'n2', QUICK, LIMIT)).toMatchObject({
      class: 'fail',
      error: 'n2 is not in cluster.xml',
    });
  });

  test('and rejoins', () => {
    const cluster = started();
    cluster.request('n1', 'leave', 'n2', QUICK, LIMIT);
    expect(cluster.request('n1', 'join', 'n2', QUICK, LIMIT)).toMatchObject({ class: 'ok' });
    for (const node of FIVE) expect(membersAt(cluster, node)).toEqual(FIVE);
    for (const key of KEYS) expect(cluster.request('n4', 'read', key).result?.value).toBe('old');
  });

  test('unless fewer nodes than replicas would remain', () => {
    const cluster = new RingCluster(voldemort, 3);
    expect(cluster.request('n1', 'leave', 'n2', QUICK, LIMIT)).toMatchObject({
      class: 'fail',
      error: 'Not enough nodes (2) for replication factor of 3.',
    });
  });
});

test('a side’s availability follows the current partition owners', () => {
  const cluster = started();
  cluster.request('n3', 'join', 'n6', QUICK, LIMIT);
  const judge = (nodes: string[]) => {
    const members = nodes.map((node) => ({ node, view: cluster.world.view(node) }));
    return voldemort.judgeKey?.(MOVED, members, FIVE, resolveKnobs(voldemort, {}, 5));
  };
  expect(judge(['n6', 'n3'])).toBe('read-write');
  expect(judge(['n5', 'n3'])).toBe('none');
});
