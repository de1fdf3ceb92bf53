import { describe, expect, test } from 'vitest';
import { placement } from '#shared/systems/common/ring.ts';
import type { InFlightMessage } from '#shared/sim/timeline.ts';
import { cassandra } from '#shared/systems/cassandra/cassandra.ts';
import { resolveKnobs } from '#shared/systems/system.ts';
import { RingCluster, summary } from '../../support/ring-cluster.ts';

const left = ['n1', 'n2', 'n3'];
const right = ['n4', 'n5'];
const at = (consistency: string) => ({ options: { consistency } });

const timeout = (level: string, received: number, type = 'SIMPLE') =>
  `Cassandra timeout during ${type} write query at consistency ${level} (2 replica were required but only ${received} acknowledged the write)`;
const readTimeout = (received: number) =>
  `Cassandra timeout during read query at consistency QUORUM (2 responses were required but only ${received} replica responded)`;
const unavailable = (level: string, alive: number) =>
  `Not enough replica available for query at consistency ${level} (2 required but only ${alive} alive)`;

describe('conformance', () => {
  test('[CA1] on the side with one replica, QUORUM first times out, then is unavailable once the others are marked down', () => {
    const cluster = new RingCluster(cassandra, 5);
    const key = cluster.keyOf(['n1', 'n2', 'n4']);
    cluster.pass(3000);
    cluster.cut(left, right);
    cluster.pass(5000);
    const write = cluster.start('n4', 'write', key, { value: 'a', ...at('QUORUM') });
    const read = cluster.start('n4', 'read', key, at('QUORUM'));
    cluster.pass(5100);
    expect(summary(write)).toEqual(['info', timeout('QUORUM', 1), 2]);
    expect(summary(read)).toEqual(['fail', readTimeout(1), 5]);
    cluster.pass(15_000);
    expect(cluster.facts('n4')).toContainEqual(['thought down', 'n1, n2, n3']);
    expect(summary(cluster.request('n4', 'write', key, { value: 'b', ...at('QUORUM') }))).toEqual([
      'fail',
      unavailable('QUORUM', 1),
      0,
    ]);
    expect(summary(cluster.request('n4', 'read', key, at('QUORUM')))).toEqual([
      'fail',
      unavailable('QUORUM', 1),
      0,
    ]);
  });

  test('[CA2] after a write from a clock 60 s ahead, later writes are acknowledged but invisible for 60 s', () => {
    const cluster = new RingCluster(cassandra, 3);
    cluster.pass(2000);
    cluster.skew('n1', 60_000);
    expect(cluster.request('n1', 'write', 'order', { value: 'first', ...at('QUORUM') }).class).toBe('ok');
    for (const wait of [1000, 20_000, 30_000]) {
      cluster.pass(wait);
      expect(cluster.request('n2', 'write', 'order', { value: `after ${wait}`, ...at('ALL') }).class).toBe(
        'ok',
      );
      expect(cluster.request('n3', 'read', 'order', at('ALL')).result?.value).toBe('first');
    }
    cluster.pass(12_000);
    cluster.request('n2', 'write', 'order', { value: 'at last', ...at('ALL') });
    expect(cluster.request('n3', 'read', 'order', at('ALL')).result?.value).toBe('at last');
  });

  test('[CA3] both sides change a row: different columns both survive, and within a column the later timestamp wins', () => {
    const cluster = new RingCluster(cassandra, 4);
    const key = cluster.keyOf(['n1', 'n2', 'n3']);
    cluster.pass(2000);
    cluster.cut(['n1', 'n2', 'n4'], ['n3']);
    cluster.request('n1', 'write', key, { value: '12', options: { column: 'phone' } });
    cluster.request('n3', 'write', key, { value: 'Ann', options: { column: 'name' } });
    cluster.request('n1', 'write', key, { value: 'earlier', options: { column: 'note' } });
    cluster.pass(100);
    cluster.request('n3', 'write', key, { value: 'later', options: { column: 'note' } });
    cluster.pass(5000);
    cluster.heal();
    cluster.pass(40_000);
    for (const node of ['n1', 'n2', 'n3']) {
      const columns = ['phone', 'name', 'note'].map(
        (column) =>
          cluster.request(node, 'read', key, { options: { column, consistency: 'ONE' } }).result?.value,
      );
      expect(columns).toEqual(['12', 'Ann', 'later']);
    }
  });

  test('[CA3] both sides add to a set: each item is a cell, so both survive', () => {
    const cluster = new RingCluster(cassandra, 3);
    cluster.request('n1', 'add', 'cart', { value: 'milk', ...at('ALL') });
    cluster.cut(['n1', 'n2'], ['n3']);
    cluster.request('n1', 'add', 'cart', { value: 'tea' });
    cluster.request('n1', 'remove', 'cart', { value: 'milk' });
    cluster.request('n3', 'add', 'cart', { value: 'jam' });
    cluster.heal();
    cluster.pass(40_000);
    for (const node of ['n1', 'n2', 'n3']) {
      expect(cluster.request(node, 'read', 'cart').result?.value).toEqual(['jam', 'tea']);
    }
  });

  test('[CA4] after the hint window, a write reaches a node that was down only by read repair or a repair', () => {
    const cluster = new RingCluster(cassandra, 3, { maxHintWindow: 5000 });
    cluster.pass(2000);
    cluster.crash('n3');
    cluster.pass(20_000);
    cluster.request('n1', 'write', 'kept', { value: 'in the window', ...at('QUORUM') });
    expect(cluster.facts('n1')).toContainEqual(['hints for n3', 'kept']);
    cluster.pass(10_000);
    for (const key of ['read', 'repaired', 'never']) {
      cluster.request('n1', 'write', key, { value: 'too late', ...at('QUORUM') });
    }
    expect(cluster.facts('n1')).toContainEqual(['hints for n3', 'kept']);
    cluster.restart('n3');
    cluster.pass(60_000);
    const seenAtN3 = (key: string) => cluster.request('n3', 'read', key, at('ONE')).result?.value;
    expect([seenAtN3('kept'), seenAtN3('read'), seenAtN3('repaired')]).toEqual(['in the window', null, null]);
    expect(cluster.request('n3', 'read', 'read', at('QUORUM')).result?.value).toBe('too late');
    cluster.pass(1000);
    expect([seenAtN3('read'), seenAtN3('repaired')]).toEqual(['too late', null]);
    expect(cluster.request('n1', 'sync', 'repaired').class).toBe('ok');
    expect([seenAtN3('repaired'), seenAtN3('never')]).toEqual(['too late', 'too late']);
  });

  test('[CA5] a delete that one replica missed is undone everywhere after gc_grace', () => {
    const zombie = (gcGrace: number) => {
      const cluster = new RingCluster(cassandra, 3, { maxHintWindow: 0, gcGrace });
      cluster.request('n1', 'write', 'order', { value: 'tea', ...at('ALL') });
      cluster.crash('n3');
      cluster.pass(20_000);
      cluster.request('n1', 'delete', 'order', at('QUORUM'));
      expect(cluster.facts('n2')).toContainEqual(['tombstones', 'order']);
      cluster.pass(60_000);
      cluster.restart('n3');
      cluster.pass(5000);
      const read = cluster.request('n3', 'read', 'order', at('ALL')).result?.value;
      cluster.pass(1000);
      return [read, cluster.request('n1', 'read', 'order', at('ONE')).result?.value];
    };
    expect(zombie(30)).toEqual(['tea', 'tea']);
    expect(zombie(864_000)).toEqual([null, null]);
  });

  test('[CA6] a write that timed out at QUORUM becomes visible, and stays so only through read repair', () => {
    const reads = (readRepair: string) => {
      // Without hints the write is on one replica, and only reads can spread it.
      const cluster = new RingCluster(cassandra, 3, { readRepair, maxHintWindow: 0, speculativeRetry: 0 });
      cluster.request('n1', 'write', 'order', { value: 'old', ...at('ALL') });
      cluster.cut(['n1'], ['n2', 'n3']);
      const write = cluster.request('n1', 'write', 'order', { value: 'new', ...at('QUORUM') });
      expect([write.class, write.error]).toEqual(['info', timeout('QUORUM', 1)]);
      cluster.heal();
      // The delayed write arrives with the connection's next retransmission, and is dropped as expired.
      cluster.pass(2000);
      // n1 reads from itself and n2, and n2 from itself and n1. Then n3 reads from itself and n2, which may have
      // been repaired.
      const seen = ['n1', 'n2'].map(
        (node) => cluster.request(node, 'read', 'order', at('QUORUM')).result?.value,
      );
      cluster.crash('n1');
      cluster.pass(20_000);
      return [...seen, cluster.request('n3', 'read', 'order', at('QUORUM')).result?.value];
    };
    expect(reads('BLOCKING')).toEqual(['new', 'new', 'new']);
    expect(reads('NONE').at(-1)).toBe('old');
  });
});

describe('the table of scenarios', () => {
  /** A key with two replicas on the left side and one on the right, `after` ms into a partition. */
  function split(after: number) {
    const cluster = new RingCluster(cassandra, 5);
    const key = cluster.keyOf(['n1', 'n2', 'n4']);
    cluster.pass(3000);
    cluster.request('n1', 'write', key, { value: 'before', ...at('ALL') });
    cluster.cut(left, right);
    cluster.pass(after);
    return { cluster, key };
  }

  test('S1 QUORUM, early in a partition: one side stays available, and the other times out', () => {
    const { cluster, key } = split(2000);
    expect(summary(cluster.request('n3', 'write', key, { value: 'a', ...at('QUORUM') }))).toEqual([
      'ok',
      null,
      0,
    ]);
    // The unreachable replica may be asked first. Speculative retry masks that.
    expect(summary(cluster.request('n3', 'read', key, at('QUORUM')))[1]).toBe('a');
    expect(summary(cluster.request('n5', 'write', key, { value: 'b', ...at('QUORUM') }))).toEqual([
      'info',
      timeout('QUORUM', 1),
      2,
    ]);
  });

  test('S1 ONE: both sides stay available, and the older write is silently dropped', () => {
    const { cluster, key } = split(30_000);
    expect(summary(cluster.request('n1', 'write', key, { value: 'left' }))).toEqual(['ok', null, 0]);
    cluster.pass(100);
    expect(summary(cluster.request('n5', 'write', key, { value: 'right' }))).toEqual(['ok', null, 0]);
    expect(cluster.request('n2', 'read', key).result?.value).toBe('left');
    expect(cluster.request('n5', 'read', key).result?.value).toBe('right');
    const marks: string[] = [];
    cluster.world.observe = (event) => {
      if (event.kind === 'mark' && event.mark.name === 'conflict') marks.push(event.mark.text);
    };
    cluster.heal();
    cluster.pass(40_000);
    for (const node of ['n1', 'n2', 'n3', 'n4', 'n5']) {
      expect(cluster.request(node, 'read', key).result?.value).toBe('right');
    }
    expect(
      marks.filter((text) => text.endsWith('right has the later timestamp, left is dropped')).length,
    ).toBe(3);
  });

  test('S1 ANY with no replica on this side: a hint is enough, but cannot be read before the heal', () => {
    const cluster = new RingCluster(cassandra, 5);
    const key = cluster.keyOf(left);
    cluster.pass(3000);
    cluster.cut(left, right);
    cluster.pass(1000);
    const early = cluster.request('n5', 'write', key, { value: 'early', ...at('ANY') });
    expect(summary(early)).toEqual(['ok', null, 2]);
    expect(cluster.facts('n5')).toContainEqual(['hints for n1', key]);
    cluster.pass(25_000);
    expect(cluster.request('n5', 'write', key, { value: 'kept', ...at('ANY') }).class).toBe('ok');
    expect(cluster.request('n5', 'write', key, { value: 'x' }).error).toBe(
      'Not enough replica available for query at consistency LOCAL_ONE (1 required but only 0 alive)',
    );
    expect(cluster.request('n5', 'read', key).class).toBe('fail');
    expect(cluster.request('n5', 'read', key, at('ANY')).error).toBe(
      'ANY ConsistencyLevel is only supported for writes',
    );
    cluster.heal();
    cluster.pass(30_000);
    expect(cluster.request('n1', 'read', key).result?.value).toBe('kept');
  });

  test('S1 lightweight transactions: the side with a quorum decides; the other times out, and later is unavailable', () => {
    const { cluster, key } = split(2000);
    const cas = (node: string, expected: string, value: string) =>
      cluster.request(node, 'cas', key, { expected, value });
    expect(cas('n3', 'before', 'mine').result).toEqual({ applied: true });
    expect(cas('n2', 'before', 'yours').result).toEqual({ applied: false, value: 'mine' });
    expect(summary(cas('n5', 'before', 'other'))).toEqual(['info', timeout('SERIAL', 1, 'CAS'), 2]);
    cluster.pass(25_000);
    expect(summary(cas('n5', 'before', 'other'))).toEqual(['fail', unavailable('SERIAL', 1), 0]);
    expect(summary(cluster.request('n5', 'read', key, at('SERIAL')))).toEqual([
      'fail',
      unavailable('SERIAL', 1),
      0,
    ]);
    cluster.heal();
    cluster.pass(30_000);
    expect(cluster.request('n5', 'read', key, at('SERIAL')).result?.value).toBe('mine');
  });

  test("S5c with the replicas' replies lost, a write is applied but not acknowledged", () => {
    const cluster = new RingCluster(cassandra, 3);
    cluster.pass(3000);
    cluster.cut(['n2', 'n3'], ['n1'], true);
    const write = cluster.request('n1', 'write', 'order', { value: 'tea', ...at('QUORUM') });
    expect(summary(write)).toEqual(['info', timeout('QUORUM', 1), 2]);
    expect(cluster.request('n2', 'read', 'order').result?.value).toBe('tea');
  });

  test('S6 a bridge: gossip crosses it, so no node is marked down and ALL keeps timing out', () => {
    const cluster = new RingCluster(cassandra, 3);
    cluster.pass(3000);
    cluster.cut(['n1'], ['n3']);
    cluster.pass(60_000);
    expect(cluster.facts('n1')).toEqual([]);
    for (const node of ['n1', 'n2', 'n3']) {
      expect(cluster.request(node, 'write', 'order', { value: node, ...at('QUORUM') }).class).toBe('ok');
      expect(cluster.request(node, 'read', 'order', at('QUORUM')).result?.value).toBe(node);
    }
    expect(cluster.request('n2', 'write', 'order', { value: 'all', ...at('ALL') }).class).toBe('ok');
    expect(summary(cluster.request('n1', 'write', 'order', { value: 'all', ...at('ALL') }))).toEqual([
      'info',
      'Cassandra timeout during SIMPLE write query at consistency ALL (3 replica were required but only 2 acknowledged the write)',
      2,
    ]);
  });

  test('S7 a crashed replica does not affect QUORUM, and hints bring it up to date', () => {
    const cluster = new RingCluster(cassandra, 3);
    cluster.pass(3000);
    cluster.crash('n3');
    expect(cluster.request('n1', 'write', 'order', { value: 'soon', ...at('QUORUM') }).class).toBe('ok');
    cluster.pass(30_000);
    expect(cluster.request('n1', 'write', 'later', { value: 'late', ...at('QUORUM') }).class).toBe('ok');
    expect(cluster.facts('n1')).toContainEqual(['hints for n3', 'later, order']);
    cluster.restart('n3');
    cluster.pass(15_000);
    expect(cluster.facts('n1')).toEqual([]);
    expect(Object.keys(cluster.world.view('n3').data)).toEqual(['later', 'order']);
  });

  test('S8 a slow replica: a speculative read masks it', () => {
    const took = (speculativeRetry: number) => {
      const cluster = new RingCluster(cassandra, 5, { speculativeRetry });
      const key = cluster.keyOf(['n2', 'n3', 'n4'], ['n1']);
      const [asked = ''] = placement(key, cluster.world.setup.nodes, 3);
      const to = { nodes: ['n1'] };
      cluster.world.apply({ kind: 'link', from: { nodes: [asked] }, to, oneWay: true, delay: 800 });
      return summary(cluster.request('n1', 'read', key, at('ONE')))[2];
    };
    expect(took(50)).toBe(0.1);
    expect(took(0)).toBe(0.8);
  });
});

describe('lightweight transactions', () => {
  test('of two concurrent compare-and-sets one is applied, and the other returns its value', () => {
    const cluster = new RingCluster(cassandra, 5);
    const first = cluster.start('n1', 'cas', 'seat', { expected: null, value: 'ann' });
    const second = cluster.start('n4', 'cas', 'seat', { expected: null, value: 'bob' });
    cluster.pass(3000);
    const results = [first, second].map(({ result }) => result);
    expect(results).toContainEqual({ applied: true });
    const winner = first.result?.applied === true ? 'ann' : 'bob';
    expect(results).toContainEqual({ applied: false, value: winner });
    expect(cluster.request('n3', 'read', 'seat', at('SERIAL')).result?.value).toBe(winner);
  });

  test("supports CQL's conditions: IF value =, IF EXISTS, IF NOT EXISTS", () => {
    const cluster = new RingCluster(cassandra, 3);
    const write = (value: string, condition: string) =>
      cluster.request('n1', 'write', 'seat', { value, options: { if: condition } }).result;
    expect(write('ann', 'EXISTS')).toEqual({ applied: false, value: null });
    expect(write('ann', 'NOT EXISTS')).toEqual({ applied: true });
    expect(write('bob', 'NOT EXISTS')).toEqual({ applied: false, value: 'ann' });
    expect(write('bob', 'ann')).toEqual({ applied: true });
    expect(cluster.request('n2', 'delete', 'seat', { options: { if: 'ann' } }).result).toEqual({
      applied: false,
      value: 'bob',
    });
    expect(cluster.request('n2', 'delete', 'seat', { options: { if: 'EXISTS' } }).result).toEqual({
      applied: true,
    });
    expect(cluster.request('n3', 'write', 'seat', { value: 'x', ...at('SERIAL') }).error).toBe(
      'You must use conditional updates for serializable writes',
    );
  });

  test('an accepted but uncommitted proposal is completed by the next transaction', () => {
    const cluster = new RingCluster(cassandra, 3);
    cluster.pass(3000);
    // n2 and n3 accept the proposal, but their replies to n1 are lost, so the writer does not know.
    const write = cluster.start('n1', 'cas', 'seat', { expected: null, value: 'ann' });
    for (let steps = 0; steps < 500 && !cluster.world.flights().some(isProposal); steps++) cluster.pass(1);
    cluster.cut(['n2', 'n3'], ['n1'], true);
    cluster.pass(3000);
    expect(summary(write)).toEqual([
      'info',
      'Cassandra timeout during CAS write query at consistency SERIAL (3 replica were required but only 1 acknowledged the write)',
      2.1,
    ]);
    expect(cluster.request('n2', 'read', 'seat', at('QUORUM')).result?.value).toBe(null);
    expect(cluster.request('n2', 'read', 'seat', at('SERIAL')).result?.value).toBe('ann');
    expect(cluster.request('n2', 'read', 'seat', at('QUORUM')).result?.value).toBe('ann');
  });

  test('a plain write ignores Paxos: with a clock ahead, it wins over later transactions', () => {
    const cluster = new RingCluster(cassandra, 3);
    cluster.skew('n3', 60_000);
    cluster.request('n3', 'write', 'seat', { value: 'plain', ...at('QUORUM') });
    cluster.pass(1000);
    const cas = cluster.request('n1', 'cas', 'seat', { expected: 'plain', value: 'ann' });
    expect(cas.result).toEqual({ applied: true });
    // The reply says that it was applied, but the row is unchanged.
    expect(cluster.request('n1', 'read', 'seat', at('SERIAL')).result?.value).toBe('plain');
  });
});

describe('counters', () => {
  test('increments on both sides of a partition add up after the heal', () => {
    const cluster = new RingCluster(cassandra, 3);
    cluster.pass(3000);
    cluster.cut(['n1', 'n2'], ['n3']);
    for (const node of ['n1', 'n2', 'n3', 'n3']) {
      expect(cluster.request(node, 'increment', 'likes').class).toBe('ok');
    }
    expect(cluster.request('n3', 'read', 'likes').result?.value).toBe(2);
    cluster.pass(10_000);
    cluster.heal();
    cluster.pass(40_000);
    expect(['n1', 'n2', 'n3'].map((node) => cluster.request(node, 'read', 'likes').result?.value)).toEqual([
      4, 4, 4,
    ]);
  });

  test('an increment that timed out may have been applied, so a retry counts it twice', () => {
    const cluster = new RingCluster(cassandra, 3);
    cluster.pass(3000);
    cluster.cut(['n2', 'n3'], ['n1'], true);
    const like = cluster.request('n1', 'increment', 'likes', at('QUORUM'));
    expect(summary(like)).toEqual(['info', timeout('QUORUM', 1, 'COUNTER'), 5]);
    cluster.heal();
    cluster.pass(1000);
    expect(cluster.request('n1', 'increment', 'likes', at('QUORUM')).class).toBe('ok');
    expect(cluster.request('n2', 'read', 'likes', at('ALL')).result?.value).toBe(2);
  });
});

describe('the system', () => {
  test("list elements are ordered by their writers' clocks", () => {
    const cluster = new RingCluster(cassandra, 3);
    cluster.pass(10_000);
    cluster.request('n1', 'append', 'chat', { value: 'question', ...at('ALL') });
    cluster.skew('n2', -5000);
    cluster.request('n2', 'append', 'chat', { value: 'answer', ...at('ALL') });
    expect(cluster.request('n3', 'read', 'chat').result?.value).toEqual(['answer', 'question']);
  });

  test('a repair fails while a neighbour is down', () => {
    const cluster = new RingCluster(cassandra, 3);
    cluster.pass(3000);
    cluster.crash('n3');
    expect(cluster.request('n1', 'sync', 'order').error).toBe('Did not get replies from all endpoints.');
    cluster.pass(20_000);
    expect(cluster.request('n1', 'sync', 'order').error).toBe('Endpoint not alive: n3');
  });

  test('a higher phi threshold marks a node down later', () => {
    const convictedAfter = (phiConvictThreshold: number) => {
      const { cluster } = isolated({ phiConvictThreshold });
      let seconds = 0;
      while (cluster.facts('n1').length === 0 && seconds < 100) {
        cluster.pass(1000);
        seconds++;
      }
      return seconds;
    };
    const [soon, usual, late] = [5, 8, 16].map(convictedAfter) as [number, number, number];
    expect(usual).toBeGreaterThan(soon + 2);
    expect(late).toBeGreaterThan(usual + 6);
    expect([usual > 16, usual < 23]).toEqual([true, true]);
  });

  test('a paused node does not mark the others down when it resumes', () => {
    const cluster = new RingCluster(cassandra, 3);
    cluster.pass(3000);
    cluster.world.apply({ kind: 'pause', node: 'n1' });
    cluster.pass(60_000);
    expect(cluster.facts('n2')).toContainEqual(['thought down', 'n1']);
    cluster.world.apply({ kind: 'resume', node: 'n1' });
    cluster.pass(1500);
    expect(cluster.facts('n1')).toEqual([]);
    cluster.pass(5000);
    expect(cluster.facts('n2')).toEqual([]);
  });

  test('rejects incompatible settings, naming the setting', () => {
    expect(() => resolveKnobs(cassandra, {}, 2)).toThrow(
      'knobs.replicationFactor: 3 is more than the number of nodes, 2',
    );
    expect(() => resolveKnobs(cassandra, { replicationFactor: 1, consistency: 'TWO' }, 2)).toThrow(
      'knobs.consistency: TWO needs 2 replicas, replicationFactor is 1',
    );
  });

  test('with one data centre, EACH_QUORUM equals QUORUM', () => {
    const cluster = new RingCluster(cassandra, 3);
    cluster.world.apply({ kind: 'crash', node: 'n3', disk: 'kept' });
    expect(cluster.request('n1', 'write', 'seat', { value: 'ann', ...at('EACH_QUORUM') }).class).toBe('ok');
    cluster.world.apply({ kind: 'crash', node: 'n2', disk: 'kept' });
    expect(cluster.request('n1', 'read', 'seat', at('EACH_QUORUM')).class).toBe('fail');
  });

  test('one node alone works', () => {
    const cluster = new RingCluster(cassandra, 1, { replicationFactor: 1 });
    cluster.request('n1', 'cas', 'seat', { expected: null, value: 'ann' });
    expect(cluster.request('n1', 'read', 'seat', at('ALL')).result?.value).toBe('ann');
    expect(cluster.request('n1', 'sync', 'seat').class).toBe('ok');
  });

  test("reports a side's availability by key", () => {
    const cluster = new RingCluster(cassandra, 5);
    const { world } = cluster;
    const nodes = world.setup.nodes;
    const members = right.map((node) => ({ node, view: world.view(node) }));
    const judge = (consistency: string) => {
      const knobs = resolveKnobs(cassandra, { consistency }, 5);
      const keys = [cluster.keyOf(right), cluster.keyOf(['n1', 'n2', 'n4']), cluster.keyOf(left)];
      return [
        cassandra.judge(members, nodes, knobs).state,
        ...keys.map((key) => cassandra.judgeKey?.(key, members, nodes, knobs)),
      ];
    };
    expect(judge('QUORUM')).toEqual(['partly', 'read-write', 'none', 'none']);
    expect(judge('ONE')).toEqual(['partly', 'read-write', 'read-write', 'none']);
    expect(judge('ANY').slice(1)).toEqual(['read-write', 'read-write', 'write']);
    expect(cassandra.judge(members, nodes, resolveKnobs(cassandra, {}, 5)).text).toMatch(
      /^can serve \d+ of 40 key ranges at QUORUM, \d+ at ONE$/,
    );
  });

  test('each of 300 nodes gossips with one peer per round, not with all', () => {
    const { world } = new RingCluster(cassandra, 300);
    world.advance(10_000);
    expect(world.counts.sent / 10).toBeGreaterThan(3 * 290);
    expect(world.counts.sent / 10).toBeLessThan(3 * 320);
    expect(world.view('n1').facts).toEqual([]);
  });
});

function isolated(knobs: object) {
  const cluster = new RingCluster(cassandra, 3, knobs);
  cluster.pass(30_000);
  cluster.cut(['n1'], ['n2', 'n3']);
  return { cluster };
}

function isProposal(flight: InFlightMessage): boolean {
  return flight.body.kind === 'message' && (flight.body.message as { kind: string }).kind === 'propose';
}

test('the hint window stays closed when the coordinator restarts', () => {
  const cluster = new RingCluster(cassandra, 2, { replicationFactor: 2, maxHintWindow: 60_000 });
  const writeAfter = (wait: number, key: string) => {
    cluster.pass(wait);
    expect(cluster.request('n1', 'write', key, { value: 1 }).class).toBe('ok');
  };
  cluster.pass(10_000);
  cluster.crash('n2');
  writeAfter(40_000, 'a');
  writeAfter(90_000, 'b');
  cluster.crash('n1');
  cluster.restart('n1');
  writeAfter(30_000, 'c');
  expect(cluster.facts('n1')).toContainEqual(['hints for n2', 'a']);
});

describe('the commit of a lightweight transaction', () => {
  /** n1 gets a proposal accepted, and crashes before it commits it. Every message takes 10 ms. */
  function withUnfinishedProposal() {
    const cluster = new RingCluster(cassandra, 3);
    cluster.pass(9000);
    const all = { nodes: left };
    cluster.world.apply({ kind: 'link', from: all, to: all, oneWay: false, delay: 10, jitter: 0 });
    cluster.pass(1000);
    cluster.start('n1', 'cas', 'k', { expected: null, value: 'a' });
    cluster.pass(55);
    cluster.crash('n1');
    cluster.pass(945);
    return cluster;
  }

  test('of an earlier proposal times out with its own level and counts, and leaves no hint', () => {
    const cluster = withUnfinishedProposal();
    expect(cluster.request('n2', 'cas', 'k', { expected: 'a', value: 'b', ...at('ALL') }).error).toBe(
      'Cassandra timeout during CAS write query at consistency ALL (3 replica were required but only 2 acknowledged the write)',
    );
    expect(cluster.facts('n2').filter(([name]) => name.startsWith('hints'))).toEqual([]);
  });

  test('of an earlier proposal fails a serial read as a read', () => {
    const cluster = withUnfinishedProposal();
    const read = cluster.start('n2', 'read', 'k', at('SERIAL'));
    cluster.pass(35);
    cluster.crash('n3');
    cluster.pass(5000);
    expect([read.class, read.error]).toEqual(['fail', readTimeout(0).replace('QUORUM', 'SERIAL')]);
  });

  test('waits for no replica at ANY', () => {
    const latencyAt = (level: string) => {
      const cluster = new RingCluster(cassandra, 5);
      cluster.pass(3000);
      const cas = cluster.request('n5', 'cas', cluster.keyOf(left), {
        expected: null,
        value: 1,
        ...at(level),
      });
      expect(cas.result?.applied).toBe(true);
      return cas.returned! - cas.invoked;
    };
    expect(latencyAt('ANY')).toBeLessThan(latencyAt('ONE'));
  });
});
