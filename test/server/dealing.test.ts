import { describe, expect, test } from 'vitest';
import { deal, dealRoles, type Guest, type Table } from '#server/classrooms/seating/dealing.ts';
import { createChance } from '../support/runs.ts';

function table(size: number, groups: number): Table {
  const nodes = Array.from({ length: size }, (_, i) => `n${i + 1}`);
  return { nodes, groupOf: (node) => `g${Math.floor((nodes.indexOf(node) * groups) / size)}` };
}

/** People who sit somewhere in an act of so many clusters, some of them nowhere, and some at one node. */
function guestsOf(count: number, clusters: number, chance: (below: number) => number): Guest[] {
  return Array.from({ length: count }, (_, i) => {
    const cluster = chance(8) === 0 ? null : chance(clusters);
    return { person: `p${i + 1}`, cluster, node: `n${1 + chance(12)}`, isAway: chance(5) === 0 };
  });
}

describe.each(Array.from({ length: 200 }, (_, seed) => seed))('dealing, seed %i', (seed) => {
  const chance = createChance(seed);
  const before = 1 + chance(4);
  const tables = Array.from({ length: chance(2) === 0 ? before : 1 + chance(4) }, () =>
    table(1 + chance(12), 1 + chance(3)),
  );
  const guests = guestsOf(chance(40), before, chance);
  const dealt = deal(guests, tables, before);
  const seats = dealt.map(({ cluster, node }) => `${cluster} ${node}`);

  test('gives everybody one seat, and nobody a shared one while a node is free', () => {
    expect(dealt.map(({ person }) => person).sort()).toEqual(guests.map(({ person }) => person).sort());
    const nodes = tables.flatMap(({ nodes: all }, cluster) => all.map((node) => `${cluster} ${node}`));
    expect(new Set(seats).size).toBe(Math.min(nodes.length, guests.length));
    expect(seats.every((seat) => nodes.includes(seat))).toBe(true);
  });

  test('leaves whoever is first at a node there, where there are as many clusters as before', () => {
    if (before !== tables.length) return expect(dealt).toHaveLength(guests.length);
    const here = guests.filter(({ isAway }) => !isAway);
    for (const { person, cluster, node } of here) {
      const first = here.find((other) => other.cluster === cluster && other.node === node);
      const isThere = cluster !== null && tables[cluster]?.nodes.includes(node) === true;
      if (first?.person === person && isThere) {
        expect(dealt).toContainEqual({ person, cluster, node });
      }
    }
  });
});

test('neighbours get different clusters where there are more than before', () => {
  const guests = Array.from({ length: 12 }, (_, i) => {
    return { person: `p${i + 1}`, cluster: 0, node: `n${i + 1}`, isAway: false };
  });
  const dealt = deal(guests, [table(6, 2), table(6, 2)], 1);
  expect(dealt.map(({ cluster }) => cluster)).toEqual([0, 1, 0, 1, 0, 1, 0, 1, 0, 1, 0, 1]);
});

describe('a lesson after the live class', () => {
  /** n1 and n2 are in g0, and n3 to n5 in g1. */
  const cluster: Table = { nodes: table(5, 1).nodes, groupOf: (node) => (node < 'n3' ? 'g0' : 'g1') };
  const guestsIn = (groups: string, away = ''): Guest[] =>
    Array.from(groups + away, (group, i) => ({
      person: `p${i}`,
      cluster: 0,
      node: 'n1',
      group: `g${group}`,
      isAway: i >= groups.length,
    }));
  function nodesOf(guests: Guest[], roles: string[], keepsGroups = true): string[] {
    const dealt = dealRoles(guests, [cluster], roles, () => 0, keepsGroups);
    return guests.map(({ person }) => dealt.find((seat) => seat.person === person).node);
  }

  test('keeps everybody in their group, which a later lesson does not', () => {
    expect(nodesOf(guestsIn('10101'), ['n1', 'n3'])).toEqual(['n3', 'n1', 'n4', 'n2', 'n5']);
    expect(nodesOf(guestsIn('10101'), ['n1', 'n3'], false)).toEqual(['n1', 'n3', 'n2', 'n4', 'n5']);
  });

  test('passes over a free node of the other group, but never over a role', () => {
    expect(nodesOf(guestsIn('10'), ['n1'])).toEqual(['n3', 'n1']);
    expect(nodesOf(guestsIn('11'), ['n1'])).toEqual(['n3', 'n1']);
    expect(nodesOf(guestsIn('1', '0'), ['n1'])).toEqual(['n1', 'n2']);
  });

  test('chooses among the minor roles where there are more roles than students', () => {
    expect(nodesOf(guestsIn('01'), ['n1', 'n2', 'n3'])).toEqual(['n1', 'n3']);
    expect(nodesOf(guestsIn('01'), ['n1', 'n2'])).toEqual(['n1', 'n2']);
  });

  test('moves only those for whom their group has no node left', () => {
    expect(nodesOf(guestsIn('0000'), ['n1'])).toEqual(['n1', 'n2', 'n3', 'n4']);
    expect(nodesOf(guestsIn('1111100'), ['n1'])).toEqual(['n3', 'n4', 'n5', 'n3', 'n1', 'n1', 'n2']);
  });
});
