import { cleanup, render } from '@testing-library/svelte';
import { afterEach, expect, test } from 'vitest';
import { concurrentStrokes } from '#client/src/features/wall/canvas/vector-clocks/concurrent-strokes.ts';
import StrokeClock from '#client/src/features/wall/canvas/vector-clocks/StrokeClock.svelte';
import { cellKey, strokeValue } from '#shared/boards/canvas/picture.ts';
import { Played, SIDES } from './wall-support.ts';

const picture = { number: 1, size: 7 };
afterEach(cleanup);

/** Paints these cells during a cut, all at one instant. */
function paint(...strokes: [node: string, cell: number][]) {
  const played = new Played('vector-clock', 'canvas').cut(1000);
  for (const [node, cell] of strokes) {
    const value = strokeValue(SIDES.A.some((one) => one === node) ? 'A' : 'B', node);
    played.request(node, { kind: 'reserve', key: cellKey(picture, cell), value }, 0);
  }
  played.simulation.advance(played.simulation.now + 1000);
  const { world } = played.simulation;
  return { rivals: concurrentStrokes(world, picture), world };
}

test('the wall shows the clocks that the store gave to the first two rivals across the cut', () => {
  const { rivals, world } = paint(['n4', 3], ['n4', 9], ['n2', 9], ['n1', 3]);
  expect(rivals.map(({ cell }) => cell)).toEqual([9, 9]);
  for (const stroke of rivals) render(StrokeClock, { stroke, rivals });
  const shown = [...document.querySelectorAll('.clock')].map(({ textContent }) =>
    textContent.match(/n\d:\d/g),
  );
  expect(shown).toEqual([
    ['n2:1', 'n4:0'],
    ['n2:0', 'n4:1'],
  ]);
  const stored = ['n2', 'n4'].map((node) => [world.view(node).data[cellKey(picture, 9)].version]);
  expect(stored).toEqual(shown.map((clock) => clock.filter((entry) => !entry.endsWith(':0'))));
});

test('rivals on one side are no example of what the cut does', () => {
  expect(paint(['n3', 3], ['n4', 3]).rivals).toBeNull();
});

test('a partial cut has rivals too, although a third node connects their sides', () => {
  const played = new Played('vector-clock', 'canvas');
  const cut = { kind: 'cut', from: { nodes: ['n1'] }, to: { nodes: ['n4'] }, oneWay: false } as const;
  const { simulation } = played;
  simulation.apply({ seq: simulation.seq + 1, at: simulation.now, command: cut, ref: null });
  for (const [node, group] of [
    ['n1', 'A'],
    ['n4', 'B'],
  ])
    played.request(node, { kind: 'reserve', key: cellKey(picture, 9), value: strokeValue(group, node) }, 0);
  simulation.advance(simulation.now + 1000);
  expect(concurrentStrokes(simulation.world, picture).map(({ cell }) => cell)).toEqual([9, 9]);
});
