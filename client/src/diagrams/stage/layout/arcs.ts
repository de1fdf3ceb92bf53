import type { NodeId } from '#shared/sim/operation.ts';
import { between, clamp, distance, type Box, type Path, type Point } from '../../base/geometry.ts';

/* Arcs run in the message lane at a few levels. Those of one broadcast share a level, so they branch and never cross. */

type Ends = { readonly from: NodeId; readonly to: NodeId };

export type Arc = Ends & {
  readonly key: string;
  /** Arcs of one bundle that go the same way share a level. */
  readonly bundle: string;
  /** The place along the row at which it ends. */
  readonly reach: number;
  /** It is not in the last frame, so it takes whichever level is left. */
  readonly isPassing: boolean;
};

export type Lane = {
  readonly box: Box;
  readonly isUpright: boolean;
  /** For each node: its place along the row, and how far into the lane its arcs end, as above a crown. */
  readonly ports: ReadonlyMap<NodeId, { readonly along: number; readonly lift: number }>;
};

const POINTS = 64;
const CURVE_POINTS = 12;
/** `pitch` keeps the labels of two levels apart, and `headroom` those of the highest inside the lane. */
const LEVEL = { pitch: 1.75, lowest: 1.5, single: 3.2, headroom: 0.85 };
const CORNER = 4.2;
/** How far from a node's middle its arcs begin. Lower arcs begin further out. */
const PORT = { low: 0.85, high: 0.3 };

export function arcsOf(wanted: readonly Arc[], lane: Lane): Map<string, Path> {
  const alongOf = (node: NodeId): number => lane.ports.get(node)?.along ?? 0;
  const bundleOf = ({ bundle, from, to, isPassing }: Arc): string =>
    `${bundle} ${alongOf(from) < alongOf(to)} ${isPassing}`;
  const bundles = [...new Set(wanted.map(bundleOf))]
    .map((key) => {
      const arcs = wanted.filter((arc) => bundleOf(arc) === key);
      const ends = arcs.flatMap(({ from, reach }) => [alongOf(from), reach]);
      const isPassing = arcs.some((arc) => arc.isPassing);
      return { arcs, isPassing, low: Math.min(...ends), high: Math.max(...ends), level: -1 };
    })
    .sort((a, b) => Number(a.isPassing) - Number(b.isPassing) || a.high - a.low - (b.high - b.low));
  for (const bundle of bundles) {
    const crossed = bundles.filter(
      ({ low, high, level }) => level >= 0 && low < bundle.high && bundle.low < high,
    );
    do bundle.level++;
    while (crossed.some(({ level }) => level === bundle.level));
  }
  const count = Math.max(
    1,
    ...bundles.map(({ level, isPassing }) => (isPassing ? Math.min(1, level) : level) + 1),
  );
  return new Map(
    bundles.flatMap(({ arcs, level }) =>
      arcs.map((arc) => [arc.key, arcPath(arc, Math.min(level, count - 1), count, lane)] as const),
    ),
  );
}

/** `level` counts from 0, the nearest of `count` to the nodes. */
export function arcPath(
  { from, to }: Ends,
  level: number,
  count: number,
  { box, isUpright, ports }: Lane,
): Path {
  const depth = isUpright ? box.width : box.height;
  const highest = Math.min(depth - LEVEL.headroom, LEVEL.single + LEVEL.pitch * 0.7 * (count - 1));
  const lowest = clamp(highest - LEVEL.pitch * (count - 1), Math.min(LEVEL.lowest, highest / 2), highest);
  const share = count === 1 ? 0.5 : level / (count - 1);
  const height = lowest + (highest - lowest) * share;
  const [start = { along: 0, lift: 0 }, end = start] = [ports.get(from), ports.get(to)];
  const direction = Math.sign(end.along - start.along);
  const port = direction * (PORT.low + (PORT.high - PORT.low) * share) * (isUpright ? 0.6 : 1);
  const [first, last] = [start.along + port, end.along - port];
  const corner = direction * Math.min(isUpright ? CORNER / 2 : CORNER, Math.abs(last - first) / 2);
  const pointAt = (along: number, rise: number): Point =>
    isUpright
      ? { x: box.x + box.width / 2 - rise, y: along }
      : { x: along, y: box.y + box.height / 2 - rise };
  const rising = (foot: number, lift: number, width: number): Point[] =>
    Array.from({ length: CURVE_POINTS + 1 }, (_, i) => {
      const t = i / CURVE_POINTS;
      return pointAt(foot + width * (0.3 * t + 0.7 * t * t), lift + (height - lift) * t * (2 - t));
    });
  return evenly([...rising(first, start.lift, corner), ...rising(last, end.lift, -corner).reverse()]);
}

/** A slight curve between two nodes of a crowd. Its way back bends to the other side. */
export function curveBetween(from: Point, to: Point, radius: number): Path {
  const length = distance(from, to) || 1;
  const bend = Math.min(4, length / 2.5) / length;
  const middle = between(from, to, 0.5);
  const control = { x: middle.x + (to.y - from.y) * bend, y: middle.y - (to.x - from.x) * bend };
  const trim = Math.min(0.35, radius / length);
  return Array.from({ length: CURVE_POINTS + 1 }, (_, i) => {
    const t = trim + ((1 - 2 * trim) * i) / CURVE_POINTS;
    return between(between(from, control, t), between(control, to, t), t);
  });
}

function evenly(corners: readonly Point[]): Path {
  let length = 0;
  const marks = corners.map((point, i) => ({
    point,
    at: (length += distance(corners[i - 1] ?? point, point)),
  }));
  return Array.from({ length: POINTS + 1 }, (_, i) => {
    const at = (length * i) / POINTS;
    const index = marks.findLastIndex((mark) => mark.at <= at);
    const [from = { point: { x: 0, y: 0 }, at }, to = from] = marks.slice(index);
    return between(from.point, to.point, to.at === from.at ? 0 : (at - from.at) / (to.at - from.at));
  });
}
