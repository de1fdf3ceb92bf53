import { describe, expect, test } from 'vitest';
import { randomBelow, randomAt } from '#shared/base/random.ts';
import { painterOf } from '#shared/boards/canvas/merge/disputes.ts';
import type { Dispute } from '#shared/boards/canvas/merge/model.ts';
import { pairRivals } from '#shared/boards/canvas/merge/pairing.ts';
import { rulingOf, winnerBy } from '#shared/boards/canvas/merge/rules.ts';

/** Each cell lists its painters. A painter's first letter is their group, and `n` marks a bot. */
function disputesOf(cells: string[][]): Dispute[] {
  return cells.map((painters, cell) => ({
    cell,
    stage: 'unpaired',
    rivals: painters.map((painter, paintedAt) => ({
      value: `${painter[0]} ${painter}`,
      node: painter.startsWith('n') ? painter : 'n0',
      paintedAt,
    })),
  }));
}

function pairsAmong(cells: string[][], attendance = {}): string[][] {
  return pairRivals(disputesOf(cells), (student) => attendance[student] ?? 'online')
    .filter(({ stage }) => stage === 'choosing')
    .map(({ rivals }) => rivals.map(painterOf));
}

function mostPairs([first, ...rest]: string[][]): number {
  if (first === undefined) return 0;
  const others = rest.filter((cell) => cell.every((painter) => !first.includes(painter)));
  return Math.max(mostPairs(rest), 1 + mostPairs(others));
}

describe('pairing', () => {
  test('finds as many pairs as an exhaustive search, and gives nobody two cells', () => {
    for (let seed = 0; seed < 200; seed++) {
      const cells = Array.from({ length: 11 }, (_, i) => [
        `A${randomBelow(randomAt(seed, 2 * i), 5)}`,
        `B${randomBelow(randomAt(seed, 2 * i + 1), 7)}`,
      ]);
      const pairs = pairsAmong(cells);
      expect([pairs.length, new Set(pairs.flat()).size], `seed ${seed}`).toEqual([
        mostPairs(cells),
        2 * mostPairs(cells),
      ]);
    }
  });

  test('prefers a rival who is online to a sleeping one, and a sleeping one to a bot', () => {
    const cells = [
      ['A1', 'n9'],
      ['A1', 'B2'],
      ['A1', 'B1'],
    ];
    expect(pairsAmong(cells, { B2: 'offline' })).toEqual([['A1', 'B1']]);
    expect(pairsAmong(cells, { B1: 'left', B2: 'offline' })).toEqual([['A1', 'B2']]);
    expect(pairsAmong(cells, { B1: 'left', B2: 'left' })).toEqual([['A1', 'n9']]);
  });

  test('pairs across the cut first, and within one side only those who are left', () => {
    const cells = [
      ['B1', 'B2'],
      ['B3', 'B4'],
      ['B5', 'B6'],
      ['A1', 'B1'],
      ['A2', 'B4'],
    ];
    expect(pairsAmong(cells)).toEqual(cells.slice(2));
  });

  test('lets a bot face several students, but not another bot', () => {
    const cells = [
      ['A1', 'n9'],
      ['A2', 'n9'],
      ['n8', 'n9'],
    ];
    expect(pairsAmong(cells)).toEqual(cells.slice(0, 2));
  });

  test('gives a cell with three versions to all its painters, or to none', () => {
    expect(pairsAmong([['A1', 'B1', 'C1']])).toEqual([['A1', 'B1', 'C1']]);
    expect(
      pairsAmong([
        ['A1', 'B1', 'C1'],
        ['A2', 'B1'],
      ]),
    ).toEqual([['A2', 'B1']]);
  });
});

describe('the rule', () => {
  test.each([
    [[1, 3, 2], 'last-painter', 'most-votes'],
    [[1, 2, 2], 'last-painter', 'tie'],
    [[2, 0, 2], 'first-painter', 'tie'],
    [[0, 0, 0], 'first-painter', 'no-votes'],
    [[], 'first-painter', 'no-votes'],
  ])('for the votes %j is %s (%s)', (counts, rule, basis) => {
    expect(rulingOf(counts)).toEqual({ rule, basis });
  });

  test('picks its painter, and the first one between sides of one size', () => {
    const [dispute] = disputesOf([['A1', 'B1', 'C1', 'A2']]);
    const groups = { A: ['n1'], B: ['n2', 'n3'], C: ['n4', 'n5'] };
    const rules = ['first-painter', 'last-painter', 'larger-side'] as const;
    expect(rules.map((rule) => painterOf(winnerBy(rule, dispute, groups)))).toEqual(['A1', 'A2', 'B1']);
  });
});
