import { describe, expect, test } from 'vitest';
import { elementsOf } from '#client/src/diagrams/stage/elements.ts';
import { distance, overlap, pointAt } from '#client/src/diagrams/base/geometry.ts';
import { swatchesOf } from '#client/src/diagrams/stage/marks/crowd-values.ts';
import { choreograph, STILL } from '#client/src/diagrams/stage/motion/choreograph.ts';
import { beatAt, LiveBeats, stateAt } from '#client/src/diagrams/stage/motion/frame.ts';
import { nodesOf } from '#shared/scene/contents.ts';
import type { Scene } from '#shared/scene/scene.ts';
import { run } from '../support/scenes.ts';
import { layOutScene, WALL } from './stage-support.ts';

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

describe('in a crowd', () => {
  test.each([
    [12, 2],
    [30, 2],
    [30, 3],
    [30, 4],
    [90, 4],
  ])('of %i nodes in %i groups, no label covers a node', (nodes, parts) => {
    const layout = layOutScene(play(nodes, parts, 2, 500, 1000)[0], { isLive: true });
    const labels = [...layout.places].filter(
      ([key, { height }]) => /^(copy|requests|link)/.test(key) && height > 0,
    );
    expect(labels.filter(([key]) => key.startsWith('copy'))).toHaveLength(parts);
    expect(labels.some(([key]) => key.startsWith('requests'))).toBe(true);
    expect(layout.boxes.size).toBe(nodes);
    const boxes = [...layout.boxes, ...labels];
    const covering = boxes.flatMap(([a, one], i) =>
      boxes.slice(0, i).flatMap(([b, other]) => (overlap(one, other) > 0.05 ? `${a} and ${b}` : [])),
    );
    expect(covering).toEqual([]);
  });

  test('messages stop just before the partition', () => {
    const [scene] = play(30, 2, 1, 500, 500);
    const stopped = elementsOf(scene).trails.filter(({ isStopped }) => isStopped);
    const { routes } = layOutScene(scene, { isLive: true });
    expect(stopped.length).toBeGreaterThan(0);
    for (const { key } of stopped)
      expect(pointAt(routes.get(key)!.path, routes.get(key)!.stop).x).toBeCloseTo(WALL.width / 2 - 1.05);
  });

  test('a value keeps its colour while others come and go', () => {
    const [first, second, third] = play(12, 2, 3, 500, 500).map(nodesOf);
    const before = swatchesOf(second, swatchesOf(first, new Map()));
    const after = swatchesOf(third, before);
    expect([...after.keys()].sort()).toEqual(['2', '3']);
    expect(after.get('2')).toEqual(before.get('2'));
    expect(after.get('3')?.colour).not.toBe(after.get('2')?.colour);
  });
});

test.each([5, 12])('with %i nodes, no node moves while requests come and go', (nodes) => {
  const [first, ...later] = play(nodes, 2, 8, 1000, 500).map((scene) => layOutScene(scene, { isLive: true }));
  const moves = later.flatMap((layout) =>
    [...layout.nodes].map(([id, at]) => distance(at, first.nodes.get(id))),
  );
  expect(moves).toHaveLength(15 * nodes);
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
    const { cards } = stateAt(elementsOf(scene), scene.story, beat);
    return Number(cards.get('n3')?.holdings[0]?.values[0]?.text) || 0;
  });
  expect(shown.at(-1)).toBeGreaterThan(15);
  expect(shown).toEqual(shown.toSorted((a, b) => a - b));
});
