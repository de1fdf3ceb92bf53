import { describe, expect, test } from 'vitest';
import { mergeHeadline } from '#client/src/features/boards/canvas/merge/headline/merge-headline.ts';
import { statusText, verdictOn } from '#client/src/features/boards/canvas/own-result/result-text.ts';
import { panelsOf } from '#shared/boards/canvas/panels.ts';
import { OUTCOMES } from '#shared/boards/canvas/prediction.ts';
import { textOf } from '../round/faulty-class.ts';
import type { Screen } from '../teaching/virtual-class.ts';
import { boardOf, choose, mergeRequests, ownersOf, pairOf, startMerge } from './merge/merging-class.ts';
import { PaintingClass, viewOf } from './painting-class.ts';

const CELL = 3;
const CRASH = { kind: 'crash', disk: 'kept' };
const FAULTS = [CRASH, { kind: 'pause' }];

const nodeOf = ({ room }: PaintingClass, { person }: Screen) =>
  room.classroom.stored.roster.placeOf(person).node;
const markedOn = ({ room }: PaintingClass) =>
  OUTCOMES[room.wall.question.right?.findIndex((count) => count > 0)];
const fatesOf = (...students: Screen[]) => students.map((student) => viewOf(student).results[0].fate);

/** `a` and then `b` have painted one cell during the cut. */
async function rivalsOn(system: string) {
  const painting = await PaintingClass.inPartition(system);
  const [a, b] = await painting.paintOnBothSides(CELL);
  return { painting, room: painting.room, a, b };
}

async function crashGroup(painting: PaintingClass, group: string): Promise<void> {
  for (const node of painting.simulation.world.groups[group]) await painting.command({ ...CRASH, node });
}

describe('last write wins', () => {
  test.each(FAULTS)('the earlier stroke is lost although its node still holds it: $kind', async (fault) => {
    const { painting, room, a, b } = await rivalsOn('last-write-wins');
    const node = nodeOf(painting, a);
    await painting.command({ ...fault, node });
    await painting.healAndReveal();
    await room.pass(1000);
    expect(painting.headline.text).toBe('1 stroke was confirmed, then lost.');
    expect(painting.headline.detail).toContain(`${node} is down. 1 stroke exists only on that node.`);
    expect([...fatesOf(a, b), markedOn(painting)]).toEqual(['lost', 'kept', 'lost']);

    // The stored result says the same once the node is back.
    const revealed = painting.headline;
    await painting.command({ kind: fault.kind === 'pause' ? 'resume' : 'restart', node });
    await room.restart('kill');
    await room.pass(3000);
    expect(painting.headline).toEqual(revealed);
  });

  test('without the winner’s node the copies differ, and no screen says that both versions are kept', async () => {
    const { painting, room, a, b } = await rivalsOn('last-write-wins');
    await painting.command({ ...CRASH, node: nodeOf(painting, b) });
    await painting.healAndReveal();
    await room.pass(1000);
    expect(ownersOf(painting, CELL)).toHaveLength(2);
    expect(painting.headline.detail).toMatch(/have not settled who keeps it\..* is down\.$/);
    expect(textOf(statusText('conflicting', viewOf(a).results))).toContain('The copies disagree');
    expect(room.wall.question.why).toContain('the copies have not settled who wins');
    expect(markedOn(painting)).toBeUndefined();
    const { panels } = panelsOf(painting.simulation, painting.round.picture, true);
    expect(panels.map(({ cells }) => cells[CELL])).toEqual([[`A ${a.person}`], [`B ${b.person}`]]);

    // Once the node is back, phones read the stored result.
    await painting.command({ kind: 'restart', node: nodeOf(painting, b) });
    await room.pass(1000);
    expect(textOf(statusText('conflicting', viewOf(a).results))).toContain('The copies disagree');
  });

  test('a stroke that no running node has seen is missing, and neither kept nor lost', async () => {
    const painting = await PaintingClass.inPartition('last-write-wins');
    const [a] = painting.on('A');
    await painting.paint(a, CELL);
    await painting.room.pass(500);
    await crashGroup(painting, 'A');
    await painting.healAndReveal();
    await painting.room.pass(1000);
    expect(painting.headline.text).toBe('1 confirmed stroke is missing from the picture.');
    expect(verdictOn(viewOf(a).results).text).toBe(
      'You were promised 1 cell. 1 is missing from the picture.',
    );
  });
});

describe('a merge', () => {
  test.each(FAULTS)('is written by a node that holds both versions: $kind', async (fault) => {
    const { painting, room, a, b } = await rivalsOn('vector-clock');
    await painting.command({ ...fault, node: nodeOf(painting, a) });
    await startMerge(painting);
    await room.pass(1000);
    await room.settle(choose(b, b));
    await room.pass(20_000);
    expect(pairOf(b)).toMatchObject({ stage: 'settled', kept: `B ${b.person}` });
    expect(mergeRequests(painting)).toHaveLength(1);
    expect(boardOf(painting)).toMatchObject({ cellsLeft: 0, brokenPromises: 1 });
  });

  test('stores the choice even if every node that held it has crashed', async () => {
    const { painting, room, a, b } = await rivalsOn('vector-clock');
    await painting.command({ ...CRASH, node: nodeOf(painting, a) });
    await startMerge(painting);
    await room.pass(1000);
    await room.settle(choose(b, a));
    for (const node of painting.simulation.world.groups['A'].filter((one) => one !== nodeOf(painting, a)))
      await painting.command({ ...CRASH, node });
    await room.pass(20_000);
    expect(ownersOf(painting, CELL)).toEqual([[a.person]]);
  });

  test('gives up after seven writes that do not spread, and says so', async () => {
    const painting = await PaintingClass.inPartition('vector-clock', 12);
    const [a] = await painting.paintOnBothSides(CELL);
    await startMerge(painting);
    const all = { nodes: painting.simulation.world.nodes };
    await painting.command({ kind: 'link', from: all, to: all, oneWay: false, delay: 60_000 });
    await painting.move('auto-merge');
    await painting.room.pass(25_000);
    expect(mergeRequests(painting)).toHaveLength(7);
    expect(boardOf(painting)).toMatchObject({ cellsLeft: 1, isStalled: true });
    expect(viewOf(a).cellMerge.isStalled).toBe(true);
    expect(mergeHeadline(painting.round, painting.simulation).text).toBe('The merge has stopped.');
  });
});
