import { expect, test } from 'vitest';
import { groupsOf } from '#client/src/diagrams/status/groups.ts';
import { clusterHeadline } from '#client/src/features/wall/headline/headline.ts';
import { assess } from '#shared/analysis/situation.ts';
import { sceneOf } from '#shared/scene/scene.ts';
import { CUT, GuidedRun, HEAL, request } from '../support/guided-run.ts';

function headlineOf({ simulation, narrative }: GuidedRun) {
  return clusterHeadline({
    simulation,
    situation: assess(simulation),
    networkView: { groups: groupsOf(simulation.world.groups, simulation.header.nodes) },
    narrative: { current: narrative },
  });
}

/** Each node's card in the picture, with what it says is wrong. */
function cardsOf({ simulation }: GuidedRun) {
  const since = simulation.now - 15_000;
  const options = { view: null, focus: [], since, labels: {}, requests: [], planned: [], isLive: true };
  const cards = sceneOf(simulation, options).groups.flatMap(({ nodes }) =>
    nodes.flatMap(({ requests }) => requests),
  );
  return Object.fromEntries(
    cards.map(({ sender, label, anomaly }) => [sender, anomaly === null ? label : `${label}!`]),
  );
}

const write = (node: string, value: string) => request(node, 'write', 'colour', value);
const read = (node: string, consistency?: string) => ({
  kind: 'operate' as const,
  node,
  operation: { kind: 'read' as const, key: 'colour', ...(consistency && { options: { consistency } }) },
});

/** Every node has a copy. A holds red, and B has confirmed blue since the cut. */
function diverged(system: string, knobs = {}): GuidedRun {
  const run = new GuidedRun(system, 'key-value', knobs).wait(3000);
  return run.give(write('n1', 'red')).wait(1000).give(CUT).wait(4000).give(write('n4', 'blue')).wait(1000);
}

test('the wall keeps the term Split brain once both sides have written', () => {
  const run = new GuidedRun('last-write-wins', 'key-value');
  run.give(CUT).wait(1000);
  run.give(write('n1', 'red'), write('n5', 'green')).wait(1000);

  expect(headlineOf(run)).toMatchObject({
    term: 'Split brain',
    detail: expect.stringContaining('each without asking the other'),
  });
});

test('a stale read, and then a failed QUORUM read, keep the headline and their card until the heal', () => {
  const run = diverged('cassandra', { replicationFactor: 5 });
  run.give(read('n1')).wait(60_000);
  expect(headlineOf(run)).toMatchObject({
    text: 'n1 read red, although blue was confirmed.',
    term: 'Stale read',
  });
  expect(cardsOf(run)).toEqual({ n1: 'Read colour!', n4: 'Write blue' });

  run.give(read('n5')).wait(1000);
  expect(headlineOf(run).term, 'a fresh read elsewhere is shown beside it').toBe('Stale read');
  run.give(read('n1', 'QUORUM')).wait(60_000);
  expect(headlineOf(run)).toMatchObject({
    text: 'The QUORUM read at n1 was refused.',
    detail: 'It needed more nodes than n1 could reach.',
  });
  run.give(HEAL).wait(500);
  expect(headlineOf(run).text).not.toMatch(/read/);
});

test('a read that is up to date, or that the same node has followed with a write, makes no headline', () => {
  const run = diverged('last-write-wins');
  run.give(read('n3')).wait(1000);
  expect(headlineOf(run).text).not.toMatch(/read/);
  run.give(read('n1')).wait(1000);
  expect(headlineOf(run).term).toBe('Stale read');
  run.give(write('n1', 'green')).wait(1000);
  expect(headlineOf(run).term).toBe('Split brain');
});

test('a write that fails later takes the headline back from a read', () => {
  const run = diverged('etcd');
  run.give(read('n1', 'serializable')).wait(1000);
  expect(headlineOf(run).term).toBe('Stale read');
  run.give(write('n2', 'green')).wait(11_000);
  expect(headlineOf(run).text).toBe('B can write. A cannot.');
});

test('when a whole class reads, the headline names no single read', () => {
  const run = diverged('last-write-wins');
  for (let count = 0; count < 20; count++) run.give(read(`n${1 + (count % 5)}`)).wait(250);
  expect(headlineOf(run).text).toBe('Some reads miss confirmed writes.');
  expect(headlineOf(run.wait(60_000)).text).toBe('Some reads miss confirmed writes.');
});

test('every node keeps its card until it sends another request, even the card of a lost write', () => {
  const run = new GuidedRun('last-write-wins', 'cart').give(CUT).wait(1000);
  const add = (node: string, item: string) => request(node, 'add', 'cart', item);
  for (const command of [add('n1', 'milk'), add('n3', 'tea'), add('n4', 'jam'), add('n5', 'rice')])
    run.give(command).wait(1000);
  run.give(HEAL).wait(60_000);
  expect(cardsOf(run)).toEqual({ n1: 'Add milk!', n3: 'Add tea', n4: 'Add jam', n5: 'Add rice' });
  expect(cardsOf(run.give(add('n1', 'eggs')).wait(1000)).n1).toBe('Add eggs');
});

test('a read that the teacher sends at an empty node is named, although a student has sent requests too', () => {
  const run = diverged('last-write-wins').give({ kind: 'seat', node: 'n4', by: 'student' });
  expect(headlineOf(run.give(read('n1')).wait(1000)).term).toBe('Stale read');
});
