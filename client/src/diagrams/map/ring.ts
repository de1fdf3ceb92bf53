import { between, cheapest, distance, heading, moved, type Point, type Size } from '../base/geometry.ts';
import type { Cable } from './cable.ts';

/** The small map: a disc for each group. All lengths are in em. */
export type Ring = Size & {
  /** `outward` points away from all cables. */
  readonly discs: readonly (Point & { readonly outward: Point })[];
  readonly radius: number;
  readonly cables: readonly Cable[];
};

/** More groups than this get a grid of pairs. */
export const RING_MAX = 6;
export const RING_WIDTH = 17;
/** For a crown above a disc, and a badge beside it. */
const MARGIN = { top: 1.3, side: 0.5 };
const MARK_SHARES = [0.5, 0.38, 0.62, 0.3, 0.7, 0.23, 0.77];

/** Clockwise from the top left. */
export function arrangeRing(groups: number): Ring {
  const radius = groups > 4 ? 1.2 : 1.5;
  const directions = Array.from({ length: groups }, (_, i) => {
    const angle = ((2 * i - 1) * Math.PI) / groups;
    return { x: Math.sin(angle), y: -Math.cos(angle) };
  });
  const [xs, ys] = [directions.map(({ x }) => x), directions.map(({ y }) => y)];
  const spanOf = (values: readonly number[]): number => Math.max(...values) - Math.min(...values);
  const across = (RING_WIDTH - 2 * (radius + MARGIN.side + (groups > 4 ? 0 : 1))) / spanOf(xs);
  // Few groups need less height than a regular polygon has.
  const down = groups > 4 ? across : 0.7 * across;
  const discs = directions.map((outward) => ({
    x: RING_WIDTH / 2 + across * outward.x,
    y: MARGIN.top + radius + down * (outward.y - Math.min(...ys)),
    outward,
  }));
  return {
    width: RING_WIDTH,
    height: MARGIN.top + 2 * radius + down * spanOf(ys) + MARGIN.side,
    discs,
    radius,
    cables: cablesBetween(discs, radius),
  };
}

/** Each mark goes where it is furthest from other cables and marks, so that it is clear whose it is. */
function cablesBetween(discs: readonly Point[], radius: number): Cable[] {
  const lines = discs.flatMap((start, a) =>
    discs.slice(a + 1).map((end, i) => ({ a, b: a + 1 + i, start, end })),
  );
  const marks: Point[] = [];
  return lines.map((line) => {
    const { a, b, start, end } = line;
    const clearanceAt = (point: Point): number =>
      Math.min(
        ...lines
          .filter((other) => other !== line)
          .map((other) => distanceToLine(point, other.start, other.end)),
        ...marks.map((other) => distance(point, other) / 2),
        ...discs.map((disc) => distance(point, disc) - radius),
      );
    const options = MARK_SHARES.map((share) => between(start, end, share));
    // Among equals, the place nearest to the middle wins.
    const mark = cheapest(options, (point, i) => 0.01 * i - Math.min(1.4, clearanceAt(point)));
    marks.push(mark);
    const { ahead } = heading(start, end);
    const [from, to] = [moved(start, ahead, radius), moved(end, ahead, -radius)];
    return { a, b, from, to, mark, labelSide: { x: 0, y: 1 } };
  });
}

function distanceToLine(point: Point, start: Point, end: Point): number {
  const { right } = heading(start, end);
  return Math.abs((point.x - start.x) * right.x + (point.y - start.y) * right.y);
}
