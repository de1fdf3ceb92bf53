import { describe, expect, test } from 'vitest';
import { CanvasCluster, GROUPS, type CanvasPhone } from './canvas-phone-support.ts';

const idsOf = ({ bands }: CanvasPhone): string[] => bands.map(({ id }) => id);

/** A phone at every node of an etcd cluster whose leader is known, and whose picture has a stroke. */
async function etcdLedBy(leader: string, seed = 1) {
  const cluster = new CanvasCluster('etcd', { seed });
  const phones: Record<string, CanvasPhone> = {};
  for (const node of cluster.simulation.world.nodes) phones[node] = await cluster.phone(node);
  cluster.crown(leader);
  cluster.paint('n7', 48);
  cluster.pass(400);
  return { cluster, phones };
}

test('the larger side turns green with its first commit, and the smaller one red', async () => {
  const { cluster, phones } = await etcdLedBy('n5');
  cluster.cut();
  cluster.pass(5000);
  expect(idsOf(phones['n6'])).toEqual(['plain', 'cut', 'leaderAnswers']);
  cluster.paint('n7', 0);
  cluster.pass(400);
  expect(phones['n5'].shown.band).toMatchObject({ id: 'leading', spare: 0 });
  cluster.heal();
  cluster.pass(10_000);
  expect(idsOf(phones['n6'])).toEqual(['plain', 'cut', 'leaderAnswers', 'working', 'plain']);
  expect(idsOf(phones['n1']).slice(0, 3)).toEqual(['plain', 'cut', 'noQuorum']);
  expect(Object.values(phones).map(({ shown }) => shown.band.id)).toEqual(Array(7).fill('plain'));
});

describe.each([1, 2, 3, 4, 5])('with the old leader on the small side (seed %i)', (seed) => {
  test('that side is never green, the other never red, and no band flickers', async () => {
    const { cluster, phones } = await etcdLedBy('n1', seed);
    // This one is committed just before the cut, and reaches the phones just after it.
    cluster.paint('n1', 1);
    cluster.simulation.advance(cluster.simulation.now + 150);
    cluster.cut();
    for (let cell = 2; cell < 12; cell++) {
      cluster.paint(cell % 2 === 0 ? 'n1' : 'n7', cell);
      cluster.pass(1000);
    }
    const tonesIn = (nodes: string[]) => nodes.flatMap((node) => phones[node].bands.map(({ tone }) => tone));
    expect(tonesIn(GROUPS.A)).not.toContain('green');
    expect(tonesIn(GROUPS.B)).not.toContain('red');
    expect(
      Object.values(phones)
        .map(({ shown }) => shown.band.tone)
        .join(),
    ).toBe('red,red,red,green,green,green,green');
    for (const { bands } of Object.values(phones))
      for (const [i, { at }] of bands.entries())
        if (i > 1) expect(at - bands[i - 1].at).toBeGreaterThanOrEqual(2000);
  });
});

test('without a cut, the band reports crashes as far as the node notices them', async () => {
  const { cluster, phones } = await etcdLedBy('n5');
  const crash = (...nodes: string[]) => {
    for (const node of nodes) cluster.give({ kind: 'crash', node, disk: 'kept' });
    cluster.pass(6000);
  };
  crash('n1', 'n2');
  expect(phones['n5'].shown.band).toMatchObject({ id: 'leading', spare: 1, isCut: false });
  expect([phones['n1'].shown.band.id, phones['n6'].shown.band.id]).toEqual(['down', 'plain']);
  crash('n3', 'n4');
  expect([phones['n5'].shown.band.id, phones['n6'].shown.band.id]).toEqual(['noQuorum', 'noQuorum']);
});

test('a node that is cut off from its hubs says so', async () => {
  const groups = { A: ['n1', 'n2', 'n6', 'n7'], B: ['n3', 'n4', 'n5', 'n8', 'n9', 'n10'] };
  const cluster = new CanvasCluster('etcd', { nodes: 10, knobs: { hubs: 5 }, groups });
  const phone = await cluster.phone('n8');
  cluster.give({ kind: 'isolate', node: 'n8' });
  cluster.pass(6000);
  expect(phone.shown.band).toMatchObject({ id: 'hubSilent', tone: 'red' });
});

test.each(['last-write-wins', 'vector-clock', 'primary-replica', 'cassandra'])(
  'on %s, which has no majority rule, neither band nor card counts a quorum',
  async (system) => {
    const cluster = new CanvasCluster(system);
    const phones = [await cluster.phone('n1'), await cluster.phone('n5')];
    cluster.cut();
    cluster.pass(10_000);
    for (const phone of phones) {
      expect(phone.bands.map(({ tone }) => tone)).not.toContain('green');
      expect(phone.shown.band.tone).toBe('amber');
      expect(JSON.stringify(phone.shown.card)).not.toMatch(/quorum|"needed":\d/);
    }
  },
);
