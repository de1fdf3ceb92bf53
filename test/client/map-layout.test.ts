import { describe, expect, test } from 'vitest';
import { contains, distance, grown, meets, overlap } from '#client/src/diagrams/base/geometry.ts';
import { arrangeMap } from '#client/src/diagrams/map/layout.ts';
import { arrangeRing } from '#client/src/diagrams/map/ring.ts';
import { arrangeInGroups, divideGroups } from '#client/src/diagrams/stage/picture/group-layout.ts';

/** In em: a wall, a wall with a panel beside the picture, and a phone. */
const SIZES = [
  { width: 52.5, height: 25.3 },
  { width: 36, height: 25.3 },
  { width: 26, height: 32 },
];
/** Of a control on a ring of five or six. */
const CONTROL_DIAMETER = 1.66;
const pairsOf = <T>(items: readonly T[]) =>
  items.flatMap((one, i) => items.slice(i + 1).map((other) => [one, other] as const));

describe.each(SIZES)('on a stage of $width × $height', (size) => {
  const stage = { x: size.width / 2, y: size.height / 2, ...size };

  test.each([2, 3, 4, 5, 6, 9])('%i groups have a box each, and every link has a place', (groups) => {
    const { frames, cables, smallMap } = arrangeMap(groups, size, 'per-group');
    const boxes = [...frames, ...(smallMap === null ? [] : [smallMap])];
    expect(frames).toHaveLength(groups);
    expect(cables).toHaveLength(smallMap === null ? pairsOf(frames).length : 0);
    for (const box of boxes) expect(overlap(box, stage)).toBeCloseTo(box.width * box.height);
    for (const [one, other] of pairsOf(boxes)) expect(overlap(one, other)).toBeCloseTo(0);
  });

  test.each([2, 3, 4])('each cable of %i groups joins its two, and crosses none', (groups) => {
    const { frames, cables } = arrangeMap(groups, size, 'per-group');
    for (const { a, b, from, to } of cables) {
      expect([contains(grown(frames[a], 0.01), from), contains(grown(frames[b], 0.01), to)]).toEqual([
        true,
        true,
      ]);
      expect(frames.filter((frame) => meets(grown(frame, -0.1), [from, to]))).toEqual([]);
    }
    for (const [one, other] of pairsOf(cables)) expect(distance(one.mark, other.mark)).toBeGreaterThan(2.6);
  });
});

test.each([2, 3, 4, 5, 6])(
  'on a ring of %i, each mark lies on one cable only, and no cable crosses a disc',
  (groups) => {
    const { cables, discs, radius } = arrangeRing(groups);
    const isNear = (point, reach, { from, to }) =>
      meets({ ...point, width: reach, height: reach }, [from, to]);
    expect(cables).toHaveLength(pairsOf(discs).length);
    for (const cable of cables) {
      expect(cables.filter((other) => isNear(cable.mark, 1.4, other))).toEqual([cable]);
      expect(discs.filter((disc) => isNear(disc, 1.4 * radius, cable))).toEqual([]);
    }
    for (const [one, other] of pairsOf(cables))
      expect(distance(one.mark, other.mark)).toBeGreaterThan(CONTROL_DIAMETER);
  },
);

test.each([
  [3, 5, false],
  [6, 17, false],
  [4, 300, true],
])(
  'with %i groups of %i, every node stands in its own group, beside its picture',
  (groups, each, hasHubs) => {
    const { areas } = arrangeMap(groups, SIZES[0], 'per-group');
    const sections = areas.map((_, group) => ({
      group: 'ABCDEF'[group],
      title: '',
      nodes: Array.from({ length: each }, (__, i) => `n${group * each + i + 1}`),
    }));
    const { layout, nodes } = divideGroups(areas, null, 'both');
    const { tiles } = arrangeInGroups(
      sections,
      nodes,
      hasHubs ? sections.map((one) => one.nodes[0]) : null,
      true,
    );
    const boxOf = ({ left, top, width, height }) => ({
      x: left + width / 2,
      y: top + height / 2,
      width,
      height,
    });
    for (const [group, section] of sections.entries()) {
      const others = [layout.pictures[group], layout.totals[group]].map(boxOf);
      const misplaced = section.nodes.filter((node) => {
        const tile = boxOf(tiles.get(node));
        return !contains(areas[group], tile) || others.some((box) => overlap(box, tile) > 0.001);
      });
      expect(misplaced).toEqual([]);
    }
  },
);
