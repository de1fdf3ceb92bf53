import { describe, expect, test } from 'vitest';
import { elementsOf } from '#client/src/diagrams/stage/elements.ts';
import { arrange, arrangeEnlarged } from '#client/src/diagrams/stage/layout/arrange.ts';
import { contains, crossing, distance, meets, overlap, pointAt } from '#client/src/diagrams/base/geometry.ts';
import { positionsOf } from '#client/src/diagrams/stage/layout/positions.ts';
import { choreograph, STILL } from '#client/src/diagrams/stage/motion/choreograph.ts';
import { beatAt, requestAt, stateAt, trailAt } from '#client/src/diagrams/stage/motion/frame.ts';
import type { Scene } from '#shared/scene/scene.ts';
import { nodeIn, run } from '../support/scenes.ts';

const WALL = { width: 49.7, height: 20 };
const PHONE = { width: 25, height: 30 };

/** With the sizes that a browser typically measures, unless a card is given another. */
function layOut(scene: Scene, box = WALL, card = { width: 6, height: 3.6 }) {
  const elements = elementsOf(scene, true);
  const sizes = new Map([
    ...elements.nodes.map(({ ids }) => [ids[0], card]),
    ...elements.clients.map(({ key }) => [key, { width: 7.5, height: 3 }]),
    ...elements.trails.flatMap(({ labels }) => labels.map(({ key }) => [key, { width: 3, height: 1.3 }])),
  ]);
  return { elements, sizes, layout: arrange(elements, sizes, box) };
}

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
  const scene = run({
    system: 'last-write-wins',
    nodes: 3,
    groups: {},
    steps: [
      { at: 1000, do: 'isolate', node: 'n1' },
      { at: 2000, do: 'heal' },
      { at: 2000, do: 'isolate', node: 'n3' },
      { at: 2100, do: 'write', node: 'n1', key: 'colour', value: 'red' },
    ],
  }).at(2500, {
    since: 1500,
    view: { kind: 'copies', places: { n1: [10, 30], n2: [50, 60], n3: [90, 30] } },
  });
  const { elements, layout } = layOut(scene);
  const { path, stop } = layout.routes.get(elements.trails.find(({ isStopped }) => isStopped)!.key)!;
  const [before, now] = [0, -1].map((i) => crossing(path, layout.borders.at(i)![0].segments));
  expect(before).toBeLessThan(now);
  expect(stop).toBe(now);
});

describe.each([
  ['wall', WALL],
  ['phone', PHONE],
])('on a %s', (_, box) => {
  test.each([1, 2, 3, 4, 5, 6, 7, 8, 12, 30, 40, 41, 100, 300])(
    '%i nodes stand apart, in their regions',
    (count) => {
      for (const parts of [1, 2, 3, 4].filter((parts) => parts <= count)) {
        const ids = Array.from({ length: count }, (_, i) => ({ id: `n${i + 1}` }));
        const regions = [...'ABCD'.slice(0, parts)].map((name, k) => ({
          name,
          label: name,
          nodes: ids.filter((_, i) => i % parts === k),
        }));
        const { nodes, tiles, detail, diameter } = positionsOf(regions, box);
        const points = [...nodes.values()];
        expect(points).toHaveLength(count);
        expect(points.filter((point) => !contains(tiles[point.region], point))).toEqual([]);
        const nearest = Math.min(...points.flatMap((a, i) => points.slice(0, i).map((b) => distance(a, b))));
        expect(nearest).toBeGreaterThan(detail === 'card' ? 3.6 : diameter * 0.9);
        expect(diameter).toBeGreaterThan(0.3);
      }
    },
  );

  test('a queued message stops on the partition, and nothing covers anything', () => {
    const { elements, layout } = layOut(minorityWrite().at(8700, { since: 8200 }), box);
    const [[{ segments }]] = layout.borders;
    const axis = box === WALL ? 'x' : 'y';
    const stopped = elements.trails.filter(({ isStopped }) => isStopped);
    expect(stopped).toHaveLength(3);
    for (const { key } of stopped) {
      const { path, stop } = layout.routes.get(key)!;
      expect(pointAt(path, stop)[axis]).toBeCloseTo(segments[0][0][axis]);
    }
    const boxes = [...layout.boxes.values()];
    expect(boxes.flatMap((a, i) => boxes.slice(0, i).filter((b) => overlap(a, b) > 0.25))).toEqual([]);
    expect(layout.scale).toBe(1);
  });

  test.each([
    ['one node of a group is isolated', { do: 'isolate', node: 'n4' }],
    [
      'the cut runs across both groups',
      {
        do: 'cut',
        between: [
          ['n1', 'n3'],
          ['n2', 'n4', 'n5'],
        ],
      },
    ],
    ['a single link is cut', { do: 'cut', between: [['n2'], ['n4']] }],
  ])('when %s, no node moves, and a partition lies on every link that is cut', (_, fault) => {
    const cluster = run({ system: 'cassandra', steps: [{ at: 1000, ...fault }] });
    const [before, after] = [1000, 2000].map((at) => layOut(cluster.at(at, { since: at }), box).layout);
    expect(after.nodes).toEqual(before.nodes);
    const segments = after.borders.at(-1)!.flatMap(({ segments }) => segments);
    const { world } = cluster.simulation;
    const cut = world.nodes.flatMap((a) => world.nodes.filter((b) => world.isCut(a, b)).map((b) => [a, b]));
    expect(cut.length).toBeGreaterThan(0);
    expect(
      cut.filter(
        (ends) =>
          crossing(
            ends.map((end) => after.nodes.get(end)),
            segments,
          ) === null,
      ),
    ).toEqual([]);
  });
});

describe.each([
  ['wall', WALL],
  ['phone', PHONE],
])('a client on a %s', (_, box) => {
  test.each([[['n1']], [['n1', 'n2']], [['n4', 'n5']], [['n1', 'n3']]])(
    'stays on its node’s side when %j are cut off',
    (minority) => {
      const nodes = ['n1', 'n2', 'n3', 'n4', 'n5'];
      const scene = run({
        system: 'last-write-wins',
        groups: {},
        steps: [
          { at: 1000, do: 'cut', between: [minority, nodes.filter((node) => !minority.includes(node))] },
          ...nodes.map((node) => ({ at: 2000, do: 'read', node, key: 'colour' })),
        ],
      }).at(2500, { since: 2000 });
      const { elements, sizes, layout: plain } = layOut(scene, box);
      expect(elements.clients).toHaveLength(5);
      for (const { boxes, borders } of [plain, arrangeEnlarged(elements, sizes, box)]) {
        const cuts = borders.at(-1)!.flatMap(({ segments }) => segments);
        const misplaced = elements.clients.filter(
          ({ key, node }) =>
            cuts.some((cut) => meets(boxes.get(key)!, cut)) ||
            crossing([boxes.get(key)!, boxes.get(node)!], cuts) !== null,
        );
        expect(misplaced.map(({ node }) => node)).toEqual([]);
      }
    },
  );
});

test('a message between two nodes on one side stays on that side, at every width', () => {
  const scene = run({
    system: 'last-write-wins',
    nodes: 3,
    groups: {},
    steps: [
      { at: 6000, do: 'cut', between: [['n1', 'n3'], ['n2']] },
      { at: 7000, do: 'write', node: 'n1', key: 'colour', value: 'blue' },
    ],
  }).at(7500, {
    since: 7000,
    view: { kind: 'copies', places: { n1: [32, 22], n3: [32, 80], n2: [75, 50] } },
  });
  const widths = Array.from({ length: 32 }, (_, i) => 18 + i);
  const crossed = widths.filter((width) => {
    const { elements, sizes, layout } = layOut(scene, { width, height: 33 });
    const { key } = elements.trails.find(({ from, to }) => from === 'n1' && to === 'n3');
    return [layout, arrangeEnlarged(elements, sizes, { width, height: 33 })].some(
      ({ routes, borders }) =>
        crossing(
          routes.get(key).path,
          borders.at(-1).flatMap(({ segments }) => segments),
        ) !== null,
    );
  });
  expect(crossed).toEqual([]);
});

test.each([
  ['redis-cluster', 6, ['#client n1>n2', 'n2>#client n1']],
  ['last-write-wins', 3, ['#client n1>n1', 'n1>#client n1']],
])('the arrows of a read in %s join the client and the node that it really asks', (system, nodes, arrows) => {
  const scene = run({
    system,
    nodes,
    groups: {},
    steps: [
      { at: 5000, do: 'write', node: 'n2', key: 'colour', value: 'grey' },
      { at: 7000, do: 'read', node: 'n1', key: 'colour' },
    ],
  }).at(8000, { since: 7000 });
  expect(layOut(scene).elements.trails.map(({ from, to }) => `${from}>${to}`)).toEqual(arrows);
});

test('one broken link is drawn between its two nodes, and not as a partition', () => {
  const cut = (between) =>
    layOut(
      run({ system: 'last-write-wins', nodes: 3, groups: {}, steps: [{ at: 1000, do: 'cut', between }] }).at(
        2000,
      ),
    ).layout;
  const { borders, nodes } = cut(['n1', 'n3']);
  expect(borders.at(-1)).toMatchObject([
    { link: { label: 'link down' }, bridge: [nodes.get('n1'), nodes.get('n3')] },
  ]);
  expect(cut([['n1'], ['n2', 'n3']]).borders.at(-1)).toMatchObject([
    { link: { label: 'partition' }, bridge: null },
  ]);
});

test('cards that do not fit shrink the text instead of overlapping', () => {
  const { layout } = layOut(minorityWrite().at(8000, { since: 8000 }), WALL, { width: 10, height: 11 });
  expect(layout.scale).toBeLessThan(1);
  expect(overlap(layout.boxes.get('n1')!, layout.boxes.get('n2')!)).toBe(0);
});

test('a slide with room to spare grows, and its nodes stay where they were', () => {
  const { elements, sizes, layout } = layOut(minorityWrite().at(8000, { since: 8000 }));
  const { scale, nodes } = arrangeEnlarged(elements, sizes, WALL);
  expect(scale).toBeGreaterThanOrEqual(1.5);
  for (const [node, { x, y }] of nodes)
    expect(distance({ x: x * scale, y: y * scale }, layout.nodes.get(node))).toBeCloseTo(0);
});

describe('motion', () => {
  test('a value changes when its message arrives, and the outcome comes last', () => {
    const scene = minorityWrite().at(8000, { since: 6000 });
    const { elements } = layOut(scene);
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
