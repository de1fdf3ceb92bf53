import { describe, expect, test } from 'vitest';
import type { OperationRecord } from '#shared/sim/operation.ts';
import { etcd } from '#shared/systems/etcd/etcd.ts';
import { resolveKnobs, type SideStatus } from '#shared/systems/system.ts';
import { EtcdCluster } from './etcd-cluster.ts';

describe('settings', () => {
  test('the defaults are etcd’s', () => {
    expect(resolveKnobs(etcd, {}, 5)).toMatchObject({
      heartbeatMs: 100,
      electionMs: 1000,
      preVote: true,
      checkQuorum: true,
    });
  });

  test('an election timeout below five heartbeats is rejected, naming the setting', () => {
    expect(() => resolveKnobs(etcd, { heartbeatMs: 300 }, 5)).toThrow(
      'knobs.electionMs: 1000 is less than 5 times heartbeatMs, which etcd refuses; use at least 1500',
    );
  });
});

describe('a leader that was paused and partitioned while another was elected', () => {
  /** The outcome of a linearizable read at the old leader, straight after it resumes. */
  function readAfterPause(readMode: string): OperationRecord {
    const cluster = new EtcdCluster(5, 1, { readMode });
    const old = cluster.elect();
    cluster.write(old, 'x', 'before');
    cluster.wait(500);
    cluster.cut([old], cluster.others(old));
    cluster.world.apply({ kind: 'pause', node: old });
    cluster.wait(5000);
    const write = cluster.write(cluster.others(old)[0] ?? '', 'x', 'after');
    cluster.wait(500);
    expect(write.class).toBe('ok');
    cluster.world.apply({ kind: 'resume', node: old });
    const read = cluster.read(old, 'x');
    cluster.wait(20_000);
    return read;
  }

  test('fails a linearizable read, because a majority must confirm it', () => {
    expect(readAfterPause('read-index')).toMatchObject({ class: 'fail' });
  });

  test('returns a stale value with lease reads', () => {
    expect(readAfterPause('lease')).toMatchObject({ class: 'ok', result: { value: 'before' } });
  });

  test('lease reads require CheckQuorum, without which voters keep no lease', () => {
    expect(() => resolveKnobs(etcd, { readMode: 'lease', checkQuorum: false }, 5)).toThrow(
      'knobs.readMode: lease needs checkQuorum',
    );
  });
});

describe('a new leader that appends no empty entry', () => {
  test('blocks linearizable reads until the next write', () => {
    const cluster = new EtcdCluster(3, 1, { electionNoOp: false });
    cluster.wait(5000);
    const unanswered = cluster.read('n1', 'x');
    cluster.wait(10_000);
    expect(unanswered).toMatchObject({ class: 'fail', error: 'context deadline exceeded' });
    const read = cluster.read('n1', 'x');
    cluster.wait(1000);
    expect(read.returned).toBeNull();
    cluster.write('n2', 'y', 1);
    cluster.wait(1000);
    expect(read).toMatchObject({ class: 'ok', result: { value: null } });
  });

  test('with the empty entry, such reads are served at once', () => {
    const cluster = new EtcdCluster(3, 1);
    cluster.wait(5000);
    const read = cluster.read('n1', 'x');
    cluster.wait(1000);
    expect(read).toMatchObject({ class: 'ok', result: { value: null } });
  });
});

describe('a leadership transfer', () => {
  test('completes well within an election timeout', () => {
    const cluster = new EtcdCluster(3, 1);
    const old = cluster.elect();
    const [next = '', third = ''] = cluster.others(old);
    const move = cluster.request(third, { kind: 'lead', key: next });
    cluster.wait(300);
    expect(move).toMatchObject({ class: 'ok', result: { value: next } });
    const write = cluster.write(old, 'x', 1);
    cluster.wait(200);
    expect([cluster.world.leader, write.class]).toEqual([next, 'ok']);
  });

  test('can make lease reads stale, because voters ignore the lease during it', () => {
    const cluster = new EtcdCluster(3, 1, { readMode: 'lease' });
    const old = cluster.elect();
    const [next = '', third = ''] = cluster.others(old);
    cluster.request(old, { kind: 'lead', key: next });
    cluster.cut([next, third], [old], true);
    cluster.wait(100);
    const write = cluster.write(next, 'x', 1);
    cluster.wait(100);
    const read = cluster.read(old, 'x');
    expect([write.class, read]).toMatchObject(['ok', { class: 'ok', result: { value: null } }]);
  });

  test('to a learner is rejected', () => {
    const cluster = new EtcdCluster(4, 1, { learners: 1 });
    cluster.wait(5000);
    const move = cluster.request('n4', { kind: 'lead', key: 'n4' });
    cluster.wait(200);
    expect(move).toMatchObject({ class: 'fail', error: 'etcdserver: bad leader transferee' });
  });

  test('fails at a node that knows of no leader', () => {
    const cluster = new EtcdCluster(3, 1);
    const move = cluster.request('n1', { kind: 'lead', key: 'n2' });
    cluster.wait(200);
    expect(move).toMatchObject({ class: 'fail', error: 'no leader endpoint given at [127.0.0.1:2379]' });
  });
});

describe("the status of a partition's side", () => {
  function judge(cluster: EtcdCluster, nodes: readonly string[]): SideStatus {
    const members = nodes.map((node) => ({ node, view: cluster.world.view(node) }));
    return etcd.judge(members, cluster.nodes, {});
  }

  test('a majority with a leader, one without, a minority, and no nodes', () => {
    const cluster = new EtcdCluster(5, 1);
    expect(judge(cluster, cluster.nodes)).toEqual({
      state: 'electing',
      leader: null,
      text: '5 of 5 nodes: a majority, but no leader yet. Writes wait until one is elected.',
    });
    const leader = cluster.elect();
    const majority = [leader, ...cluster.others(leader).slice(0, 2)];
    expect(judge(cluster, majority)).toEqual({
      state: 'quorum',
      leader,
      text: `3 of 5 nodes: a majority. Writes are accepted; ${leader} leads.`,
    });
    expect(judge(cluster, cluster.others(...majority))).toEqual({
      state: 'no-quorum',
      leader: null,
      text:
        '2 of 5 nodes: no majority (3 needed). Writes wait and fail; only serializable reads work, ' +
        'and may be stale.',
    });
    expect(judge(cluster, []).state).toBe('down');
  });

  test('a replaced leader does not count', () => {
    const cluster = new EtcdCluster(5, 1, { checkQuorum: false });
    const old = cluster.elect();
    cluster.cut([old], cluster.others(old));
    cluster.wait(5000);
    expect(cluster.state(old).role).toBe('leader');
    expect(judge(cluster, cluster.nodes).leader).toBe(cluster.world.leaders.at(-1)?.node);
    expect(judge(cluster, cluster.nodes).leader).not.toBe(old);
  });
});

describe('error texts', () => {
  test('every error that an operation returns is in the error table, with its class', () => {
    const cluster = new EtcdCluster(3, 2, { checkQuorum: false });
    const leader = cluster.elect();
    cluster.cut([leader], cluster.others(leader));
    cluster.write(leader, 'x', 1);
    cluster.wait(2000);
    cluster.world.apply({ kind: 'crash', node: cluster.others(leader)[0] ?? '', disk: 'kept' });
    for (const node of cluster.nodes) {
      cluster.write(node, 'x', 1);
      cluster.read(node, 'x');
    }
    cluster.wait(15_000);
    const failed = cluster.world.operations.filter(({ error }) => error !== null);
    expect(failed.length).toBeGreaterThan(4);
    for (const { kind, error, class: outcome } of failed) {
      const entry = etcd.errors.find((candidate) => candidate.error === error);
      expect(entry, error ?? '').toBeDefined();
      // A read has no effect, so an error that is indeterminate for a write is a definite failure for a read.
      if (kind === 'write') expect(outcome).toBe(entry?.class);
      else expect(outcome).toBe('fail');
    }
    expect(failed.map(({ error }) => error)).toContain(
      'etcdserver: request timed out, possibly due to connection lost',
    );
  });
});
