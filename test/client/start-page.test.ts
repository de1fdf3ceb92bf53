import { expect, test } from 'vitest';
import { DemoCluster, PICTURE } from '#client/src/pages/home/demo-cluster.ts';
import { panelsOf } from '#shared/boards/canvas/panels.ts';
import { headlineText } from '#client/src/features/boards/canvas/headline-text.ts';
import { CATALOGUE } from '#client/src/features/lesson-picker/catalogue.ts';
import { searchLessons } from '#client/src/features/lesson-picker/search.ts';
import { sketchOf } from '#client/src/features/lesson-picker/sketch.ts';

function settle(cluster: DemoCluster): number {
  let passed = 0;
  for (; cluster.isBusy; passed += 150) cluster.advance(150);
  return passed;
}

test.each([1, 2, 3])(
  'the demonstration stops by itself at a split brain, and the heal loses one stroke per shared cell (seed %i)',
  (seed) => {
    const cluster = new DemoCluster(seed);
    expect(settle(cluster)).toBeLessThan(5000);
    const [a, b] = panelsOf(cluster.view.simulation, PICTURE, false).panels;
    const shared = a.cells.filter((cell, i) => cell.length > 0 && b.cells[i].length > 0).length;
    expect(shared).toBeGreaterThan(10);
    expect(headlineText(cluster.view.headline).text).toBe(`${shared} cells are promised to two people.`);
    cluster.heal();
    settle(cluster);
    expect(cluster.view.isRevealed).toBe(true);
    expect(headlineText(cluster.view.headline).text).toBe(`${shared} strokes were confirmed, then lost.`);
  },
);

test.each([0, 600])('a heal after %i ms, before anybody paints, loses nothing', (ms) => {
  const cluster = new DemoCluster(1);
  cluster.advance(ms);
  cluster.heal();
  settle(cluster);
  expect(headlineText(cluster.view.headline).text).toBe('Nobody painted.');
});

test.each([
  ['redis', 16, 1],
  ['Vector clocks', 8, 5],
  ['split-brain', 5, 2],
  ['cassandra quorums', 9, 1],
  ['5', 5, 15],
])('a search for “%s” finds lesson %i and not lesson %i', (query, found, other) => {
  const numbers = searchLessons(CATALOGUE, query).map(({ id }) => Number.parseInt(id, 10));
  expect([numbers.includes(found), numbers.includes(other)]).toEqual([true, false]);
});

test('a card’s picture shows the partition and the first request on each side', () => {
  const lesson = CATALOGUE.find(({ id }) => id === '05-both-said-yes');
  const { groups, isPartitioned } = sketchOf(lesson!.file.script);
  expect(isPartitioned).toBe(true);
  expect(groups.map(({ nodes }) => nodes.map(({ request }) => request))).toEqual([
    ['blue', null],
    [null, 'orange', null],
  ]);
});
