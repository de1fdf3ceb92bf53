import { describe, expect, test } from 'vitest';
import type { Master } from '#shared/systems/hbase/master-types.ts';
import { REGIONS, regionOf } from '#shared/systems/hbase/regions.ts';
import type { HBaseMessage, HBaseState } from '#shared/systems/hbase/types.ts';
import { hbase } from '#shared/systems/hbase/hbase.ts';
import { HBaseCluster } from './hbase-cluster.ts';

/** Seven nodes: ZooKeeper and the masters on n1 to n3, the log of n5 on n5 to n7. */
function startCluster(): HBaseCluster {
  const cluster = new HBaseCluster(7, { sessionTimeout: 4000, selfAbortAfter: 4000 });
  cluster.open();
  cluster.pass(1000);
  return cluster;
}

function activeMaster(cluster: HBaseCluster): string {
  return cluster.nodes.find((node) => cluster.state(node).master?.active === true) ?? '';
}

/** A region's server, according to ZooKeeper. */
function namedServer(cluster: HBaseCluster, region: string): unknown {
  const { ensemble } = cluster.state('n1') as HBaseState & {
    ensemble: { tree: { znodes: Record<string, { value: unknown }> } };
  };
  return ensemble.tree.znodes[`regions/${region}`]?.value;
}

describe('a server that was restarted', () => {
  test('rejects calls for its predecessor while it has the region open but not yet published', () => {
    const cluster = startCluster();
    const region = regionOf('motto');
    expect([cluster.owner('motto'), namedServer(cluster, region)]).toEqual(['n5', 'n5:1:1']);
    expect(cluster.write('n4', 'motto', 'red').class).toBe('ok');
    cluster.world.apply({ kind: 'crash', node: 'n5', disk: 'kept' });
    cluster.world.apply({ kind: 'restart', node: 'n5' });
    while (!(cluster.state('n5').server.regions[region]?.open ?? false)) cluster.pass(1);
    // The master dies before it publishes the assignment.
    cluster.world.apply({ kind: 'crash', node: activeMaster(cluster), disk: 'kept' });
    const write = cluster.start('n4', { kind: 'write', key: 'motto', value: 'blue' });
    cluster.pass(500);
    expect([namedServer(cluster, region), write.returned]).toEqual(['n5:1:1', null]);
    cluster.pass(30_000);
    expect(write.class).toBe('ok');
    expect(cluster.read('n4', 'motto').result?.value).toBe('blue');
  });
});

describe("a dead server's log", () => {
  test("is kept while a region's assignment to that server may still be published", () => {
    const cluster = startCluster();
    const state = structuredClone(cluster.state(activeMaster(cluster)));
    const { openings, recoveries, servers, regions } = state.master as Master;
    const [region = ''] = REGIONS;
    const dead = 'n4:1:1';
    for (const name of REGIONS) regions[name] = { server: 'n5:1:1', version: 0 };
    const nothing = { from: null, version: 0, rows: { cells: {}, nonces: {} }, sequence: 0 };
    Object.assign(state.master ?? {}, { servers: servers?.filter((server) => server !== dead) });
    regions[region] = { server: null, version: 0 };
    openings[region] = { ...nothing, target: dead, opened: true };
    recoveries[dead] = { phase: 'replay', generation: 1, pipeline: [], older: {}, regions: {} };
    const look = () =>
      hbase.protocol.step(state, { kind: 'timer', timer: 'master' }, { now: cluster.world.now, random: 1 });
    look();
    expect(Object.keys(recoveries)).toContain(dead);
    openings[region] = { ...nothing, target: 'n5:1:1', opened: true };
    look();
    expect(Object.keys(recoveries)).not.toContain(dead);
  });
});

/** The active master, and a function that delivers a `region-closed` message with a given sequence number to it. */
function masterWithRegion() {
  const cluster = startCluster();
  const state = structuredClone(cluster.state(activeMaster(cluster)));
  const master = state.master as Master;
  const [region = ''] = REGIONS;
  const server = master.regions[region]?.server ?? '';
  const rows = { cells: {}, nonces: {} };
  const hearClosed = (sequence: number) => {
    const message = { kind: 'region-closed', region, server, rows, sequence } as const;
    const input = { kind: 'message', from: 'n4', message } as const;
    return hbase.protocol.step(state, input, { now: cluster.world.now, random: 1 }).outputs;
  };
  return { master, region, server, rows, hearClosed };
}

test('a region closed by the last server waits for another server to open it', () => {
  const { master, region, hearClosed } = masterWithRegion();
  master.servers = [];
  expect([hearClosed(1), master.openings]).toEqual([[], {}]);
  master.servers = ['n5:1:1'];
  hearClosed(1);
  expect(master.openings[region]?.target).toBe('n5:1:1');
});

test('a region that a former master closed while it was opening is opened again', () => {
  const { master, region, server, rows, hearClosed } = masterWithRegion();
  master.openings[region] = { target: server, from: server, version: 0, rows, sequence: 5, opened: false };
  // A report of an earlier close is ignored.
  expect(hearClosed(4)).toEqual([]);
  expect(hearClosed(5)).toMatchObject([{ message: { kind: 'open-region', region, server, sequence: 6 } }]);
});

test("an open request with a newer version replaces a region's content, even with a lower sequence number", () => {
  const cluster = startCluster();
  const state = structuredClone(cluster.state('n5'));
  const { server } = state;
  const [region = ''] = Object.keys(server.regions);
  const open = (version: number, sequence: number, key: string) => {
    const rows = { cells: { [key]: { value: 'x', sequence } }, nonces: {} };
    const message = { kind: 'open-region', region, server: server.id, version, rows, sequence } as const;
    const input = { kind: 'message', from: 'n1', message } as const;
    hbase.protocol.step(state, input, { now: cluster.world.now, random: 1 });
    return Object.keys(server.regions[region]?.latest.cells ?? {});
  };
  expect(open(1, 9, 'here')).toEqual(['here']);
  expect(open(2, 3, 'elsewhere')).toEqual(['elsewhere']);
  // A delayed older request changes nothing.
  expect(open(1, 12, 'here')).toEqual(['elsewhere']);
});

test('a region that returns to its former server is served only once that is published', () => {
  const cluster = startCluster();
  const state = structuredClone(cluster.state('n5'));
  const { server } = state;
  const [region = ''] = Object.keys(server.regions);
  const take = (from: string, message: HBaseMessage) =>
    hbase.protocol.step(state, { kind: 'message', from, message }, { now: cluster.world.now, random: 1 })
      .outputs;
  const ask = () => {
    const call = { kind: 'get', key: 'any', timeline: false } as const;
    const input = { kind: 'request', from: 'n4', id: 1, request: { kind: 'call', region, call } } as const;
    return hbase.protocol.step(state, input, { now: cluster.world.now, random: 1 }).outputs;
  };
  take('n1', { kind: 'close-region', region, server: server.id });
  const nothing = { version: 0, rows: { cells: {}, nonces: {} }, sequence: 9 };
  take('n1', { kind: 'open-region', region, server: server.id, ...nothing });
  const { generation, entries, pipeline } = server.wal;
  const acks = pipeline.flatMap((node) =>
    take(node, { kind: 'log-ack', log: server.id, generation, length: entries.length }),
  );
  expect(acks).toContainEqual({
    kind: 'send',
    to: 'n1',
    message: { kind: 'region-opened', region, server: server.id, again: true },
  });
  expect(ask()).toMatchObject([{ reply: { error: 'NotServingRegionException' } }]);
  take('n1', { kind: 'region-announced', region, server: server.id });
  expect(ask()).toMatchObject([{ reply: { kind: 'result' } }]);
});
