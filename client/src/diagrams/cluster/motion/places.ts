import type { NodeId, Operation } from '#shared/sim/operation.ts';
import { boxAt, type Box, type Point } from '../../base/geometry.ts';
import type { MapView } from '../../map/model.ts';
import type { ClusterLayout } from '../layout.ts';
import type { Seat } from '../seats.ts';

/* Where messages can start, pass and end. Lengths are in em. */

/** Where a group's copy shows a request, in shares of the copy's size. Null while the copy does not hold it. */
export type LandingFinder = (group: number, request: Operation) => Box | null;

export type Places = {
  readonly layout: ClusterLayout;
  readonly seats: ReadonlyMap<NodeId, Seat & { readonly group: number }>;
  /** In a cluster with hubs, a node talks to its hub directly. */
  readonly hasHubs: boolean;
  readonly findLanding: LandingFinder | undefined;
  readonly map: MapView;
};

/** What a token, its echo and its caption need beyond their route. */
const MARGIN = { x: 2.5, y: 2.2 };

/** The part of the picture in which anything can move: the nodes, their ports, and copies in which requests land. */
export function motionArea({ layout: { cards, size }, seats, findLanding }: Places): Box {
  const ports = cards.map(({ hall }) => hall.port);
  const copyCorners = findLanding === undefined ? [] : cards.flatMap(({ copy }) => oppositeCornersOf(copy));
  const points = [...seats.values(), ...ports, ...copyCorners];
  const across = extentOf(points, 'x', size.width);
  const down = extentOf(points, 'y', size.height);
  return boxAt(across.start, down.start, across.length, down.length);
}

function oppositeCornersOf({ x, y, width, height }: Box): Point[] {
  return [-0.5, 0.5].map((side) => ({ x: x + side * width, y: y + side * height }));
}

/** What the points and their margin cover along one axis, between 0 and `limit`. */
function extentOf(
  points: readonly Point[],
  axis: 'x' | 'y',
  limit: number,
): { start: number; length: number } {
  const values = points.map((point) => point[axis]);
  const start = Math.max(0, Math.min(limit, ...values) - MARGIN[axis]);
  const end = Math.min(limit, Math.max(start, ...values) + MARGIN[axis]);
  return { start, length: end - start };
}
