import { describe, expect, test } from 'vitest';
import { describeKnowledge } from '#client/src/pages/student/lesson/knowledge/describe.ts';
import { t } from '#client/src/pages/student/lesson/knowledge/messages.ts';
import { wireColours } from '#client/src/pages/student/lesson/knowledge/wire-colours.ts';
import { shownText } from '#shared/scene/contents.ts';
import type { PhoneStep } from '#shared/teaching/slide.ts';
import { headlessPhone } from './knowledge-support.ts';
import { ACTIVITY, stepOf } from './phone-support.ts';
import { Cluster } from './student-support.ts';

const key = 'colour';
const QUORUMS = { n: 3, r: 3, w: 1, sloppy: false };
const nodesUpTo = (count: number) => Array.from({ length: count }, (_, i) => `n${i + 1}`);

async function seatAt(node: string, system: string, nodes: number, knobs = {}) {
  const cluster = new Cluster(system, node, nodesUpTo(nodes), knobs);
  const phone = headlessPhone();
  const seat = {
    cluster,
    knowledge: phone.knowledge,
    reconnect: () => phone.receive('seat', cluster.seat()),
    runUntil: (time: number) => phone.receive('frame', cluster.frame(time)),
    slide: (step: Partial<PhoneStep> = {}) =>
      phone.receive('activity', {
        activity: { ...ACTIVITY, step: stepOf({ nodeSince: cluster.world.now, ...step }) },
      }),
    write: (at: string, value: string) =>
      cluster.command({ kind: 'operate', node: at, operation: { kind: 'write', key, value } }),
    read: (at: string) => cluster.command({ kind: 'operate', node: at, operation: { kind: 'read', key } }),
    isolate: (at: string) => cluster.command({ kind: 'isolate', node: at }),
  };
  await seat.reconnect();
  await seat.runUntil(3000);
  await seat.slide();
  return seat;
}

describe.each([
  ['last-write-wins', {}],
  ['primary-replica', { mode: 'asynchronous' }],
])('in the two worlds of the proof, with %s,', (system, knobs) => {
  /** n2's pictures, second by second, and what n1 holds in the end. */
  async function play({ isCut, writesBlue }: { isCut: boolean; writesBlue: boolean }) {
    const seat = await seatAt('n2', system, 2, knobs);
    const script = {
      3000: () => seat.write('n1', 'orange'),
      6000: () => isCut && seat.isolate('n1'),
      7000: () => writesBlue && seat.write('n1', 'blue'),
      9000: () => seat.read('n2'),
    };
    const pictures = [];
    for (let time = 3000; time < 12_000; time += 1000) {
      script[time]?.();
      await seat.runUntil(time + 1000);
      pictures.push(seat.knowledge());
    }
    return { pictures, written: seat.cluster.world.view('n1').data[key].values };
  }

  test('a node with the same inputs has the same pictures', async () => {
    const [without, withBlue] = [
      await play({ isCut: true, writesBlue: false }),
      await play({ isCut: true, writesBlue: true }),
    ];
    expect([without.written, withBlue.written]).toEqual([['orange'], ['blue']]);
    expect(withBlue.pictures).toEqual(without.pictures);
    expect(withBlue.pictures.at(-1).self.holdings[0].values).toMatchObject([{ text: 'orange' }]);
  });

  test('its pictures differ from the moment at which its inputs do', async () => {
    const [without, withBlue] = [
      await play({ isCut: false, writesBlue: false }),
      await play({ isCut: false, writesBlue: true }),
    ];
    expect(withBlue.pictures.slice(0, 4)).toEqual(without.pictures.slice(0, 4));
    const toldIn = ({ pictures }) => pictures[4].peers[0].told.values.map(shownText);
    expect([toldIn(without), toldIn(withBlue)]).toEqual([['orange'], ['blue']]);
  });
});

test('a failed read shows who replied and who is silent, also on a slide that hides replies', async () => {
  const seat = await seatAt('n5', 'dynamo', 5, { n: 5, r: 4, w: 2, sloppy: false });
  seat.write('n1', 'orange');
  await seat.runUntil(4000);
  await seat.slide({ view: { kind: 'quorum', hide: ['all'] } });
  for (const node of ['n1', 'n2']) seat.isolate(node);
  seat.read('n5');
  await seat.runUntil(9000);
  const knowledge = seat.knowledge();
  expect([...describeKnowledge(knowledge), knowledge.line.text]).toEqual([
    'Your copy: Team colour: holds orange',
    expect.stringMatching(/^Request at your node: Read.*refused.*3\snodes, needs\s4$/),
    'n1: no answer',
    'n2: no answer',
    'n3: answered “orange”',
    'n4: answered “orange”',
    'Only 3 copies replied, your own included.',
  ]);
});

test('what another node said fades at the next slide, which says that nothing has arrived', async () => {
  const seat = await seatAt('n2', 'last-write-wins', 3);
  seat.write('n1', 'orange');
  await seat.runUntil(4000);
  expect(seat.knowledge().peers.map(({ told }) => told?.isEarlier)).toEqual([false, undefined]);
  expect(seat.knowledge().line.text).toBe('Your node got “write orange” from n1, and answered “ok”.');
  // The line has said all there is to say about n1.
  expect(describeKnowledge(seat.knowledge()).slice(1)).toEqual(['n3: copy unknown']);
  await seat.slide();
  await seat.runUntil(5000);
  expect(seat.knowledge().peers[0].told).toMatchObject({ isEarlier: true, values: [{ text: 'orange' }] });
  expect(seat.knowledge().line).toMatchObject({ text: t('line.quiet'), news: null });
});

test('a node does not claim that nothing arrived if the slide hides it, or the phone has missed it', async () => {
  const seat = await seatAt('n2', 'dynamo', 3, QUORUMS);
  await seat.slide({ view: { kind: 'copies', hide: ['all'] } });
  seat.read('n1');
  await seat.runUntil(4000);
  expect(seat.knowledge().peers[0].told).toBeNull();
  expect(seat.knowledge().line.text).toBe(t('line.noNewValue'));
  await seat.slide();
  seat.write('n1', 'blue');
  seat.cluster.frame(5000);
  await seat.reconnect();
  expect(seat.knowledge().line.text).toBe(t('line.missed'));
});

test('a slide cannot hide the message that changed the copy', async () => {
  const seat = await seatAt('n2', 'last-write-wins', 3);
  await seat.slide({ view: { kind: 'copies', hide: ['all'] } });
  seat.write('n1', 'orange');
  await seat.runUntil(4000);
  expect(seat.knowledge().peers[0].told).toMatchObject({ isEarlier: false, values: [{ text: 'orange' }] });
  expect(seat.knowledge().line.text).toBe(t('line.received', { message: 'write orange', nodes: 'n1' }));
});

describe('when two writes cross after a partition,', () => {
  async function healedAt(node: string, view: PhoneStep['view']) {
    const seat = await seatAt(node, 'last-write-wins', 2, { retryMs: 60_000 });
    seat.isolate('n1');
    seat.write('n2', 'orange');
    await seat.runUntil(3500);
    seat.write('n1', 'blue');
    await seat.runUntil(4000);
    await seat.slide({ view });
    seat.cluster.command({ kind: 'heal', between: null });
    await seat.runUntil(12_000);
    return seat.knowledge();
  }
  const parts = { message: 'write orange', nodes: 'n2', value: 'blue' };

  test('only the node with the later one says that it kept its value', async () => {
    const view = { kind: 'copies', hide: ['all'] } as const;
    expect((await healedAt('n1', view)).line.text).toBe(t('line.kept', parts));
    expect((await healedAt('n2', view)).line.text).toBe(
      t('line.received', { message: 'write blue', nodes: 'n1' }),
    );
  });

  test('a slide about timestamps shows that of the copy, and gives it as the reason', async () => {
    const { self, line } = await healedAt('n1', { kind: 'sequence', timestamps: true, hide: ['all'] });
    expect(self.holdings[0].values[0].tag.text).toMatch(/\d:\d\d/);
    expect(line.text).toBe(t('line.keptByTimestamp', parts));
  });
});

test('each end of a line has the colour of the value that travels towards it', async () => {
  const seat = await seatAt('n2', 'last-write-wins', 2);
  seat.write('n1', 'blue');
  seat.write('n2', 'orange');
  await seat.runUntil(4000);
  const [peer] = seat.knowledge().peers;
  const { up, down } = wireColours(peer);
  expect(up).not.toBe(down);
  expect(wireColours({ ...peer, told: null })).toEqual({ up, down: up });
  expect(wireColours({ ...peer, sent: null })).toEqual({ up: down, down });
});

test('a write that needs one copy says that the node’s own was enough', async () => {
  const seat = await seatAt('n2', 'riak', 3, { n: 3 });
  const operation = { kind: 'write', key, value: 'orange', options: { dw: 'one', w: 'one' } } as const;
  seat.cluster.command({ kind: 'operate', node: 'n2', operation });
  await seat.runUntil(4000);
  expect(seat.knowledge()).toMatchObject({
    request: { meter: { need: 1 } },
    line: { text: t('line.ownCopyEnough') },
  });
});

test('the line under a read is about that read, and not about a write that came in', async () => {
  const seat = await seatAt('n2', 'dynamo', 3, QUORUMS);
  await seat.slide({ view: { kind: 'quorum', hide: ['read', 'value', 'ok'] } });
  seat.write('n1', 'orange');
  await seat.runUntil(3500);
  seat.read('n2');
  await seat.runUntil(4000);
  expect(seat.knowledge().line.text).toBe(t('line.received', { message: 'orange', nodes: 'n1 and n3' }));
});

test('a request keeps its answer if it was sent in the part of the scene that the wall skips', async () => {
  const seat = await seatAt('n2', 'dynamo', 3, QUORUMS);
  seat.read('n2');
  await seat.runUntil(4000);
  await seat.slide({ leadInMs: 1000 });
  expect(seat.knowledge().request).toMatchObject({ isRead: true, outcomeKind: 'ok' });
  await seat.slide();
  expect(seat.knowledge().request).toBeNull();
});

test('what another node answered about one key is not shown on a slide about another', async () => {
  const seat = await seatAt('n2', 'riak', 3, { n: 3 });
  seat.write('n2', 'orange');
  await seat.runUntil(3500);
  seat.read('n2');
  await seat.runUntil(4000);
  const toldAbout = async (shown: string) => {
    await seat.slide({ view: { kind: 'copies', keys: [shown] } });
    return seat.knowledge().peers.flatMap(({ told }) => told?.values.map(shownText) ?? []);
  };
  expect(await toldAbout(key)).toContain('orange');
  expect(await toldAbout('size')).toEqual([]);
});

test('above seven nodes, those that look alike are drawn as one', async () => {
  const labelsAmong = async (nodes: number) => {
    const seat = await seatAt('n2', 'last-write-wins', nodes);
    seat.write('n5', 'orange');
    await seat.runUntil(4000);
    return seat.knowledge().peers.map(({ label }) => label);
  };
  expect(await labelsAmong(7)).toEqual(['n1', 'n3', 'n4', 'n5', 'n6', 'n7']);
  expect(await labelsAmong(20)).toEqual(['18 nodes', 'n5']);
});

test('two long values that differ only at their ends look different', async () => {
  const values = ['1', '2'].map((end) => `${'a long value, '.repeat(4)}${end}`);
  const seat = await seatAt('n2', 'last-write-wins', 3);
  seat.write('n1', values[0]);
  await seat.runUntil(4000);
  seat.write('n3', values[1]);
  await seat.runUntil(5000);
  expect(seat.knowledge().peers.map(({ told }) => shownText(told.values[0]))).toEqual(values);
});
