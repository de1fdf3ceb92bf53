import { describe, expect, test } from 'vitest';
import { FIX_ERRORS, planFix } from '#shared/systems/redis-cluster/redis-cli-fix.ts';
import type { PlanInput } from '#shared/systems/redis-cluster/redis-cli-moves.ts';
import type { ClusterNodes } from '#shared/systems/redis-cluster/requests.ts';

type MasterReport = Partial<Pick<ClusterNodes, 'migrating' | 'importing'>> & {
  readonly has: readonly number[];
};

/**
 * Builds a plan's input from masters that know the ranges 0 to 2, and from their key counts in the broken ranges.
 */
function planInput(
  reports: Readonly<Record<string, MasterReport>>,
  counts: PlanInput['counts'],
  failed: string[] = [],
): PlanInput {
  const lines = Object.entries(reports).map(([node, { has }]) => ({
    node,
    master: null,
    failed: false,
    ranges: has,
    slots: has.map((range) => `${range * 100}-${range * 100 + 99}`).join(' '),
  }));
  const others = failed.map((node) => ({ node, master: null, failed: true, ranges: [], slots: '' }));
  const seen = Object.fromEntries(
    Object.entries(reports).map(([node, { migrating = {}, importing = {} }]) => [
      node,
      { lines: [...lines, ...others], ranges: [0, 1, 2], migrating, importing, isEmpty: false },
    ]),
  );
  const operation = { id: '1', kind: 'reshard', key: 'k', node: 'n1' } as const;
  return { operation, entry: 'n1', seen, counts };
}

/** The fix's plan, as one line per call. */
function plan(...args: Parameters<typeof planInput>): string[] | string {
  const calls = planFix(planInput(...args), 0);
  if (typeof calls === 'string') return calls;
  return calls.map(({ to, request, then }) => {
    if (request.kind === 'keys') return `${to} moves keys of ${request.range} to ${then?.to ?? ''}`;
    if (request.kind === 'setslot') return `${to} setslot ${request.range} ${request.to} ${request.node}`;
    return `${to} ${request.kind}${'range' in request ? ` ${request.range}` : ''}`;
  });
}

describe('a fix of uncovered slots', () => {
  test('assigns them to any master if none has keys in them', () => {
    expect(plan({ n1: { has: [0] }, n2: { has: [1] } }, { n1: [0], n2: [0] })).toEqual(['n1 take 2']);
  });

  test("assigns them to the master with the most keys, and moves the others' keys there", () => {
    expect(plan({ n1: { has: [0] }, n2: { has: [1] } }, { n1: [1], n2: [3] })).toEqual([
      'n2 take 2',
      'n1 setslot 2 node n2',
      'n1 setslot 2 importing n2',
      'n1 moves keys of 2 to n2',
      'n1 setslot 2 stable n1',
    ]);
  });

  test('is refused while a master that may own them is unreachable', () => {
    const error = FIX_ERRORS.unreachable('1');
    expect(plan({ n1: { has: [0] }, n2: { has: [1] } }, { n1: [0], n2: [0] }, ['n3'])).toBe(error);
  });
});

describe('a fix of open slots', () => {
  const all = { n1: { has: [0] }, n2: { has: [1] }, n3: { has: [2] } };

  test('resumes the move if the target has no keys yet', () => {
    const reports = {
      ...all,
      n1: { has: [0], migrating: { '0': 'n2' } },
      n2: { has: [1], importing: { '0': 'n1' } },
    };
    expect(plan(reports, { n1: [4], n2: [0], n3: [0] })).toEqual([
      'n2 setslot 0 importing n1',
      'n1 setslot 0 migrating n2',
      'n1 moves keys of 0 to n2',
      'n2 setslot 0 node n2',
      'n1 setslot 0 node n2',
      'n3 setslot 0 node n2',
    ]);
  });

  test('moves the keys back from a node that is importing with no source migrating', () => {
    const reports = { ...all, n2: { has: [1], importing: { '0': 'n1' } } };
    expect(plan(reports, { n1: [4], n2: [0], n3: [0] })).toEqual([
      'n2 moves keys of 0 to n1',
      'n2 setslot 0 stable n2',
      'n2 setslot 0 node n1',
      'n3 setslot 0 node n1',
    ]);
  });

  test('closes a migrating slot that no node is importing', () => {
    const reports = { ...all, n1: { has: [0], migrating: { '0': 'n2' } } };
    expect(plan(reports, { n1: [4], n2: [0], n3: [0] })).toEqual(['n1 setslot 0 stable n1']);
  });

  test('of several importing nodes, chooses the one that the owner names', () => {
    const reports = {
      n1: { has: [0], migrating: { '0': 'n3' } },
      n2: { has: [1], importing: { '0': 'n1' } },
      n3: { has: [2], importing: { '0': 'n1' } },
    };
    const calls = plan(reports, { n1: [4], n2: [0], n3: [0] });
    expect(calls).toContain('n3 setslot 0 node n3');
    expect(calls).toContain('n2 setslot 0 stable n2');
  });

  test('gives up if several nodes are migrating the slot', () => {
    const reports = {
      n1: { has: [0], migrating: { '0': 'n3' } },
      n2: { has: [1], migrating: { '0': 'n3' } },
      n3: { has: [2], importing: { '0': 'n1' } },
    };
    expect(plan(reports, { n1: [4], n2: [0], n3: [0] })).toBe(
      FIX_ERRORS.cannotFix('n1:6379,n2:6379', 'n3:6379', 'n1'),
    );
  });
});
