import { describe, expect, test } from 'vitest';
import { mongodb } from '#shared/systems/mongodb/mongodb.ts';
import { resolveKnobs } from '#shared/systems/system.ts';
import { MongoCluster } from './mongodb-cluster.ts';

/** The driver's server selection error after a monitor has timed out. */
const monitorTimedOut = (node: string) => `connection <monitor> to ${node}:27017 timed out`;

describe('settings', () => {
  test('the defaults are MongoDB’s', () => {
    expect(resolveKnobs(mongodb, {}, 5)).toMatchObject({
      electionTimeoutMillis: 10_000,
      chaining: true,
      arbiters: 0,
      priority: 1,
      catchUpTimeoutMillis: -1,
      serverSelectionTimeoutMS: 30_000,
    });
  });

  test('a set without a data-bearing or an electable member is rejected, naming the setting', () => {
    expect(() => resolveKnobs(mongodb, { arbiters: 3 }, 3)).toThrow(
      'knobs.arbiters: 3 of 3 leave no member with data',
    );
    expect(() => resolveKnobs(mongodb, { priority: 0 }, 1)).toThrow(
      'knobs.priority: with 0 no member could be primary',
    );
  });
});

describe('a majority with the primary, and a minority (S1)', () => {
  test('the majority stays available; the minority serves only secondary reads, which may be stale', () => {
    const cluster = new MongoCluster(5, 1);
    const primary = cluster.elect();
    const before = cluster.write(primary, 'x', 'before');
    cluster.wait(1000);
    expect(before.class).toBe('ok');
    const [a = '', b = '', ...minority] = cluster.others(primary);
    cluster.cut([primary, a, b], minority);
    cluster.wait(1000);
    const after = cluster.write(a, 'x', 'after');
    cluster.wait(44_000);
    const [far = ''] = minority;
    const stale = cluster.read(far, 'x', { readPreference: 'secondaryPreferred' });
    const refused = [cluster.write(far, 'x', 'far'), cluster.read(far, 'x')];
    cluster.wait(100);
    expect(after).toMatchObject({ class: 'ok', error: null });
    expect(stale).toMatchObject({ class: 'ok', result: { value: 'before' } });
    cluster.wait(30_000);
    for (const { class: outcome, error, invoked, returned } of refused) {
      expect({ outcome, error }).toEqual({ outcome: 'fail', error: monitorTimedOut('n1') });
      expect(Number(returned) - invoked).toBe(30_000);
    }
    expect(cluster.elections).toBe(1);
    expect(cluster.judge(minority).state).toBe('no-quorum');
    cluster.heal();
    cluster.wait(5000);
    expect(cluster.held(far, 'x')).toBe('after');
  });
});

describe('the primary alone on the smaller side (S2, S4)', () => {
  /** Isolates the primary, and sends it five writes with `w` two seconds later. */
  function isolatePrimary(w: 1 | 'majority', knobs: object = {}) {
    const cluster = new MongoCluster(5, 2, knobs);
    const old = cluster.elect();
    cluster.isolate(old);
    const cutAt = cluster.world.now;
    cluster.wait(2000);
    const writes = [1, 2, 3, 4, 5].map((i) => cluster.write(old, `k${i}`, `lost ${i}`, { w }));
    cluster.wait(100);
    return { cluster, old, writes, cutAt };
  }

  test('MG1 w: 1 writes are acknowledged for ten seconds, and rolled back into a file after the heal', () => {
    const { cluster, old, writes, cutAt } = isolatePrimary(1);
    for (const write of writes) expect(write.class).toBe('ok');
    while (cluster.state(old).role === 'primary') cluster.wait(100);
    const steppedDown = cluster.world.now - cutAt;
    expect(steppedDown).toBeGreaterThan(8000);
    expect(steppedDown).toBeLessThanOrEqual(12_000);
    while (cluster.primary() === null || cluster.primary() === old) cluster.wait(100);
    const outage = cluster.world.now - cutAt;
    expect(outage).toBeGreaterThan(8000);
    expect(outage).toBeLessThan(13_000);
    cluster.heal();
    cluster.wait(15_000);
    for (const node of cluster.nodes) expect(cluster.held(node, 'k1')).toBeNull();
    const [file] = cluster.state(old).rollbackFiles;
    expect(file?.documents).toEqual([1, 2, 3, 4, 5].map((i) => ({ key: `k${i}`, value: `lost ${i}` })));
  });

  test('MG2 w: "majority" writes end as indeterminate, and nothing acknowledged is lost', () => {
    const { cluster, old, writes } = isolatePrimary('majority');
    expect(writes.every(({ returned }) => returned === null)).toBe(true);
    cluster.wait(45_000);
    for (const write of writes) expect(write).toMatchObject({ class: 'info', error: monitorTimedOut('n3') });
    cluster.heal();
    cluster.wait(15_000);
    for (const node of cluster.nodes) expect(cluster.held(node, 'k1')).toBeNull();
    expect(cluster.state(old).role).toBe('secondary');
  });

  test('without retries the client is told that the primary stepped down', () => {
    const { cluster, writes } = isolatePrimary('majority', { retryWrites: false });
    cluster.wait(12_000);
    for (const write of writes) {
      expect(write).toMatchObject({
        class: 'info',
        error: 'Primary stepped down while waiting for replication',
      });
    }
  });

  test('a retried write that the new primary does not have is applied there, once', () => {
    const { cluster, writes } = isolatePrimary('majority');
    cluster.wait(15_000);
    cluster.heal();
    cluster.wait(20_000);
    for (const write of writes) expect(write.class).toBe('ok');
    for (const node of cluster.nodes) expect(cluster.held(node, 'k5')).toBe('lost 5');
  });

  test('MG3 reads at the old primary are stale, and a linearizable read times out', () => {
    const cluster = new MongoCluster(5, 3);
    const old = cluster.elect();
    cluster.write(old, 'x', 'old');
    cluster.wait(500);
    // The old primary is partitioned and paused, so it does not notice that time passes.
    cluster.isolate(old);
    cluster.wait(100);
    cluster.world.apply({ kind: 'pause', node: old });
    cluster.wait(14_000);
    const primary = cluster.primary() ?? '';
    expect(primary).not.toBe(old);
    const written = cluster.write(primary, 'x', 'new');
    // The others are still waiting on their fetches from the old primary.
    cluster.wait(5000);
    expect(written.class).toBe('ok');
    cluster.world.apply({ kind: 'resume', node: old });
    const local = cluster.read(old, 'x');
    const majority = cluster.read(old, 'x', { readConcern: 'majority' });
    const linearizable = cluster.read(old, 'x', { readConcern: 'linearizable', maxTimeMS: 500 });
    cluster.wait(1000);
    expect(local).toMatchObject({ class: 'ok', result: { value: 'old' } });
    expect(majority).toMatchObject({ class: 'ok', result: { value: 'old' } });
    expect(linearizable).toMatchObject({ class: 'fail', error: 'operation exceeded time limit' });
  });
});

describe('an even split (S3)', () => {
  test('neither half of four voters has a majority, so both become read-only', () => {
    const cluster = new MongoCluster(4, 4);
    const primary = cluster.elect();
    const [a = '', ...far] = cluster.others(primary);
    cluster.cut([primary, a], far);
    cluster.wait(15_000);
    expect(cluster.nodes.map((node) => cluster.state(node).role)).not.toContain('primary');
    expect(cluster.judge([primary, a]).state).toBe('no-quorum');
    expect(cluster.judge(far).state).toBe('no-quorum');
  });
});

describe('a one-way partition (S5)', () => {
  test('a primary that cannot send is replaced', () => {
    const cluster = new MongoCluster(5, 5);
    const old = cluster.elect();
    cluster.cut([old], cluster.others(old), true);
    cluster.wait(15_000);
    expect(cluster.primary()).not.toBe(old);
    expect(cluster.state(old).role).not.toBe('primary');
  });

  test('a primary that cannot receive steps down after about ten seconds, and the others elect a new one', () => {
    const cluster = new MongoCluster(5, 6);
    const old = cluster.elect();
    cluster.cut(cluster.others(old), [old], true);
    cluster.wait(12_500);
    expect(cluster.state(old).role).not.toBe('primary');
    cluster.wait(15_000);
    expect(cluster.primary()).not.toBeNull();
    expect(cluster.primary()).not.toBe(old);
  });
});

describe('a bridge (S6)', () => {
  /** A is primary and C reaches only B, while a client writes every two seconds. */
  function bridge(knobs: object) {
    const cluster = new MongoCluster(3, 7, knobs);
    const a = cluster.elect();
    const [b = '', c = ''] = cluster.others(a);
    cluster.cut([a], [c]);
    for (let i = 0; i < 30; i++) {
      cluster.write(b, 'x', i, { w: 'majority' });
      cluster.wait(2000);
    }
    return { cluster, a, b, c };
  }

  test("MG4 with chaining, C syncs from B, B reports C's position to A, and there is no election", () => {
    const { cluster, a, b, c } = bridge({});
    expect(cluster.elections).toBe(1);
    expect(cluster.primary()).toBe(a);
    expect(cluster.state(c).source).toBe(b);
    expect(cluster.held(c, 'x')).toBe(29);
  });

  test('MG4 without chaining C falls behind, and B refuses to elect it', () => {
    const { cluster, a, c } = bridge({ chaining: false });
    expect(cluster.elections).toBe(1);
    expect(cluster.primary()).toBe(a);
    expect(cluster.held(c, 'x')).not.toBe(29);
  });
});

describe('causally consistent sessions', () => {
  test("MG6 a read in a session sees the session's writes on any member", () => {
    const cluster = new MongoCluster(3, 12, { chaining: false });
    const [reader, behind] = ['n2', 'n3'];
    // Near enough for the driver to choose either secondary.
    cluster.world.apply({
      kind: 'link',
      from: { nodes: [reader] },
      to: { nodes: [behind] },
      oneWay: false,
      delay: 1,
    });
    const primary = cluster.elect();
    expect(primary).toBe('n1');
    cluster.write(reader, 'x', 'old', { w: 'majority' });
    cluster.wait(3000);
    // Without chaining the other secondary has no sync source, so it falls behind but keeps serving reads.
    cluster.cut([primary], [behind]);
    const written = cluster.write(reader, 'x', 'new', { w: 'majority', session: 'causal' });
    cluster.wait(1000);
    expect(written.class).toBe('ok');
    const secondary = { readPreference: 'secondary', maxTimeMS: 1500 };
    const alone = Array.from({ length: 12 }, () => cluster.read(reader, 'x', secondary));
    const inSession = Array.from({ length: 12 }, () =>
      cluster.read(reader, 'x', { ...secondary, session: 'causal' }),
    );
    cluster.wait(3000);
    expect(new Set(alone.map(({ result }) => result?.value))).toEqual(new Set(['old', 'new']));
    expect(new Set(inSession.map(({ result, error }) => result?.value ?? error))).toEqual(
      new Set(['new', 'operation exceeded time limit']),
    );
  });
});

describe('two data-bearing members and an arbiter (PSA)', () => {
  test('MG5 the default write concern is 1: a write without a second copy is acknowledged', () => {
    const cluster = new MongoCluster(3, 8, { arbiters: 1 });
    const primary = cluster.elect();
    expect(primary).not.toBe('n3');
    const [secondary = ''] = cluster.others(primary, 'n3');
    cluster.world.apply({ kind: 'crash', node: secondary, disk: 'kept' });
    const one = cluster.write(primary, 'x', 'by default');
    const majority = cluster.write(primary, 'y', 'asked', { w: 'majority', wtimeout: 2000 });
    cluster.wait(3000);
    expect(one.class).toBe('ok');
    expect(majority).toMatchObject({ class: 'info', error: 'waiting for replication timed out' });
    expect(cluster.judge([primary, 'n3'], { arbiters: 1 }).state).toBe('partly');
  });

  test('an arbiter stops two members that cannot reach each other from alternating as primary', () => {
    const cluster = new MongoCluster(3, 9, { arbiters: 1 });
    const primary = cluster.elect();
    const [secondary = ''] = cluster.others(primary, 'n3');
    cluster.cut([primary], [secondary]);
    const written = cluster.write(primary, 'x', 1);
    cluster.wait(60_000);
    expect(written.class).toBe('ok');
    expect(cluster.elections).toBe(1);
    expect(cluster.primary()).toBe(primary);
  });
});

describe('a failover', () => {
  /** A cluster that has lost its primary, at the moment when a new one has been elected. */
  function afterFailover(lose: (cluster: MongoCluster, old: string) => void, seed = 12, quiet = 1500) {
    const cluster = new MongoCluster(3, seed);
    const old = cluster.elect();
    // Each seed fails the primary at a different point between two heartbeats.
    cluster.wait(3000 + 250 * seed);
    cluster.write(old, 'x', 'old');
    cluster.wait(quiet);
    lose(cluster, old);
    const lostAt = cluster.world.now;
    while (cluster.elections < 2) cluster.wait(20);
    const leader = cluster.world.leader ?? '';
    const takesWritesWithin = (ms: number): boolean => {
      cluster.wait(ms);
      return cluster.state(leader).writable;
    };
    return { cluster, old, leader, lostAt, takesWritesWithin };
  }
  const crash = (cluster: MongoCluster, node: string) =>
    cluster.world.apply({ kind: 'crash', node, disk: 'kept' });
  const isolate = (cluster: MongoCluster, node: string) => cluster.isolate(node);

  test('is fast after a crash: the new primary accepts majority writes at once', () => {
    const { cluster, leader, takesWritesWithin } = afterFailover(crash);
    expect(takesWritesWithin(100)).toBe(true);
    const written = cluster.write(leader, 'x', 'new');
    cluster.wait(200);
    expect(written.class).toBe('ok');
  });

  test("is slow after a partition: a heartbeat must time out, and then the secondaries' fetches", () => {
    const { cluster, leader, lostAt, takesWritesWithin } = afterFailover(isolate);
    expect(takesWritesWithin(100)).toBe(false);
    expect(takesWritesWithin(2500)).toBe(true);
    const written = cluster.write(leader, 'x', 'new');
    const alone = cluster.write(leader, 'y', 'new', { w: 1 });
    cluster.wait(100);
    expect([written.returned, alone.class]).toEqual([null, 'ok']);
    cluster.wait(10_000);
    expect(written.class).toBe('ok');
    expect(Number(written.returned) - lostAt).toBeGreaterThan(14_000);
  });

  test('takes another ten seconds if the heartbeat had already failed before the election', () => {
    const waits = [1, 2, 3, 4, 5, 6, 7, 8].map((seed) => {
      const { cluster, old, leader } = afterFailover(isolate, seed, 50);
      const hadFailed = cluster.state(leader).peers[old]?.up === false;
      const since = cluster.world.now;
      while (!cluster.state(leader).writable) cluster.wait(100);
      return { hadFailed, isLong: cluster.world.now - since > 9000 };
    });
    expect(new Set(waits.map(({ hadFailed }) => hadFailed))).toEqual(new Set([true, false]));
    for (const { hadFailed, isLong } of waits) expect(isLong).toBe(hadFailed);
  });

  test("leaves the position report to the old source hanging, so only heartbeats report a secondary's position", () => {
    const { cluster, leader } = afterFailover(isolate);
    cluster.wait(10_000);
    expect(cluster.nodes.filter((node) => cluster.state(node).source === leader)).toHaveLength(1);
    const writes = [1, 2, 3, 4, 5].map((value) => {
      const written = cluster.write(leader, 'x', value);
      cluster.wait(2100);
      return written;
    });
    for (const { class: outcome } of writes) expect(outcome).toBe('ok');
    // A position report would arrive within about 20 ms.
    const took = writes.map(({ invoked, returned }) => Number(returned) - invoked);
    expect(Math.max(...took)).toBeGreaterThan(500);
  });
});

test('after a long partition members reconnect within three seconds, whenever it heals', () => {
  for (let cut = 20_000; cut < 32_000; cut += 750) {
    const cluster = new MongoCluster(3, 15);
    const primary = cluster.elect();
    cluster.isolate(primary);
    cluster.wait(cut);
    cluster.heal();
    const healedAt = cluster.world.now;
    const others = cluster.others(primary);
    while (!others.every((other) => cluster.state(primary).peers[other]?.up === true)) cluster.wait(50);
    expect(cluster.world.now - healedAt, `after ${cut} ms`).toBeLessThanOrEqual(3100);
  }
});

test('a retry of an applied write waits for the write concern on the whole current oplog', () => {
  const cluster = new MongoCluster(3, 16);
  const old = cluster.elect();
  const [a = '', b = ''] = cluster.others(old);
  cluster.wait(1000);
  cluster.cut([b], [old, a]);
  const written = cluster.request(a, { kind: 'increment', key: 'x', value: 1, options: { w: 3 } });
  cluster.wait(500);
  cluster.world.apply({ kind: 'crash', node: old, disk: 'kept' });
  cluster.heal();
  cluster.wait(20_000);
  // The crashed member had the write, but lacks the new primary's later entries.
  expect([cluster.held(b, 'x'), written.returned]).toEqual([1, null]);
  cluster.world.apply({ kind: 'restart', node: old });
  cluster.wait(4000);
  expect(written).toMatchObject({ class: 'ok', result: { value: 1 } });
});

test('a member that finds no sync source tries again a second later', () => {
  const cluster = new MongoCluster(3, 17);
  const primary = cluster.elect();
  const [other = ''] = cluster.others(primary);
  cluster.world.apply({ kind: 'crash', node: other, disk: 'kept' });
  cluster.wait(3000);
  const written = cluster.write(primary, 'x', 1, { w: 3 });
  cluster.world.apply({ kind: 'restart', node: other });
  cluster.wait(900);
  expect(written.returned).toBeNull();
  cluster.wait(300);
  expect(written.class).toBe('ok');
});

describe('crashes and priorities (S7)', () => {
  test('a primary that crashes is replaced, and comes back as a secondary', () => {
    const cluster = new MongoCluster(3, 10);
    const old = cluster.elect();
    cluster.world.apply({ kind: 'crash', node: old, disk: 'kept' });
    const [other = ''] = cluster.others(old);
    const during = cluster.write(other, 'x', 1);
    cluster.wait(14_000);
    expect(during.class).toBe('ok');
    cluster.world.apply({ kind: 'restart', node: old });
    cluster.wait(5000);
    expect(cluster.state(old).role).toBe('secondary');
    expect(cluster.held(old, 'x')).toBe(1);
  });

  test('a member with a higher priority takes over once it has caught up', () => {
    const cluster = new MongoCluster(3, 11, { priority: 5 });
    cluster.elect();
    cluster.wait(25_000);
    expect(cluster.primary()).toBe('n1');
    cluster.world.apply({ kind: 'crash', node: 'n1', disk: 'kept' });
    cluster.wait(15_000);
    expect(cluster.primary()).not.toBe('n1');
    cluster.world.apply({ kind: 'restart', node: 'n1' });
    cluster.wait(20_000);
    expect(cluster.primary()).toBe('n1');
  });
});
