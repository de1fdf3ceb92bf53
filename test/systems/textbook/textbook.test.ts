import { describe, expect, test } from 'vitest';
import type { RunnableSystem } from '#shared/systems/system.ts';
import { resolveKnobs } from '#shared/systems/system.ts';
import { lastWriteWins } from '#shared/systems/textbook/last-write-wins.ts';
import { quorum } from '#shared/systems/textbook/quorum.ts';
import { vectorClock } from '#shared/systems/textbook/vector-clock.ts';
import { RingCluster, summary } from '../../support/ring-cluster.ts';

const left = ['n1', 'n2', 'n3'];
const right = ['n4', 'n5'];
const ERROR = 'Cannot guarantee consistency';

const write = (cluster: RingCluster, node: string, key: string, value: string) =>
  cluster.request(node, 'write', key, { value });
const values = (cluster: RingCluster, node: string, key: string) =>
  [...(cluster.request(node, 'read', key).result?.values ?? [])].sort();

describe('majority quorum', () => {
  test('S1, S2: the side with a majority of the three replicas works, and the other fails after a timeout per missing replica', () => {
    const cluster = new RingCluster(quorum, 5);
    write(cluster, 'n4', 'x', 'before');
    cluster.cut(['n1', 'n2'], ['n3', 'n4', 'n5']);
    // One replica is across the partition, so each pass takes a second, and a write needs two passes.
    expect(summary(write(cluster, 'n1', 'x', 'after'))).toEqual(['ok', null, 2.1]);
    expect(summary(cluster.request('n2', 'read', 'x'))).toEqual(['ok', 'after', 1]);
    // This side has three nodes, but only one of the replicas.
    expect(summary(write(cluster, 'n5', 'x', 'lost'))).toEqual(['fail', ERROR, 2]);
    expect(summary(cluster.request('n4', 'read', 'x'))).toEqual(['fail', ERROR, 2]);
    cluster.heal();
    expect(cluster.request('n4', 'read', 'x').result?.value).toBe('after');
  });

  test('a write that returns an error is not rolled back, and is read later', () => {
    const cluster = new RingCluster(quorum, 3, { versions: 'node' });
    cluster.cut(['n1'], ['n2', 'n3']);
    const doubtful = write(cluster, 'n1', 'x', 'refused');
    expect([doubtful.class, doubtful.error]).toEqual(['info', ERROR]);
    cluster.heal();
    expect(cluster.request('n3', 'read', 'x').result?.value).toBe('refused');
  });

  test('[QW1] without read repair, a partial write is read and then disappears', () => {
    const cluster = new RingCluster(quorum, 3, { versions: 'node' });
    write(cluster, 'n1', 'x', 'old');
    cluster.cut(['n1'], ['n2', 'n3']);
    write(cluster, 'n1', 'x', 'new');
    cluster.heal();
    expect(cluster.request('n2', 'read', 'x').result?.value).toBe('new');
    cluster.crash('n1');
    expect(cluster.request('n2', 'read', 'x').result?.value).toBe('old');
  });

  test('versions assigned by each node lose an acknowledged write, and those assigned by the writer do not', () => {
    const read = ['node', 'writer'].map((versions) => {
      const cluster = new RingCluster(quorum, 3, { versions });
      cluster.cut(['n3'], ['n1', 'n2']);
      write(cluster, 'n1', 'x', 'first');
      cluster.heal();
      cluster.cut(['n1'], ['n2', 'n3']);
      expect(write(cluster, 'n2', 'x', 'second').class).toBe('ok');
      cluster.heal();
      cluster.crash('n2');
      return cluster.request('n3', 'read', 'x').result?.value;
    });
    expect(read).toEqual(['first', 'second']);
  });

  test('read-modify-write is not atomic: two concurrent increments count as one', () => {
    const cluster = new RingCluster(quorum, 3);
    cluster.start('n1', 'increment', 'likes');
    cluster.start('n2', 'increment', 'likes');
    cluster.pass(1000);
    expect(cluster.request('n3', 'read', 'likes').result?.value).toBe(1);
  });

  test('assesses a side by its replicas, and rejects more replicas than nodes', () => {
    const cluster = new RingCluster(quorum, 5);
    const judge = (side: readonly string[]) => {
      const members = side.map((node) => ({ node, view: cluster.world.view(node) }));
      return quorum.judge(members, cluster.world.setup.nodes, resolveKnobs(quorum, {}, 5)).state;
    };
    expect([judge(left), judge(['n2', 'n3']), judge([...right, 'n3']), judge([])]).toEqual([
      'quorum',
      'quorum',
      'no-quorum',
      'down',
    ]);
    expect(() => resolveKnobs(quorum, {}, 2)).toThrow('knobs.replicationFactor: 3 is more than');
  });
});

describe.each([
  ['last write wins', lastWriteWins],
  ['vector clocks', vectorClock],
] as const)('both AP stores respond immediately: %s', (_, system: RunnableSystem) => {
  test('on every side, and converge after the heal', () => {
    const cluster = new RingCluster(system, 5);
    cluster.cut(left, right);
    for (const node of [...left, ...right]) {
      expect(summary(write(cluster, node, 'x', node))).toEqual(['ok', null, 0]);
      expect(cluster.request(node, 'read', 'x').class).toBe('ok');
    }
    cluster.heal();
    cluster.pass(3000);
    const views = [...left, ...right].map((node) => cluster.world.view(node));
    expect(new Set(views.map(({ data }) => JSON.stringify(data))).size).toBe(1);
    for (const { facts } of views) expect(facts).toEqual([]);
  });

  test('a node that crashes before replicating a write does so after it restarts', () => {
    const cluster = new RingCluster(system, 3);
    cluster.cut(['n1'], ['n2', 'n3']);
    write(cluster, 'n1', 'x', 'kept');
    cluster.crash('n1');
    cluster.heal();
    cluster.restart('n1');
    cluster.pass(3000);
    expect(values(cluster, 'n3', 'x')).toEqual(['kept']);
  });
});

describe('last write wins', () => {
  test('a cart silently loses one side’s items, and a counter one side’s likes', () => {
    const cluster = new RingCluster(lastWriteWins, 5);
    cluster.cut(left, right);
    for (const [node, item] of [
      ['n1', 'tea'],
      ['n5', 'jam'],
    ] as const) {
      expect(cluster.request(node, 'add', 'cart', { value: item }).class).toBe('ok');
      expect(cluster.request(node, 'increment', 'likes').class).toBe('ok');
      cluster.pass(10);
    }
    cluster.heal();
    cluster.pass(3000);
    expect(cluster.request('n2', 'read', 'cart').result?.value).toEqual(['jam']);
    expect(cluster.request('n2', 'read', 'likes').result?.value).toBe(1);
  });

  test('[LW2] while one clock is 30 s fast, other nodes’ writes are acknowledged but discarded', () => {
    const cluster = new RingCluster(lastWriteWins, 3);
    cluster.skew('n1', 30_000);
    write(cluster, 'n1', 'x', 'ahead');
    cluster.pass(1000);
    for (let second = 1; second < 29; second += 7) {
      expect(write(cluster, 'n2', 'x', `second ${second}`).class).toBe('ok');
      cluster.pass(7000);
      expect(values(cluster, 'n3', 'x')).toEqual(['ahead']);
    }
    cluster.pass(3000);
    write(cluster, 'n2', 'x', 'at last');
    cluster.pass(100);
    expect(values(cluster, 'n3', 'x')).toEqual(['at last']);
  });

  test('[LW3] a hybrid clock protects only writes whose node has seen the fast clock’s write', () => {
    const cluster = new RingCluster(lastWriteWins, 3, { clock: 'hybrid' });
    cluster.skew('n1', 30_000);
    write(cluster, 'n1', 'seen', 'ahead');
    cluster.pass(1000);
    write(cluster, 'n2', 'seen', 'later');
    cluster.cut(['n1'], ['n2', 'n3']);
    write(cluster, 'n1', 'unseen', 'ahead');
    write(cluster, 'n2', 'unseen', 'later');
    cluster.heal();
    cluster.pass(3000);
    expect(values(cluster, 'n3', 'seen')).toEqual(['later']);
    expect(values(cluster, 'n3', 'unseen')).toEqual(['ahead']);
  });
});

describe('vector clocks', () => {
  test('concurrent writes are siblings until a node that has both writes again', () => {
    const cluster = new RingCluster(vectorClock, 5);
    cluster.cut(left, right);
    write(cluster, 'n1', 'x', 'one');
    write(cluster, 'n5', 'x', 'five');
    cluster.heal();
    cluster.pass(3000);
    expect(values(cluster, 'n3', 'x')).toEqual(['five', 'one']);
    write(cluster, 'n3', 'x', 'both seen');
    cluster.pass(100);
    expect(values(cluster, 'n1', 'x')).toEqual(['both seen']);
  });

  test('the union of two carts has both items, and what was removed on one side comes back', () => {
    const cluster = new RingCluster(vectorClock, 5);
    cluster.request('n1', 'add', 'cart', { value: 'eggs' });
    cluster.pass(1000);
    cluster.cut(left, right);
    cluster.request('n1', 'remove', 'cart', { value: 'eggs' });
    cluster.request('n5', 'add', 'cart', { value: 'jam' });
    cluster.heal();
    cluster.pass(3000);
    const merged = cluster.request('n2', 'add', 'cart', { value: 'tea' });
    expect(merged.result?.value).toEqual(['eggs', 'jam', 'tea']);
  });

  test('a write supersedes everything that its node has received, even if the client never read it', () => {
    const cluster = new RingCluster(vectorClock, 2);
    write(cluster, 'n1', 'x', 'never read');
    cluster.pass(100);
    write(cluster, 'n2', 'x', 'blind');
    cluster.pass(100);
    expect(values(cluster, 'n1', 'x')).toEqual(['blind']);
  });
});
