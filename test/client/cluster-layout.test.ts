import { describe, expect, test } from 'vitest';
import { boxAt, contains, distance, grown, overlap } from '#client/src/diagrams/base/geometry.ts';
import { arrangeCluster } from '#client/src/diagrams/cluster/layout.ts';
import { placeName } from '#client/src/diagrams/cluster/motion/name-place.ts';
import { isNumbered } from '#client/src/diagrams/cluster/node-art.ts';
import { seatGroups } from '#client/src/diagrams/cluster/seats.ts';
import { meets } from './meets.ts';

/** In em: a wall, a wall with a card beside the groups, a 4:3 projector, and two phones. */
const WALL = { width: 50.6, height: 23 };
const UPRIGHT = { width: 29.6, height: 46 };
const SIZES = [
  WALL,
  { width: 36, height: 23 },
  { width: 50.6, height: 33 },
  { width: 26, height: 32 },
  UPRIGHT,
];
const pairsOf = <T>(items: readonly T[]) =>
  items.flatMap((one, i) => items.slice(i + 1).map((other) => [one, other] as const));
const nodesFrom = (first: number, count: number) => Array.from({ length: count }, (_, i) => `n${first + i}`);
const isInside = (inner, outer) => Math.abs(overlap(inner, outer) - inner.width * inner.height) < 0.01;
const boxOf = ({ x, y, radius }) => ({ x, y, width: 2 * radius, height: 2 * radius });

function seat(size, counts: readonly number[], hubs: readonly string[] = []) {
  const { cards } = arrangeCluster(counts.length, size, 'square');
  const groups = cards.map((card, i) => ({ card, hall: card.hall, parts: [nodesFrom(1000 * i, counts[i])] }));
  return seatGroups(groups, hubs);
}

describe.each(SIZES)('on a stage of $width × $height', (size) => {
  const stage = boxAt(0, 0, size.width, size.height);

  test.each([1, 2, 3, 4, 5, 6, 9])('%i groups have a card each, and every link has a place', (groups) => {
    const { cards, cables, smallMap } = arrangeCluster(groups, size, 'square');
    const boxes = [...cards.map(({ frame }) => frame), ...(smallMap === null ? [] : [smallMap])];
    expect(cards).toHaveLength(groups);
    expect(cables).toHaveLength(smallMap === null ? pairsOf(cards).length : 0);
    expect(boxes.filter((box) => !isInside(box, stage))).toEqual([]);
    for (const [one, other] of pairsOf(boxes)) expect(overlap(one, other)).toBeCloseTo(0);
    for (const { a, b, from, to } of cables) {
      expect([from, to]).toEqual([cards[a].hall.port, cards[b].hall.port]);
      expect(cards.filter(({ frame }) => meets(grown(frame, -0.1), [from, to]))).toEqual([]);
    }
    // A mark's button is 2.07 em wide, and 2.32 em under the pointer. The gap between the cards leaves little more.
    for (const [one, other] of pairsOf(cables)) expect(distance(one.mark, other.mark)).toBeGreaterThan(2.4);
  });

  test.each([
    ['square', false],
    ['square', true],
    ['wide', false],
    ['full', false],
    ['value', false],
  ] as const)('a card with a %s copy keeps its parts apart (log: %s)', (shape, hasLog) => {
    for (const groups of [1, 2, 3, 4, 5, 6])
      for (const card of arrangeCluster(groups, size, shape, hasLog).cards) {
        const [{ seats }] = seatGroups([{ hall: card.hall, parts: [nodesFrom(1, 20)] }], []);
        const parts = [
          card.header,
          card.copy,
          card.mechanism,
          ...(shape === 'full' ? [] : [card.counts]),
          ...(hasLog ? [card.log] : []),
        ];
        const nodes = [...seats.values()].map(boxOf);
        expect([...parts, ...nodes].filter((part) => !isInside(part, card.frame))).toEqual([]);
        for (const [one, other] of pairsOf(parts)) expect(overlap(one, other)).toBeCloseTo(0);
        for (const part of parts) expect(nodes.filter((node) => contains(part, node))).toEqual([]);
      }
  });
});

test.each([
  [[1, 1], true],
  [[10, 14], true],
  [[12, 18], true],
  [[8, 8, 8], true],
  [[40, 60], false],
  [[200, 300], false],
])('groups of %j nodes have equal seats that do not touch, numbered: %s', (counts, hasNumbers) => {
  const groups = seat(WALL, counts);
  const all = groups.flatMap(({ seats }) => [...seats.values()]);
  expect(groups.map(({ seats }) => seats.size)).toEqual(counts);
  expect(new Set(all.map(({ radius }) => radius)).size).toBe(1);
  expect(all.every(isNumbered)).toBe(hasNumbers);
  expect(pairsOf(all).filter(([one, other]) => distance(one, other) < 2 * one.radius)).toEqual([]);
});

test.each(['square', 'wide'] as const)(
  'upright, the nodes under a %s copy take the card’s width',
  (shape) => {
    for (const { hall, frame } of arrangeCluster(2, UPRIGHT, shape).cards)
      expect(hall.radius).toBeGreaterThan(0.7 * frame.width);
  },
);

test.each([22, 23, 26])(
  'on a wall %i em high, the pictures of three groups have their cards’ height',
  (height) => {
    for (const { copy, frame } of arrangeCluster(3, { ...WALL, height }, 'square', true).cards)
      expect(copy.height).toBeGreaterThan(0.85 * frame.height);
  },
);

test('in slow motion, the nodes reach over most of a card’s width', () => {
  for (const { hall, frame } of arrangeCluster(2, { ...WALL, height: 18.5 }, 'value').cards)
    expect(hall.radius * hall.stretch).toBeGreaterThan(0.55 * frame.width);
});

test('in a hall of 1,000, the hubs are nearest to the port, and keep their numbers', () => {
  const hubs = ['n0', 'n1', 'n1000', 'n1001', 'n1002'];
  for (const { seats, hall, parts } of seat(WALL, [402, 603], hubs)) {
    const own = hubs.filter((hub) => seats.has(hub));
    const byDistance = [...seats].sort(([, a], [, b]) => distance(a, hall.port) - distance(b, hall.port));
    const nearest = byDistance.slice(0, own.length);
    expect(seats.size).toBe(parts[0].length);
    expect(nearest.map(([node]) => node).sort()).toEqual(own);
    expect(nearest.every(([, place]) => isNumbered(place))).toBe(true);
  }
});

test('a partition inside a group runs between its parts, and through no node', () => {
  const [{ hall }] = arrangeCluster(2, WALL, 'square').cards;
  const [{ seats, dividers }] = seatGroups([{ hall, parts: [nodesFrom(1, 11), ['n12']] }], []);
  const [[from, to]] = dividers;
  const offsetOf = ({ x, y }) =>
    ((to.x - from.x) * (y - from.y) - (to.y - from.y) * (x - from.x)) / distance(from, to);
  const side = Math.sign(offsetOf(seats.get('n12')));
  expect([...seats].filter(([, place]) => Math.sign(offsetOf(place)) === side)).toHaveLength(1);
  expect([...seats.values()].filter((place) => Math.abs(offsetOf(place)) < place.radius)).toEqual([]);
});

test.each([[[2, 3]], [[10, 14]], [[12, 18]]])('with groups of %j, a short name covers no node', (counts) => {
  for (const { card, seats } of seat(WALL, counts)) {
    const all = [...seats.values()];
    for (const own of all) {
      const name = grown(placeName(card, all, own, { width: 3, height: 1.1 }), -0.1);
      expect(all.filter((place) => overlap(name, boxOf(place)) > 0)).toEqual([]);
    }
  }
});

test('in three regions on a phone, the player’s name covers neither a node nor its group’s status', () => {
  for (const { card, seats } of seat({ width: 28, height: 30 }, [4, 4, 4])) {
    const all = [...seats.values()];
    const covered = [card.header, card.copy, ...all.map(boxOf)];
    for (const own of all) {
      const name = grown(placeName(card, all, own, { width: 2.4, height: 1.1 }), -0.1);
      expect(covered.filter((box) => overlap(name, box) > 0)).toEqual([]);
    }
  }
});

test('six groups of five keep their nodes’ numbers, and text of at least 0.85 em', () => {
  for (const { seats, card } of seat(WALL, [5, 5, 5, 5, 5, 5])) {
    expect([...seats.values()].every(isNumbered)).toBe(true);
    expect(card.scale).toBeGreaterThanOrEqual(0.85);
  }
});
