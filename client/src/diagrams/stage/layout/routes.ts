import { cutsOf, type Border } from './borders.ts';
import {
  between,
  cheapest,
  clamp,
  contains,
  crossing,
  distance,
  grown,
  heading,
  moved,
  reach,
  type Box,
  type Path,
  type Point,
  type Segment,
} from '../../base/geometry.ts';

const POINTS = 24;
/** Between an arrow and the box that it leaves or points at. */
const CLEARANCE = 0.2;
/** More than a route that is hidden all the way: an arrow through a partition would make the picture false. */
const CROSSING_COST = 100;
/** How far a route may bow out, as a share of its length. */
const BENDS = [0, 0.14, -0.14, 0.28, -0.28, 0.45, -0.45, 0.7, -0.7];

/**
 * The way from one box to another, around the obstacles. `lane`: 0 for the only route between the two, otherwise how
 * many steps it keeps to the right. `barriers`: partitions that it would rather pass under an obstacle than cross.
 */
export function routeBetween(
  from: Box,
  to: Box,
  lane: number,
  obstacles: readonly Box[],
  bounds: Box,
  barriers: readonly Segment[] = [],
): Path {
  const { right } = heading(from, to);
  const breadth = Math.min(reach(from, from, right), reach(to, to, right));
  const offset = Math.min(lane * clamp(breadth * 0.42, 0.15, 1.25), breadth * 0.85);
  const others = obstacles.filter((box) => box !== from && box !== to).map((box) => grown(box, 0.35));
  const pathFor = (bend: number, aside: number): Path => {
    const [start, end] = [moved(from, right, aside), moved(to, right, aside)];
    const control = moved(between(start, end, 0.5), right, bend * distance(start, end));
    const [first, last] = (
      [
        [from, start],
        [to, end],
      ] as const
    ).map(([box, point]) => {
      const { ahead } = heading(point, control);
      return moved(point, ahead, reach(box, point, ahead) + CLEARANCE);
    });
    if (first === undefined || last === undefined) return [];
    const middle = bend === 0 ? between(first, last, 0.5) : control;
    return Array.from({ length: POINTS + 1 }, (_, i) =>
      between(between(first, middle, i / POINTS), between(middle, last, i / POINTS), i / POINTS),
    );
  };
  const isBlocked = (point: Point): boolean =>
    !contains(bounds, point) || others.some((box) => contains(box, point));
  const hits = (bend: number): number =>
    [offset, -offset]
      .map((aside) => pathFor(bend, aside))
      .reduce(
        (sum, path) =>
          sum + path.filter(isBlocked).length + (crossing(path, barriers) === null ? 0 : CROSSING_COST),
        0,
      );
  if (hits(0) === 0) return pathFor(0, offset);
  // Both directions make the same choice, so that their arrows run side by side.
  const bends = BENDS.map((bend) => bend * Math.sign(to.x - from.x || to.y - from.y));
  return pathFor(
    cheapest(bends, (bend) => hits(bend) + 6 * Math.abs(bend)),
    offset,
  );
}

/** The share of a path at which a stopped message ends: on the latest of the sequence's partitions that it meets. */
export function stopOn(path: Path, bordersOverTime: readonly (readonly Border[])[]): number {
  const stops = bordersOverTime.map((borders) => crossing(path, cutsOf(borders)));
  return stops.findLast((stop) => stop !== null) ?? 0.5;
}
