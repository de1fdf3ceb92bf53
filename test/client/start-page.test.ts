import { expect, test } from 'vitest';
import { DemoCluster } from '../../client/src/pages/home/demo-cluster.ts';
import { CATALOGUE } from '../../client/src/features/lesson-picker/catalogue.ts';
import { GUIDES } from '../../client/src/features/lesson-picker/guides.ts';
import { searchLessons } from '../../client/src/features/lesson-picker/search.ts';
import { sketchOf } from '../../client/src/features/lesson-picker/sketch.ts';
import { held } from '../support/scenes.ts';

const valuesOf = ({ view }: DemoCluster) =>
  ['n1', 'n2', 'n3', 'n4'].flatMap((node) => held(view.scene, node));

function settle(cluster: DemoCluster): void {
  while (cluster.isBusy) cluster.advance(40);
}

test('one cut splits the live cluster, and the repair overwrites the earlier write', () => {
  const cluster = new DemoCluster();
  expect([cluster.view.phase, ...valuesOf(cluster)]).toEqual(['agreed', 'red', 'red', 'red', 'red']);
  cluster.toggleLink();
  settle(cluster);
  expect([cluster.view.phase, ...valuesOf(cluster)]).toEqual(['split', 'blue', 'blue', 'green', 'green']);
  cluster.write('A');
  settle(cluster);
  cluster.toggleLink();
  settle(cluster);
  expect(cluster.view).toMatchObject({ phase: 'overwritten', overwritten: 'green' });
  expect(new Set(valuesOf(cluster))).toEqual(new Set(['purple']));
});

test('a cut that is repaired before anybody writes loses nothing', () => {
  const cluster = new DemoCluster();
  cluster.toggleLink();
  cluster.toggleLink();
  settle(cluster);
  expect(cluster.view).toMatchObject({ phase: 'agreed', overwritten: null });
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

test('guides and their prerequisites name lessons that exist', () => {
  expect(CATALOGUE.map(({ id }) => id)).toEqual(expect.arrayContaining(Object.keys(GUIDES)));
  const prerequisites = Object.values(GUIDES).flatMap((guide) => guide?.after ?? []);
  expect(CATALOGUE.map(({ id }) => id)).toEqual(expect.arrayContaining(prerequisites));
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
