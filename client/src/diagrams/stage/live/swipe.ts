import type { NodeId } from '#shared/sim/operation.ts';
import { crossing, distance, heading, moved, type Point, type Segment } from '../../base/geometry.ts';

/** A shorter stroke is a slip, or a tap. */
const LENGTH_MIN = 2.5;
/** Further than any stage is wide. */
const FAR = 1000;
/** A stroke whose ends are nearer than this share of its length is a loop. */
const LOOP_GAP = 0.25;

/**
 * The whole line that a stroke stands for: a loop is closed, and any other stroke continues to the edges of the stage.
 * Empty while the stroke is too short.
 */
export function lineOf(stroke: readonly Point[]): Point[] {
  const [first, last] = [stroke[0], stroke.at(-1)];
  const length = segmentsOf(stroke).reduce((sum, segment) => sum + distance(...segment), 0);
  if (first === undefined || last === undefined || length < LENGTH_MIN) return [];
  if (distance(first, last) < LOOP_GAP * length) return [...stroke, first];
  // The overall direction: a finger's last few millimetres point anywhere.
  const { ahead } = heading(first, last);
  return [moved(first, ahead, -FAR), ...stroke, moved(last, ahead, FAR)];
}

/** The nodes on the smaller side of a line; none if all nodes are on one side. */
export function nodesCutOff(line: readonly Point[], nodes: ReadonlyMap<NodeId, Point>): NodeId[] {
  const segments = segmentsOf(line);
  // Any point will do, as long as the way to it misses the corners of the line.
  const origin = { x: -0.137, y: -0.291 };
  const isAcross = (point: Point): boolean =>
    segments.filter((segment) => crossing([origin, point], [segment]) !== null).length % 2 === 1;
  const [near, far]: [NodeId[], NodeId[]] = [[], []];
  for (const [node, point] of nodes) (isAcross(point) ? far : near).push(node);
  return near.length <= far.length ? near : far;
}

function segmentsOf(points: readonly Point[]): Segment[] {
  return points.slice(1).map((to, i) => [points[i] ?? to, to]);
}
