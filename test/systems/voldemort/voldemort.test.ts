import { describe, expect, test } from 'vitest';
import { placement } from '#shared/systems/common/ring.ts';
import { resolveKnobs } from '#shared/systems/system.ts';
import { voldemort } from '#shared/systems/voldemort/voldemort.ts';
import { RingCluster, summary } from '../../support/ring-cluster.ts';

const left = ['n1', 'n2', 'n3'];
const right = ['n4', 'n5'];
const INTERVAL = 300_000;

/** A partitioned cluster, and a key whose owners n1 and n2 are on the left and n4 on the right. */
function split(knobs: object = {}) {
  const cluster = new RingCluster(voldemort, 5, knobs);
  const key = cluster.keyOf(['n1', 'n2', 'n4']);
  cluster.request('n1', 'write', key, { value: 'before' });
  cluster.pass(1000);
  cluster.cut(left, right);
  return { cluster, key };
}

describe('conformance', () => {
  test('[VO1] with one owner reachable, a failed put is read later; once the detector trips, nothing is sent', () => {
    const { cluster, key } = split({ requiredReads: 1, preferredReads: 3 });
    const half = cluster.request('n4', 'write', key, { value: 'half' });
    expect(summary(half).slice(0, 2)).toEqual(['info', '2 puts required, but only 1 succeeded']);
    expect(half.returned ?? 0).toBeGreaterThan(half.invoked + 5000);
    // The client keeps trying until ten connection attempts to each of the other owners have failed.
    const owners = placement(key, cluster.world.setup.nodes, 3);
    const down = owners.filter((node) => node !== 'n4').join(', ');
    const refusal = `Only 1 nodes up in preference list, but 2 required. Replication set: [${owners.join(', ')}]Nodes down: [${down}]`;
    let last = half;
    for (let i = 0; i < 20 && last.error !== refusal; i++)
      last = cluster.request('n4', 'write', key, { value: `more ${i}` });
    const refused = cluster.request('n4', 'write', key, { value: 'never sent' });
    expect(summary(refused)).toEqual(['fail', refusal, 0]);
    cluster.heal();
    cluster.pass(15_000);
    expect(cluster.request('n4', 'read', key).result?.value).toMatch(/^more /);
    cluster.pass(1000);
    for (const node of owners) expect(cluster.world.view(node).data[key]?.values).not.toContain('never sent');
  });

  test('[VO1] with R = 2 the put never starts, because it reads the versions first', () => {
    const { cluster, key } = split();
    expect(summary(cluster.request('n4', 'write', key, { value: 'x' })).slice(0, 2)).toEqual([
      'fail',
      '2 gets required, but only 1 succeeded',
    ]);
    expect(cluster.world.view('n4').data[key]?.values).toEqual(['before']);
  });

  test('[VO1b] with W = 1 and an owner down, a put succeeds, and the slop arrives within five minutes of its return', () => {
    const cluster = new RingCluster(voldemort, 5, { requiredReads: 1, requiredWrites: 1 });
    const key = cluster.keyOf(['n1', 'n2', 'n4']);
    cluster.crash('n2');
    const write = cluster.request('n1', 'write', key, { value: 'tea' });
    expect(write.class).toBe('ok');
    cluster.pass(6000);
    const holder = cluster.world.setup.nodes.find((node) => cluster.facts(node).length > 0) ?? '';
    expect(cluster.facts(holder)).toEqual([['slops for n2', key]]);
    expect(holder).not.toBe('n2');
    cluster.restart('n2');
    cluster.pass(1000);
    expect(cluster.world.view('n2').data).toEqual({});
    cluster.pass(INTERVAL);
    expect(cluster.world.view('n2').data[key]?.values).toEqual(['tea']);
    expect(cluster.facts(holder)).toEqual([]);
  });

  test('an owner keeps the slop when every node is an owner', () => {
    const cluster = new RingCluster(voldemort, 3, { n: 3 });
    cluster.crash('n2');
    expect(cluster.request('n1', 'write', 'order', { value: 'tea' }).class).toBe('ok');
    cluster.pass(6000);
    cluster.restart('n2');
    cluster.pass(INTERVAL + 1000);
    expect(cluster.world.view('n2').data['order']?.values).toEqual(['tea']);
  });

  test('[VO2] writes on both sides leave two versions: the default client returns one, and a merging resolver both', () => {
    const both = (resolver: string) => {
      const { cluster, key } = split({ requiredReads: 1, requiredWrites: 1, resolver, preferredReads: 3 });
      expect(cluster.request('n1', 'add', key, { value: 'tea' }).class).toBe('ok');
      expect(cluster.request('n4', 'add', key, { value: 'jam' }).class).toBe('ok');
      cluster.heal();
      cluster.pass(20_000);
      const read = cluster.request('n3', 'read', key);
      cluster.pass(1000);
      const known = cluster.world.setup.nodes.map(
        (node) => cluster.world.view(node).data[key]?.values.length ?? 0,
      );
      return [read.result?.value ?? read.error, Math.max(...known)];
    };
    expect(both('time-based')).toEqual([['before', 'jam'], 2]);
    expect(both('union')).toEqual([['before', 'jam', 'tea'], 2]);
    expect(both('siblings')[0]).toMatch(
      /^Unresolved versions returned from get\(k\d+\) = \[\[.+, version\(.+\) ts:\d+\], \[.+, version\(.+\) ts:\d+\]\]$/,
    );
  });

  test('[VO3] a put over a version that has been overwritten is refused', () => {
    const cluster = new RingCluster(voldemort, 3);
    cluster.request('n1', 'write', 'order', { value: 'tea' });
    cluster.request('n2', 'read', 'order');
    cluster.request('n1', 'write', 'order', { value: 'milk' });
    const [master = ''] = placement('order', cluster.world.setup.nodes, 3);
    const stale = cluster.request('n2', 'write', 'order', { value: 'jam', options: { versioned: true } });
    expect([stale.class, stale.error?.replace(/ts:\d+/g, 'ts:#')]).toEqual([
      'fail',
      `Key ${Buffer.from('order').toString('hex')} version(${master}:2) ts:# is obsolete, it is no greater than the current version of version(${master}:2) ts:#.`,
    ]);
    cluster.request('n2', 'read', 'order');
    expect(
      cluster.request('n2', 'write', 'order', { value: 'jam', options: { versioned: true } }).class,
    ).toBe('ok');
    expect(cluster.request('n3', 'read', 'order').result?.value).toBe('jam');
  });
});

describe('the table of scenarios', () => {
  test('S1 the side with two owners stays available, after a timeout if the missing owner is tried first', () => {
    const { cluster, key } = split();
    let last = cluster.request('n3', 'write', key, { value: 'x0' });
    for (let i = 1; i < 15; i++) last = cluster.request('n3', 'write', key, { value: `x${i}` });
    expect(last.class).toBe('ok');
    expect((last.returned ?? 0) - last.invoked).toBeLessThan(700);
    expect(cluster.request('n1', 'read', key).result?.value).toBe('x14');
  });

  test('S1 time-based resolution drops an acknowledged write in favour of a fast clock', () => {
    const { cluster, key } = split({ requiredReads: 1, requiredWrites: 1, preferredReads: 3 });
    cluster.skew('n4', 60_000);
    expect(cluster.request('n4', 'write', key, { value: 'clock ahead' }).class).toBe('ok');
    cluster.pass(5000);
    expect(cluster.request('n1', 'write', key, { value: 'later' }).class).toBe('ok');
    cluster.heal();
    cluster.pass(INTERVAL + 20_000);
    expect(cluster.request('n2', 'read', key).result?.value).toBe('clock ahead');
  });

  test('S7 a crashed owner is noticed at once: its connection is refused', () => {
    const cluster = new RingCluster(voldemort, 5);
    const key = cluster.keyOf(['n1', 'n2', 'n4']);
    cluster.crash('n2');
    const write = cluster.request('n1', 'write', key, { value: 'tea' });
    expect(write.class).toBe('ok');
    expect((write.returned ?? 0) - write.invoked).toBeLessThan(1200);
  });

  test('a deleted value comes back from an owner that missed the delete: there are no tombstones', () => {
    const cluster = new RingCluster(voldemort, 3, { hintedHandoff: false, preferredReads: 3 });
    cluster.request('n1', 'write', 'order', { value: 'tea' });
    cluster.pass(1000);
    cluster.crash('n3');
    expect(cluster.request('n1', 'delete', 'order').class).toBe('ok');
    cluster.restart('n3');
    cluster.pass(1000);
    expect(cluster.request('n1', 'read', 'order').result?.value).toBe('tea');
    cluster.pass(1000);
    expect(cluster.world.view('n1').data['order']?.values).toEqual(['tea']);
  });
});

describe('the system', () => {
  test('of two compare-and-sets on one version, the master rejects the second, whose retry sees the first', () => {
    const cluster = new RingCluster(voldemort, 5);
    const [one, two] = ['n1', 'n4'].map((node) =>
      cluster.start(node, 'cas', 'seat', { expected: null, value: node }),
    );
    cluster.pass(1000);
    expect([one?.result?.applied, two?.result?.applied].sort()).toEqual([false, true]);
  });

  test('rejects inconsistent settings, naming the setting', () => {
    expect(() => resolveKnobs(voldemort, {}, 2)).toThrow('knobs.n: 3 is more than the number of nodes, 2');
    expect(() => resolveKnobs(voldemort, { requiredWrites: 4 }, 5)).toThrow(
      'knobs.requiredWrites: 4 is more than n, 3',
    );
  });

  test('reports each side’s availability by key', () => {
    const { world } = new RingCluster(voldemort, 5);
    const cluster = new RingCluster(voldemort, 5);
    const members = right.map((node) => ({ node, view: world.view(node) }));
    const judge = (knobs: object) => {
      const all = resolveKnobs(voldemort, knobs, 5);
      return [cluster.keyOf(right), cluster.keyOf(['n1', 'n2', 'n4'])].map((key) =>
        voldemort.judgeKey?.(key, members, world.setup.nodes, all),
      );
    };
    expect(judge({})).toEqual(['read-write', 'none']);
    expect(judge({ requiredReads: 1 })).toEqual(['read-write', 'read']);
    expect(voldemort.judge(members, world.setup.nodes, resolveKnobs(voldemort, {}, 5))).toMatchObject({
      state: 'partly',
      text: expect.stringMatching(/^clients here can write \d+ and read \d+ of 40 key ranges$/) as string,
    });
  });

  test('300 idle nodes send nothing', () => {
    const { world } = new RingCluster(voldemort, 300);
    world.advance(20_000);
    expect(world.counts.sent).toBe(0);
  });
});
