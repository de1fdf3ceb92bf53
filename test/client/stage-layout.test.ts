import { describe, expect, test } from 'vitest';
import { elementsOf } from '#client/src/diagrams/stage/elements.ts';
import { contains, overlap, pointAt } from '#client/src/diagrams/base/geometry.ts';
import type { Layout } from '#client/src/diagrams/stage/layout/layout.ts';
import { choreograph, STILL } from '#client/src/diagrams/stage/motion/choreograph.ts';
import { beatAt, requestAt, stateAt, trailAt } from '#client/src/diagrams/stage/motion/frame.ts';
import { planRow } from '#shared/scene/row/plan.ts';
import { nodeIn, run } from '../support/scenes.ts';
import { layOutScene, PHONE, WALL } from './stage-support.ts';

const orderIn = ({ division }: Layout) =>
  division.panels.map(({ columns }) => columns.map(({ id }) => id).join(' ')).join(' | ');
const cablesIn = ({ division }: Layout) =>
  division.cables.map(({ from, to, label }) => `${from}-${to}: ${label}`);
const ungrouped = (nodes: number, steps) => run({ system: 'last-write-wins', nodes, groups: {}, steps });

const minorityWrite = () =>
  run({
    system: 'etcd',
    steps: [
      { at: 4000, do: 'lead', node: 'n1' },
      { at: 6000, do: 'write', node: 'n3', key: 'colour', value: 'red' },
      { at: 8000, do: 'cut', between: ['A', 'B'] },
      { at: 8200, do: 'write', node: 'n1', key: 'colour', value: 'blue' },
    ],
  });

test('a message stops at the partition, and not where one used to be', () => {
  const scene = ungrouped(3, [
    { at: 1000, do: 'isolate', node: 'n1' },
    { at: 2000, do: 'heal' },
    { at: 2000, do: 'isolate', node: 'n3' },
    { at: 2100, do: 'write', node: 'n1', key: 'colour', value: 'red' },
  ]).at(2500, { since: 1500, view: { kind: 'copies' } });
  const { routes, nodes, gaps } = layOutScene(scene);
  const { path, stop } = routes.get('n1>n3 true');
  expect(pointAt(path, stop).x).toBeGreaterThan(nodes.get('n2').x);
  expect(pointAt(path, stop).x).toBeLessThan(gaps[1][0].x);
});

test('between long names, the partition’s label moves down instead of shrinking the picture', () => {
  const scene = minorityWrite().at(9000, { since: 7000 });
  const [short, long] = [2.3, 9].map((nameWidth) => layOutScene(scene, { nameWidth }));
  expect(short.places.get('link 1').y).toBeCloseTo(short.places.get('node n2').y);
  expect(long.places.get('link 1').y).toBeGreaterThan(long.places.get('requests n1').y);
  expect(long.fill).toBeLessThanOrEqual(1.001);
});

describe.each([
  ['wall', WALL, 'x'],
  ['phone', PHONE, 'y'],
])('on a %s', (_, box, axis) => {
  test.each([1, 2, 3, 4, 5, 6, 7, 8, 12, 30, 40, 41, 100, 300])(
    '%i nodes stand apart, in their regions',
    (count) => {
      for (const parts of [1, 2, 3, 4].filter((parts) => parts <= count)) {
        const ids = Array.from({ length: count }, (_, i) => `n${i + 1}`);
        const groups = Object.fromEntries(
          [...'ABCD'.slice(0, parts)].map((name, k) => [name, ids.filter((_, i) => i % parts === k)]),
        );
        const scene = run({ system: 'last-write-wins', nodes: count, groups, steps: [] }).at(0);
        const { nodes, tiles, boxes } = layOutScene(scene, { box });
        expect(nodes.size).toBe(count);
        expect([...nodes.values()].filter((point) => !contains(tiles[point.region], point))).toEqual([]);
        const all = [...boxes.values()];
        expect(all.filter((a, i) => all.slice(0, i).some((b) => overlap(a, b) > 0))).toEqual([]);
        expect(Math.min(...all.map(({ width }) => width))).toBeGreaterThan(0.3);
      }
    },
  );

  test('the signs of two stopped messages stand on their own sides of the partition', () => {
    const scene = run({
      system: 'last-write-wins',
      steps: [
        { at: 1000, do: 'cut', between: ['A', 'B'] },
        ...['n1', 'n5'].map((node) => ({ at: 2000, do: 'write', node, key: 'colour', value: node })),
      ],
    }).at(2500, { since: 2000 });
    const { routes, gaps, places, fill } = layOutScene(scene, { box });
    const offsets = ['n1>n3 true', 'n5>n1 true'].map((key) => {
      const { path, stop } = routes.get(key);
      return pointAt(path, stop)[axis] - gaps[1][0][axis];
    });
    expect(offsets).toEqual([expect.closeTo(-1.05), expect.closeTo(1.05)]);
    const boxes = [...places]
      .filter(([key]) => /^(node|copy|requests|label)/.test(key))
      .map(([, own]) => own);
    expect(boxes.flatMap((a, i) => boxes.slice(0, i).filter((b) => overlap(a, b) > 0.01))).toEqual([]);
    expect(fill).toBeLessThanOrEqual(1.001);
  });

  test('a node keeps its place through a write, a cut and a picture of fewer nodes', () => {
    const cluster = ungrouped(5, [
      { at: 1000, do: 'write', node: 'n1', key: 'colour', value: 'red' },
      {
        at: 3000,
        do: 'cut',
        between: [
          ['n1', 'n3'],
          ['n2', 'n4', 'n5'],
        ],
      },
      { at: 4000, do: 'read', node: 'n4', key: 'colour' },
    ]);
    const scenes = [
      cluster.at(2000, { since: 0 }),
      cluster.at(3500, { since: 2000 }),
      cluster.at(5000, { since: 4000, view: { kind: 'copies', nodes: ['n1', 'n4'] } }),
    ];
    const row = planRow(scenes);
    const layouts = scenes.map((scene) => layOutScene({ ...scene, row }, { box }));
    expect(layouts.map(orderIn)).toEqual(['n1 n3 n2 n4 n5', 'n1 n3 | n2 n4 n5', 'n1 n3 | n2 n4 n5']);
    const [first, ...later] = layouts.map(({ places }) =>
      row.columns.map(({ id }) => places.get(`node ${id}`)),
    );
    for (const discs of later) expect(discs).toEqual(first);
  });

  test.each([[['n1']], [['n1', 'n2']], [['n4', 'n5']], [['n1', 'n3']]])(
    'a request stays on its node’s side when %j are cut off',
    (minority) => {
      const nodes = ['n1', 'n2', 'n3', 'n4', 'n5'];
      const readers = [minority[0], nodes.find((node) => !minority.includes(node))];
      const scene = ungrouped(5, [
        { at: 1000, do: 'cut', between: [minority, nodes.filter((node) => !minority.includes(node))] },
        ...readers.map((node) => ({ at: 2000, do: 'read', node, key: 'colour' })),
      ]).at(2500, { since: 2000 });
      const { places, gaps } = layOutScene(scene, { box });
      for (const node of readers) {
        const request = places.get(`requests ${node}`);
        const side = Math.sign(places.get(`node ${node}`)[axis] - gaps[1][0][axis]);
        const half = (axis === 'x' ? request.width : request.height) / 2;
        expect(side * (request[axis] - gaps[1][0][axis])).toBeGreaterThan(half);
      }
    },
  );
});

test('in a list, the last requests use the room of an absent summary instead of moving the nodes', () => {
  const readers = ['n3', 'n4', 'n5'];
  const cluster = run({
    system: 'last-write-wins',
    steps: readers.map((node) => ({ at: 2000, do: 'read', node, key: 'colour' })),
  });
  const [quiet, busy] = [cluster.at(1000, { since: 0 }), cluster.at(2500, { since: 2000 })];
  const row = { ...planRow([quiet]), summaryLines: 4 };
  const [before, after] = [quiet, busy].map((scene) =>
    layOutScene({ ...scene, row }, { box: { width: 26, height: 27 }, requestHeight: 4.5 }),
  );
  const discsOf = ({ places }: Layout) => row.columns.map(({ id }) => places.get(`node ${id}`).y);
  expect(discsOf(after)).toEqual(discsOf(before));
  const [last, panel] = [after.places.get('requests n5'), after.panels.at(-1)];
  expect(last.y + last.height / 2).toBeLessThanOrEqual(panel.y + panel.height / 2);
  expect(panel.height).toBeGreaterThan(before.panels.at(-1).height);
});

test('in live play, a node that is cut off slides to its side, and a tap heals all of its links', () => {
  const cluster = run({ system: 'cassandra', steps: [{ at: 1000, do: 'isolate', node: 'n4' }] });
  const [before, after] = [1000, 2000].map((at) =>
    layOutScene(cluster.at(at, { isLive: true }), { isLive: true }),
  );
  expect([before, after].map(orderIn)).toEqual(['n1 n2 | n3 n4 n5', 'n1 n2 | n3 n5 | n4']);
  expect(after.nodes.get('n3')).toEqual(before.nodes.get('n3'));
  expect(after.borders.at(-1).map(({ sides }) => sides)).toEqual([[['n1', 'n2', 'n3', 'n5'], ['n4']]]);
});

test('one broken link is a cable between its two nodes, and not a partition', () => {
  const cut = (between) => layOutScene(ungrouped(3, [{ at: 1000, do: 'cut', between }]).at(2000));
  const [single, partition] = [cut(['n1', 'n3']), cut([['n1'], ['n2', 'n3']])];
  expect([orderIn(single), cablesIn(single)]).toEqual(['n1 n2 n3', ['n1-n3: link down']]);
  expect([orderIn(partition), cablesIn(partition)]).toEqual(['n1 | n2 n3', []]);
});

test.each([
  ['A', ['B', 'C'], []],
  ['B', ['A', 'C'], ['n2-n5: connected']],
  ['A', ['C'], ['n2-n5: partition']],
])('in live play with %s cut off from %j, cables say what the zigzags cannot', (group, others, cables) => {
  const scene = run({
    system: 'last-write-wins',
    nodes: 6,
    groups: { A: ['n1', 'n2'], B: ['n3', 'n4'], C: ['n5', 'n6'] },
    steps: others.map((other) => ({ at: 1000, do: 'cut', between: [group, other] })),
  }).at(2000);
  expect(cablesIn(layOutScene(scene, { isLive: true }))).toEqual(cables);
});

test.each([
  [{ n1: [90, 50], n2: [10, 45], n3: [50, 50] }, 'n2 n3 n1'],
  [{ n1: [90, 50], n3: [10, 50] }, 'n3 n2 n1'],
  [{ n1: [50, 20], n2: [80, 80], n3: [20, 80] }, 'n1 n2 n3'],
])('the places %j give the order %s', (places, order) => {
  expect(orderIn(layOutScene(ungrouped(3, []).at(0, { view: { kind: 'copies', places } })))).toBe(order);
});

test('copies that do not fit ask for smaller text', () => {
  const scene = minorityWrite().at(8000, { since: 8000 });
  expect(layOutScene(scene).fill).toBeLessThanOrEqual(1.001);
  expect(layOutScene(scene, { copy: { width: 6, height: 19 } }).fill).toBeGreaterThan(1.05);
  expect(layOutScene(scene, { copy: { width: 14, height: 3 } }).fill).toBeGreaterThan(1.05);
});

test('a run with few nodes and lanes is drawn larger', () => {
  const [few, many] = [2, 6].map((nodes) => layOutScene(ungrouped(nodes, []).at(0)));
  expect([few, many].map(({ bounds }) => WALL.width / bounds.width)).toEqual([expect.closeTo(1.4), 1]);
});

describe('motion', () => {
  test('a value changes when its message arrives, and the outcome comes last', () => {
    const scene = minorityWrite().at(8000, { since: 6000 });
    const elements = elementsOf(scene);
    const schedule = choreograph(scene.story!, 0, 5600, STILL);
    const commit = scene.story!.steps.find(({ to, word }) => to === 'n5' && word === 'commit')!;
    const { start, end } = schedule.spans.get(commit.id)!;
    const heldAt = (time) =>
      stateAt(elements, scene.story, beatAt(schedule, time)).cards.get('n5')!.holdings[0].values[0].text;
    expect([end - start, heldAt(end - 1), heldAt(end)]).toEqual([700, 'empty', 'red']);
    const trail = elements.trails.find(({ to, from }) => from === 'n1' && to === 'n5')!;
    expect(trailAt(trail, 0.5, schedule, (start + end) / 2).moving).toMatchObject([{ share: 0.5 }]);
    const [request] = nodeIn(scene, 'n3').requests;
    const answered = [-1, schedule.end - 1, schedule.end].map((time) =>
      requestAt(request, scene.story, schedule, time),
    );
    expect(answered).toEqual([null, { waitedMs: expect.any(Number) }, { waitedMs: null }]);
  });

  test.each([5600, 2000])('a long story ends within %i ms', (budget) => {
    const { story } = minorityWrite().at(20_000, { since: 6000 });
    expect(story!.times.length).toBeGreaterThan(10);
    expect(choreograph(story!, 100, budget, STILL).end).toBeCloseTo(100 + budget);
  });

  test('a step that turns up late does not take the cards back, and a message in flight does not jump', () => {
    const { story } = minorityWrite().at(8000, { since: 6000 });
    const late = story!.steps.find(({ from, to }) => from === 'n1' && to === 'n4')!;
    const first = choreograph(
      { ...story!, steps: story!.steps.filter((step) => step !== late) },
      0,
      5600,
      STILL,
    );
    expect(beatAt(choreograph(story!, first.end, 5600, first), first.end)).toBe(Infinity);

    const flying = { ...story!, steps: [{ ...late, fate: 'in-flight', start: 0, end: 1 }], times: [0, 0] };
    const arrived = { ...flying, steps: [{ ...late, start: 0, end: 1 }] };
    const before = choreograph(flying, 0, 5600, STILL);
    const shareAt = ({ steps }, schedule) => trailAt({ steps }, 0.5, schedule, 350).moving[0].share;
    expect(shareAt(arrived, choreograph(arrived, 350, 5600, before))).toBeCloseTo(shareAt(flying, before));
  });

  test('a story that grows is continued, and its timer runs to the timeout', () => {
    const cluster = minorityWrite();
    const first = choreograph(cluster.at(8700, { since: 8200 }).story!, 0, 5600, STILL);
    const scene = cluster.at(16_000, { since: 8200 });
    const second = choreograph(scene.story!, 10_000, 5600, first);
    for (const [id, span] of first.spans) expect(second.spans.get(id)).toEqual(span);
    const wait = second.spans.get(scene.story!.steps.findLast(({ kind }) => kind === 'wait')!.id)!;
    expect(wait.start).toBeGreaterThanOrEqual(10_000);
    const [request] = nodeIn(scene, 'n1').requests;
    const [early, late] = [wait.start + 1, wait.end].map(
      (time) => requestAt(request, scene.story, second, time)!.waitedMs,
    );
    expect(early).toBeLessThan(late!);
    expect(late).toBe(7000);
  });
});
