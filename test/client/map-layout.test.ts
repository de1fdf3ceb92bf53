import { expect, test } from 'vitest';
import { distance } from '#client/src/diagrams/base/geometry.ts';
import { arrangeRing } from '#client/src/diagrams/map/ring.ts';
import { meets } from './meets.ts';

/** Of a control on a ring of five or six. */
const CONTROL_DIAMETER = 1.66;
const pairsOf = <T>(items: readonly T[]) =>
  items.flatMap((one, i) => items.slice(i + 1).map((other) => [one, other] as const));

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
