import { describe, expect, test } from 'vitest';
import { elementsOf } from '#client/src/diagrams/stage/elements.ts';
import { arrangeCrowd, type CrowdLayout } from '#client/src/diagrams/stage/layout/crowd.ts';
import { distance, overlap, pointAt } from '#client/src/diagrams/base/geometry.ts';
import { arrangeSteadily } from '#client/src/diagrams/stage/layout/steady.ts';
import { swatchesOf } from '#client/src/diagrams/stage/marks/crowd-values.ts';
import { choreograph, STILL } from '#client/src/diagrams/stage/motion/choreograph.ts';
import { beatAt, LiveBeats, stateAt } from '#client/src/diagrams/stage/motion/frame.ts';
import { nodesOf } from '#shared/scene/contents.ts';
import type { Scene } from '#shared/scene/scene.ts';
import { run } from '../support/scenes.ts';

const WALL = { width: 52, height: 20 };

/** The scenes of a partitioned class in which node after node writes the next number. */
function play(nodes: number, parts: number, writes: number, everyMs: number, updateMs: number): Scene[] {
  const ids = Array.from({ length: nodes }, (_, i) => `n${i + 1}`);
  const groups = Object.fromEntries(
    [...'ABCD'.slice(0, parts)].map((name, k) => [name, ids.filter((_, i) => i % parts === k)]),
  );
  const steps = Array.from({ length: writes }, (_, i) => ({
    at: 1000 + i * everyMs,
    do: 'write' as const,
    node: ids[(i * 3) % nodes],
    key: 'colour',
    value: i + 1,
  }));
  const cluster = run({
    system: 'last-write-wins',
    nodes,
    groups,
    steps: [{ at: 500, do: 'cut', between: ['A', 'B'] }, ...steps],
  });
  return Array.from({ length: (writes * everyMs) / updateMs }, (_, i) =>
    cluster.at(1000 + (i + 1) * updateMs, { isLive: true, view: { kind: 'copies' } }),
  );
}

function layOut(scene: Scene, previous: CrowdLayout | null): CrowdLayout {
  const hasCards = nodesOf(scene).length <= 7;
  const elements = elementsOf(scene, hasCards);
  const sizes = new Map([
    ...(hasCards ? elements.nodes : []).map(({ ids }) => [ids[0], { width: 5, height: 3 }]),
    ...elements.clients.map(({ key }) => [key, { width: 7, height: 2.6 }]),
    ...elements.sides.map(({ key }) => [key, { width: 30, height: 5 }]),
    ...elements.trails.flatMap(({ labels }) => labels.map(({ key }) => [key, { width: 2, height: 1.3 }])),
  ]);
  return (hasCards ? arrangeSteadily : arrangeCrowd)(elements, sizes, WALL, previous);
}

describe('in a crowd', () => {
  test.each([
    [12, 2],
    [30, 2],
    [30, 3],
    [30, 4],
    [90, 4],
  ])('of %i nodes in %i groups, no label covers a node', (nodes, parts) => {
    const layout = layOut(play(nodes, parts, 2, 500, 1000)[0], null);
    const boxes = [...layout.boxes];
    expect(boxes.filter(([key]) => /^#(side|client)/.test(key))).toHaveLength(parts + 2);
    const covering = boxes.flatMap(([a, one], i) =>
      boxes.slice(0, i).flatMap(([b, other]) => (overlap(one, other) > 0.05 ? `${a} and ${b}` : [])),
    );
    expect(covering).toEqual([]);
  });

  test('messages stop on the partition', () => {
    const [scene] = play(30, 2, 1, 500, 500);
    const stopped = elementsOf(scene, false).trails.filter(({ isStopped }) => isStopped);
    const { routes } = layOut(scene, null);
    expect(stopped.length).toBeGreaterThan(0);
    for (const { key } of stopped)
      expect(pointAt(routes.get(key)!.path, routes.get(key)!.stop).x).toBeCloseTo(WALL.width / 2);
  });

  test('a value keeps its colour and shape while others come and go', () => {
    const [first, second, third] = play(12, 2, 3, 500, 500).map(nodesOf);
    const before = swatchesOf(second, swatchesOf(first, new Map()));
    const after = swatchesOf(third, before);
    expect([...after.keys()].sort()).toEqual(['2', '3']);
    expect(after.get('2')).toEqual(before.get('2'));
    expect(after.get('3')?.shape).not.toBe(after.get('2')?.shape);
  });
});

test.each([5, 12])('with %i nodes, a client stays where it is while others come and go', (nodes) => {
  let previous: CrowdLayout | null = null;
  const moves: number[] = [];
  for (const scene of play(nodes, 2, 8, 1000, 500)) {
    const layout = layOut(scene, previous);
    for (const [key, box] of previous?.boxes ?? [])
      if (key.startsWith('#client') && layout.boxes.has(key))
        moves.push(distance(box, layout.boxes.get(key)!));
    previous = layout;
  }
  expect(moves.length).toBeGreaterThan(10);
  expect(Math.max(...moves)).toBeLessThan(0.01);
});

test('no arrow crosses a partition that came later, or stops at one that has healed', () => {
  const cluster = run({
    system: 'last-write-wins',
    steps: [
      { at: 1000, do: 'write', node: 'n1', key: 'colour', value: 'red' },
      { at: 2000, do: 'cut', between: ['A', 'B'] },
      { at: 3000, do: 'write', node: 'n2', key: 'colour', value: 'blue' },
      { at: 9000, do: 'heal' },
    ],
  });
  const fatesAcross = (time: number) =>
    new Set(
      cluster
        .at(time, { isLive: true })
        .story?.steps.flatMap((step) => (step.kind === 'message' && step.to === 'n5' ? step.fate : [])),
    );
  expect(fatesAcross(1500)).toEqual(new Set(['delivered']));
  expect(fatesAcross(2500)).toEqual(new Set());
  expect(fatesAcross(8900)).toContain('blocked');
  expect(fatesAcross(9001)).not.toContain('blocked');
});

test('a card never goes back to an older value', () => {
  const beats = new LiveBeats();
  let schedule = STILL;
  const shown = play(5, 2, 24, 300, 100).map((scene, i) => {
    schedule = choreograph(scene.story!, i * 100, 2000, schedule);
    const beat = beats.next(scene.story, beatAt(schedule, i * 100));
    const { cards } = stateAt(elementsOf(scene, true), scene.story, beat);
    return Number(cards.get('n3')?.holdings[0]?.values[0]?.text) || 0;
  });
  expect(shown.at(-1)).toBeGreaterThan(15);
  expect(shown).toEqual(shown.toSorted((a, b) => a - b));
});
