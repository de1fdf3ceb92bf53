import { expect, test } from 'vitest';
import { roleSummary } from '#client/src/pages/student/node/overview/role-summary.ts';
import { CanvasCluster } from './canvas-phone-support.ts';

/** One phone at each hub: n6 at n1, n7 at n2, and so on. */
const SHAPE = {
  nodes: 10,
  knobs: { hubs: 5 },
  groups: { A: ['n1', 'n2', 'n6', 'n7'], B: ['n3', 'n4', 'n5', 'n8', 'n9', 'n10'] },
};
const crash = (node: string) => ({ kind: 'crash', node, disk: 'kept' }) as const;

test('a watch cache talks to one member, counts no quorum, and moves when that member crashes', async () => {
  const cluster = new CanvasCluster('etcd', SHAPE);
  const phone = await cluster.phone('n6');
  cluster.pass(2000);
  expect(phone.shown).toMatchObject({
    role: 'cache',
    hub: { kind: 'member', id: 'n1', state: 'answering' },
    quorum: null,
    card: {
      picture: { kind: 'line', peer: 'n1' },
      detail: 'A write is confirmed once 3 of the 5 hubs have it.',
    },
  });
  expect(phone.student.seat.nodeView.peers.map(({ id }) => id)).toEqual(['n1', 'n2', 'n3', 'n4', 'n5']);
  cluster.paint('n6', 3);
  cluster.pass(400);
  expect(phone.shown.label.text).toBe('Yours');

  cluster.give(crash('n1'));
  cluster.pass(7000);
  expect(phone.shown.hub).toMatchObject({ id: expect.not.stringMatching('n1'), state: 'answering' });
});

test('a hub that counts votes calls the voters hubs', async () => {
  const cluster = new CanvasCluster('etcd', SHAPE);
  const hub = await cluster.phone('n1');
  cluster.cut();
  cluster.pass(8000);
  expect(roleSummary(hub.student.seat.nodeView)).toMatch(/^Only 2 of 5 hubs answer/);
});

test('in a cut, a cache says whether its member has a leader', async () => {
  const cluster = new CanvasCluster('etcd', SHAPE);
  const [inA, inB] = [await cluster.phone('n6'), await cluster.phone('n8')];
  cluster.cut();
  cluster.pass(4000);
  cluster.paint('n9', 4);
  cluster.pass(2000);
  for (let frames = 0; frames < 50; frames++) {
    cluster.pass(200);
    expect(inA.shown).toMatchObject({
      band: { id: 'hubLeaderless' },
      card: { picture: { state: 'leaderless' } },
    });
    expect(inB.shown).toMatchObject({ band: { id: 'working' }, card: { picture: { peer: 'n3' } } });
  }
  cluster.heal();
  cluster.pass(4000);
  expect(inA.shown.hub.state).toBe('answering');
});

test.each(['last-write-wins', 'vector-clock'])(
  'on %s, a node answers alone, with or without its relay',
  async (system) => {
    const cluster = new CanvasCluster(system, SHAPE);
    const phone = await cluster.phone('n6');
    cluster.pass(2000);
    expect(phone.shown).toMatchObject({
      role: 'alone',
      hub: { kind: 'relay', id: 'n1', state: 'answering' },
    });
    cluster.give({ kind: 'isolate', node: 'n6' });
    cluster.pass(5000);
    cluster.paint('n6', 3);
    cluster.pass(200);
    expect(phone.shown).toMatchObject({
      hub: { state: 'silent' },
      band: { id: 'plain' },
      label: { text: 'Yours' },
    });
    expect(phone.shown.card.detail).toMatch('it still answers');
  },
);

test.each(['etcd', 'last-write-wins', 'vector-clock'])(
  'on %s with hubs, nothing that B does during a partition changes what a phone in A shows',
  async (system) => {
    async function film(isBusy: boolean) {
      const cluster = new CanvasCluster(system, SHAPE);
      const phones = [await cluster.phone('n6'), await cluster.phone('n8')];
      cluster.cut();
      return Array.from({ length: 10 }, (_, step) => {
        if (step < 3) cluster.paint('n7', step);
        if (isBusy && step < 8) cluster.paint('n9', step);
        if (isBusy && step === 8) cluster.give(crash('n5'));
        cluster.pass(600);
        return phones.map(({ shown }) => shown);
      });
    }
    const [quiet, busy] = [await film(false), await film(true)];
    expect(busy.map(([inA]) => inA)).toEqual(quiet.map(([inA]) => inA));
    expect(busy).not.toEqual(quiet);
  },
);
