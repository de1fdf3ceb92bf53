import type { NodeId } from '#shared/sim/operation.ts';
import { clamp, pointAt, type Box, type Path, type Size } from '../../base/geometry.ts';
import { fanKeyOf, mainMessageOf, type Trail } from '../elements.ts';
import { lengthOf } from '../motion/frame.ts';
import { arcPath, arcsOf, curveBetween, type Lane } from './arcs.ts';
import type { Label } from './labels.ts';
import type { Cable } from './panels.ts';

/** `stop`: the share of the path at which a partition holds a message up. */
export type Route = { readonly path: Path; readonly stop: number };

/** What the route of any message depends on. */
export type Terrain = {
  readonly lane: Lane;
  /** The places along the row of the partitions that stop messages. */
  readonly cuts: readonly number[];
  /** In a crowd, messages go straight from seat to seat. */
  readonly seats: ReadonlyMap<NodeId, Box> | null;
};

export const STOP_SIGN = 1.35;
/** From a partition to the middle of a sign, so that the signs on its two sides do not touch. */
const STOP_DISTANCE = 1.05;
/** How far a message gets that is stopped where no partition is drawn. */
const LOST_AT = 0.62;
const STUB = 2;
const LABEL_POINTS = 40;

/** The routes of trails and cables, by key. */
export function routesOf(
  trails: readonly Trail[],
  cables: readonly Cable[],
  terrain: Terrain,
): Map<string, Route> {
  const { lane, seats } = terrain;
  const alongOf = (node: NodeId): number => lane.ports.get(node)?.along ?? 0;
  const known = trails.filter(({ from, to }) => lane.ports.has(from) && lane.ports.has(to));
  const stopOf = ({ from, to }: Trail): number => stopBetween(alongOf(from), alongOf(to), terrain.cuts);
  const arcs = arcsOf(
    [
      ...cables.map(({ key, from, to }) => ({
        key,
        from,
        to,
        bundle: key,
        reach: alongOf(to),
        isPassing: false,
      })),
      ...(seats === null ? known : []).map((trail) => ({
        ...trail,
        bundle: fanKeyOf(mainMessageOf(trail)),
        reach: trail.isStopped ? stopOf(trail) : alongOf(trail.to),
        isPassing: trail.isFaded,
      })),
    ],
    lane,
  );
  const routes = new Map([...arcs].map(([key, path]) => [key, { path, stop: LOST_AT }]));
  for (const trail of known) {
    const path = arcs.get(trail.key);
    const route = path
      ? { path, stop: shareAt(path, stopOf(trail), lane) }
      : directRoute(trail.from, trail.to, terrain);
    if (route !== null) routes.set(trail.key, route);
  }
  return routes;
}

/** A route that needs no level of its own: in a crowd, or for background traffic. Null if one of its ends is not drawn. */
export function directRoute(from: NodeId, to: NodeId, { lane, cuts, seats }: Terrain): Route | null {
  const [start, end] = [lane.ports.get(from), lane.ports.get(to)];
  if (start === undefined || end === undefined) return null;
  const [sender, receiver] = [seats?.get(from), seats?.get(to)];
  const path =
    sender && receiver
      ? curveBetween(sender, receiver, receiver.width / 2)
      : arcPath({ from, to }, 0, 1, lane);
  return { path, stop: shareAt(path, stopBetween(start.along, end.along, cuts), lane) };
}

/** One label for each cable, and for each fan in each direction, on its longest arc. */
export function labelsOf(
  trails: readonly Trail[],
  cables: readonly Cable[],
  routes: ReadonlyMap<string, Route>,
  sizeOf: (key: string) => Size,
): Label[] {
  const arcs = trails
    .filter(({ labels }) => labels.length > 0)
    .flatMap((trail) => {
      const route = routes.get(trail.key);
      if (route === undefined) return [];
      const length = lengthOf(trail, route.stop);
      const path = Array.from({ length: LABEL_POINTS + 1 }, (_, i) =>
        pointAt(route.path, (length * i) / LABEL_POINTS),
      );
      const [start, end] = [pointAt(route.path, 0), pointAt(route.path, 1)];
      const [x, y] = [end.x - start.x, end.y - start.y];
      return { trail, path, span: length * (Math.abs(x) > Math.abs(y) ? x : y) };
    })
    .sort((a, b) => Math.abs(b.span) - Math.abs(a.span));
  const wires = cables.map(({ key, label }) => ({ key, label, path: routes.get(key)?.path ?? [] }));
  const labels = new Map<string, Label>();
  for (const { trail, path, span } of arcs)
    for (const [i, { key, message }] of trail.labels.entries()) {
      const fan = fanKeyOf(message);
      const strangers = arcs.filter((other) =>
        other.trail.labels.every((label) => fanKeyOf(label.message) !== fan),
      );
      const others = [...strangers, ...wires].map((other) => other.path);
      const branch = `${fan} ${span > 0}`;
      const size = sizeOf(key);
      // A short stub needs no label if the fan's other branch has one.
      const isStub = labels.has(`${fan} ${span <= 0}`) && Math.abs(span) < size.width + STUB;
      const share = (i + 1) / (trail.labels.length + 1);
      if (!labels.has(branch) && !isStub) labels.set(branch, { key, size, share, path, others });
    }
  const onWires = wires.flatMap(({ key, label, path }) => {
    const others = [...arcs, ...wires].map((other) => other.path).filter((other) => other !== path);
    return label === null ? [] : { key, size: sizeOf(key), share: 0.5, path, others };
  });
  return [...onWires, ...labels.values()];
}

/** Where the last frame has a sign for a message that did not arrive. */
export function stopSignsOf(trails: readonly Trail[], routes: ReadonlyMap<string, Route>): Box[] {
  return trails.flatMap((trail) => {
    const route = routes.get(trail.key);
    if (route === undefined || trail.isFaded) return [];
    const length = lengthOf(trail, route.stop);
    return length < 1 ? { ...pointAt(route.path, length), width: STOP_SIGN, height: STOP_SIGN } : [];
  });
}

/** Just before the first partition on the way. */
function stopBetween(from: number, to: number, cuts: readonly number[]): number {
  const direction = Math.sign(to - from);
  const ahead = cuts
    .map((cut) => (cut - from) * direction)
    .filter((way) => way > 0 && way < Math.abs(to - from));
  return ahead.length === 0
    ? from + (to - from) * LOST_AT
    : from + direction * (Math.min(...ahead) - STOP_DISTANCE);
}

/** The share of a path at which it passes a place along the row. */
function shareAt(path: Path, along: number, { isUpright }: Lane): number {
  const offsets = path.map(({ x, y }) => (isUpright ? y : x) - along);
  const [first = 0] = offsets;
  const after = offsets.findIndex((offset) => offset * first <= 0);
  const [before, past] = [offsets[after - 1], offsets[after]];
  if (before === undefined || past === undefined) return 0.2;
  return clamp((after - 1 + before / (before - past)) / (path.length - 1), 0.05, 0.9);
}
