import { describe, expect, test } from 'vitest';
import {
  availabilityResult,
  score,
  totalDuration,
  type ScoredOperation,
  type StableInterval,
} from '#shared/checker/scorecard.ts';

const LEFT = { nodes: ['n1', 'n2'], groups: ['A'], acceptsWrites: true };
const RIGHT = { nodes: ['n3'], groups: ['B'], acceptsWrites: false };
const WHOLE = { nodes: ['n1', 'n2', 'n3'], groups: ['A', 'B'], acceptsWrites: true };
const GROUPS = [
  { name: 'A', nodes: ['n1', 'n2'] },
  { name: 'B', nodes: ['n3'] },
];

function asked(node: string, invoked: number, took: number | null, more: Partial<ScoredOperation> = {}) {
  const served = took === null ? 'open' : 'ok';
  return { node, invoked, served, took, isStale: false, isLost: false, ...more } as const;
}

function interval(
  from: number,
  until: number,
  sides: StableInterval['sides'],
  diverged = 0,
  conflicts = 0,
): StableInterval {
  const isSplit = sides.filter(({ acceptsWrites }) => acceptsWrites).length > 1;
  return { from, until, sides, isSplit, diverged, conflicts };
}

describe('a scorecard', () => {
  const intervals = [
    interval(0, 1000, [WHOLE]),
    interval(1000, 3000, [LEFT, RIGHT]),
    interval(3000, 4000, [LEFT, { ...RIGHT, acceptsWrites: true }], 2, 2),
    interval(4000, 6000, [WHOLE], 1, 1),
    interval(6000, 7000, [{ ...WHOLE, acceptsWrites: false }]),
  ];

  test('counts an operation for the side that its node was on when it was invoked', () => {
    const operations = [
      asked('n1', 500, 20),
      asked('n1', 1000, 30),
      asked('n2', 2000, null, { served: 'fail' }),
      asked('n2', 2500, null, { served: 'info' }),
      asked('n1', 5000, null),
      asked('n2', 5500, null, { served: 'down' }),
    ];
    const { everybody, sides, groups } = score({ operations, intervals, groups: GROUPS });
    expect(everybody).toMatchObject({ ok: 2, fail: 1, info: 1, open: 1, down: 1, availability: 0.5 });
    expect(sides.map(({ name, lasted }) => [name, lasted])).toEqual([
      ['A + B', 4000],
      ['A', 3000],
      ['n3', 3000],
    ]);
    expect(sides[1]?.tally).toMatchObject({ ok: 1, fail: 1, info: 1, open: 0 });
    expect(groups[0]?.tally.ok).toBe(2);
  });

  test('names a side after its groups, with a count for a partial group', () => {
    const crashed = { nodes: ['n1', 'n3'], groups: ['A', 'B'], acceptsWrites: true };
    const { sides } = score({ operations: [], intervals: [interval(0, 10, [crashed])], groups: GROUPS });
    expect(sides[0]?.name).toBe('A (1 of 2) + B');
  });

  test('says "not tested" of a side without requests, and never 100 %', () => {
    const { sides, groups } = score({ operations: [asked('n1', 2000, 10)], intervals, groups: GROUPS });
    expect(sides[2]?.tally).toMatchObject({ availability: null, median: null, p99: null });
    expect(groups[1]?.tally.availability).toBeNull();
    expect(groups[0]?.tally.availability).toBe(1);
    const only = score({ operations: [asked('n3', 10, null)], intervals, groups: GROUPS }).everybody;
    expect(only.availability).toBeNull();
  });

  test('computes nearest-rank latencies from successful operations only', () => {
    const operations = Array.from({ length: 100 }, (_, i) => asked('n1', 0, i + 1));
    const late = asked('n1', 0, null, { served: 'fail' });
    const { median, p99 } = score({ operations: [...operations, late], intervals, groups: [] }).everybody;
    expect([median, p99]).toEqual([50, 99]);
  });

  test('merges periods without a quorum and of split brain, and tracks divergence and conflicts', () => {
    const card = score({ operations: [], intervals, groups: [] });
    expect(card.splitBrain).toEqual([{ from: 3000, until: 4000 }]);
    expect(card.withoutQuorum).toEqual([{ from: 6000, until: 7000 }]);
    expect(totalDuration(card.splitBrain)).toBe(1000);
    expect(card.longestDivergence).toBe(3000);
    expect(card.divergence).toEqual([
      { at: 0, keys: 0 },
      { at: 3000, keys: 2 },
      { at: 4000, keys: 1 },
      { at: 6000, keys: 0 },
    ]);
    expect(card.conflicts).toEqual({ opened: 2, merged: 2 });
  });

  test('counts stale reads and lost writes', () => {
    const operations = [asked('n1', 500, 20, { isStale: true }), asked('n3', 2000, 5, { isLost: true })];
    const { everybody, sides } = score({ operations, intervals, groups: [] });
    expect([everybody.stale, everybody.lost]).toEqual([1, 1]);
    expect(sides[2]?.tally.lost).toBe(1);
  });

  test('compares availability with its target', () => {
    const { everybody } = score({ operations: [asked('n1', 0, 1)], intervals, groups: [] });
    expect(availabilityResult(everybody, 0.99)).toBe('kept');
    expect(availabilityResult({ ...everybody, availability: 0.98 }, 0.99)).toBe('broken');
    expect(availabilityResult({ ...everybody, availability: null }, 0.99)).toBe('not tested');
  });
});
