import { describe, expect, test } from 'vitest';
import { hbase } from '#shared/systems/hbase/hbase.ts';
import { resolveKnobs } from '#shared/systems/system.ts';
import { HBaseCluster } from './hbase-cluster.ts';

/** Seven nodes; ZooKeeper on n1 to n3; `motto` is served by n5, `jar` by n4. */
function startCluster(knobs: object = {}): HBaseCluster {
  const cluster = new HBaseCluster(7, knobs);
  cluster.open();
  expect([cluster.owner('motto'), cluster.owner('jar')]).toEqual(['n5', 'n4']);
  expect(cluster.write('n6', 'motto', 'red').class).toBe('ok');
  expect(cluster.write('n6', 'jar', 'red').class).toBe('ok');
  return cluster;
}

describe('conformance', () => {
  test('[HB1] a server paused beyond its session has lost its regions, and its log is fenced', () => {
    const cluster = startCluster();
    cluster.world.apply({ kind: 'pause', node: 'n5' });
    const old = cluster.start('n6', { kind: 'write', key: 'motto', value: 'meanwhile' });
    cluster.pass(50_000);
    expect(cluster.owner('motto')).not.toBe('n5');
    const before = cluster.read('n7', 'motto', 60_000);
    const sent: unknown[] = [];
    cluster.world.observe = (event) => {
      if (event.kind === 'sent') sent.push({ from: event.flight.from, ...event.flight.body });
    };
    const having = (part: object): unknown => expect.objectContaining(part);
    cluster.world.apply({ kind: 'resume', node: 'n5' });
    cluster.pass(1000);
    // It processes the queued write, but its pipeline rejects that, so no client gets a success.
    expect(sent).toContainEqual(having({ from: 'n5', message: having({ kind: 'log-append' }) }));
    expect(sent).toContainEqual(having({ message: having({ kind: 'log-refused', why: 'sealed' }) }));
    expect(sent).not.toContainEqual(having({ from: 'n5', reply: having({ kind: 'result' }) }));
    expect(cluster.state('n5').server).toMatchObject({ id: 'n5:1:2', regions: {} });
    cluster.pass(60_000);
    // The client retried the write on the region's new server.
    expect(old).toMatchObject({ class: 'ok' });
    expect(before.class).toBe('ok');
    expect(cluster.read('n7', 'motto', 60_000).result?.value).toBe('meanwhile');
  });

  test('[HB2] the keys of a lost server, and only those, are unavailable for the session timeout at least', () => {
    const cluster = startCluster();
    cluster.world.apply({ kind: 'isolate', node: 'n5' });
    const start = cluster.world.now;
    const lost = cluster.start('n6', { kind: 'write', key: 'motto', value: 'blue' });
    expect(cluster.write('n6', 'apple', 'blue').class).toBe('ok');
    // n5 is also in n4's WAL pipeline, so a write there waits for the socket timeout and then continues without n5.
    const delayed = cluster.start('n6', { kind: 'write', key: 'jar', value: 'blue' });
    cluster.pass(30_000);
    expect(lost.returned).toBeNull();
    expect(cluster.holders('m-p')).toEqual(['n5']);
    cluster.pass(120_000);
    expect(lost.class).toBe('ok');
    expect((lost.returned ?? 0) - start).toBeGreaterThan(30_000);
    expect(delayed.class).toBe('ok');
    expect(cluster.read('n7', 'motto').result?.value).toBe('blue');
  });

  test('[HB3] fencing a log before replaying it keeps every acknowledged write', () => {
    expect(lostWithFailover(true)).toEqual({ acknowledged: true, lost: false });
  });

  test('[HB3] replaying before fencing loses writes that the old server acknowledges in between', () => {
    expect(lostWithFailover(false)).toEqual({ acknowledged: true, lost: true });
  });
});

/**
 * Cuts n4 off from ZooKeeper but not from its data nodes, and writes to it while its region is being reassigned.
 */
function lostWithFailover(fenceBeforeReplay: boolean): { acknowledged: boolean; lost: boolean } {
  const cluster = startCluster({ fenceBeforeReplay, selfAbortAfter: 600_000 });
  const active = cluster.nodes.find((node) => cluster.state(node).master?.active === true) ?? '';
  cluster.cut(['n4'], ['n1', 'n2', 'n3']);
  const others = cluster.nodes.filter((node) => node !== active);
  cluster.world.apply({
    kind: 'link',
    from: { nodes: [active] },
    to: { nodes: others },
    oneWay: true,
    delay: 300,
  });
  const isRecovering = () => Object.keys(cluster.state(active).master?.recoveries ?? {}).length > 0;
  for (let i = 0; i < 12_000 && !isRecovering(); i++) cluster.pass(10);
  const writes = Array.from({ length: 200 }, (_, i) => {
    const write = cluster.start('n6', { kind: 'write', key: `j${i}`, value: 'x' });
    cluster.pass(5);
    return write;
  });
  const acknowledged = writes.filter(({ class: outcome }) => outcome === 'ok');
  cluster.pass(120_000);
  // n7 has no cached location, so it looks up the region's new server.
  const found = acknowledged.map(({ key }) => cluster.read('n7', key, 60_000).result?.value);
  return { acknowledged: acknowledged.length > 10, lost: found.includes(null) };
}

describe('faults', () => {
  test('a failed data node is replaced, and writes continue', () => {
    const cluster = startCluster();
    cluster.world.apply({ kind: 'crash', node: 'n6', disk: 'kept' });
    expect(cluster.write('n1', 'jar', 'blue').class).toBe('ok');
    expect(cluster.state('n4').server.wal.pipeline).toEqual(['n4', 'n5', 'n7']);
  });

  test('the crash of a node moves its regions, with everything that was acknowledged', () => {
    const cluster = startCluster();
    cluster.world.apply({ kind: 'crash', node: 'n5', disk: 'kept' });
    cluster.pass(60_000);
    expect(cluster.read('n6', 'motto', 60_000).result?.value).toBe('red');
    cluster.world.apply({ kind: 'restart', node: 'n5' });
    cluster.pass(5000);
    expect(cluster.state('n5').server).toMatchObject({ id: 'n5:2:1', phase: 'running', regions: {} });
  });

  test('a crash of the active master does not stop reads and writes, and another takes over', () => {
    const cluster = startCluster();
    const master = cluster.nodes.find((node) => cluster.state(node).master?.active === true) ?? '';
    cluster.world.apply({ kind: 'crash', node: master, disk: 'kept' });
    expect(cluster.write('n6', 'motto', 'blue').class).toBe('ok');
    cluster.pass(60_000);
    const next = cluster.nodes.filter(
      (node) => node !== master && cluster.state(node).master?.active === true,
    );
    expect(next.length).toBe(1);
  });

  test('a partitioned region server cannot write, and keeps its region until it aborts', () => {
    const cluster = startCluster();
    cluster.cut(['n5'], ['n1', 'n2', 'n3', 'n4', 'n6', 'n7']);
    cluster.read('n5', 'motto', 100);
    const write = cluster.start('n5', { kind: 'write', key: 'motto', value: 'alone' });
    cluster.pass(20_000);
    expect(write.returned).toBeNull();
    expect(cluster.holders('m-p')).toEqual(['n5']);
    cluster.pass(25_000);
    expect(cluster.holders('m-p')).not.toContain('n5');
  });

  test('a timeline read is answered by a secondary, and marked as stale', () => {
    const cluster = startCluster();
    const ask = { kind: 'read', key: 'motto', options: { timeline: true } } as const;
    expect(cluster.request('n1', ask).class).toBe('ok');
    cluster.world.apply({ kind: 'isolate', node: 'n5' });
    expect(cluster.request('n1', ask)).toMatchObject({
      class: 'ok',
      result: { value: 'red', version: 'change 1, stale' },
    });
  });

  test('an empty answer is marked as stale if it comes from a secondary', () => {
    const cluster = startCluster();
    const ask = { kind: 'read', key: 'missing', options: { timeline: true } } as const;
    expect(cluster.request('n5', ask).result).toEqual({ value: null });
    cluster.request('n1', ask);
    cluster.world.apply({ kind: 'isolate', node: 'n5' });
    expect(cluster.request('n1', ask).result).toEqual({ value: null, version: 'stale' });
  });
});

describe('operations', () => {
  test("increments, appends, sets and conditional writes run on the row's server", () => {
    const cluster = startCluster();
    for (const node of cluster.nodes) cluster.start(node, { kind: 'increment', key: 'count', value: 2 });
    for (const node of cluster.nodes) cluster.start(node, { kind: 'add', key: 'set', value: node });
    cluster.pass(2000);
    expect(cluster.read('n1', 'count').result?.value).toBe(14);
    expect(cluster.request('n1', { kind: 'remove', key: 'set', value: 'n7' }).class).toBe('ok');
    expect([...((cluster.read('n2', 'set').result?.value ?? []) as string[])].sort()).toEqual(
      cluster.nodes.slice(0, 6),
    );
    const refused = cluster.request('n3', { kind: 'cas', key: 'motto', expected: 'blue', value: 'pink' });
    expect(refused.result).toMatchObject({ applied: false, value: 'red' });
    expect(cluster.request('n3', { kind: 'increment', key: 'motto' })).toMatchObject({ class: 'fail' });
    expect(cluster.request('n3', { kind: 'append', key: 'log', value: 'a' }).result?.value).toEqual(['a']);
    expect(cluster.request('n3', { kind: 'delete', key: 'motto' }).class).toBe('ok');
    expect(cluster.read('n4', 'motto').result?.value).toBeNull();
  });

  test("a side's status counts the regions that it serves, and is also given by key", () => {
    const cluster = startCluster();
    const members = (nodes: readonly string[]) =>
      nodes.map((node) => ({ node, view: cluster.world.view(node) }));
    const knobs = resolveKnobs(hbase, {}, 7);
    expect(hbase.judge(members(cluster.nodes), cluster.nodes, knobs).state).toBe('serving');
    expect(hbase.judge(members(['n4', 'n5']), cluster.nodes, knobs)).toMatchObject({
      state: 'partly',
      text: '2 of 8 regions are served here; no ZooKeeper quorum, so nothing is replaced.',
    });
    expect(hbase.judgeKey?.('motto', members(['n5']), cluster.nodes, knobs)).toBe('read-write');
    expect(hbase.judgeKey?.('motto', members(['n4']), cluster.nodes, knobs)).toBe('none');
  });
});
