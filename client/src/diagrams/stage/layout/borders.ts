import type { SceneLink } from '#shared/scene/model.ts';
import type { Network } from '#shared/scene/message-sequence/model.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import {
  between,
  cheapest,
  crossing,
  distance,
  grown,
  heading,
  meets,
  moved,
  type Box,
  type Point,
  type Segment,
} from '../../base/geometry.ts';
import type { Positions } from './positions.ts';

const EPSILON = 0.01;
/** How far a partition's zigzag swings out, with its stroke. */
const ZIGZAG_REACH = 0.45;

/** Where a link between two sides is drawn: the line that every straight way from one to the other crosses. */
export type Border = {
  readonly link: SceneLink;
  /** The nodes of the link's two sides. */
  readonly sides: readonly [from: readonly NodeId[], to: readonly NodeId[]];
  readonly segments: readonly Segment[];
  /** For a single link, or sides that do not touch: a line between them, which the segment crosses. */
  readonly bridge: Segment | null;
};

/** A corner of a node's cell, with the node behind the edge that starts there; null at the edge of its region. */
type Corner = Point & { readonly neighbour: NodeId | null };

/** The borders of all links that have a label. They follow the edges between the nodes' Voronoi cells. */
export function bordersOf({ sides, links }: Network, positions: Positions): Border[] {
  const labelled = links.filter(({ label }) => label !== null);
  if (labelled.length === 0) return [];
  const sideOf = new Map(sides.flatMap((nodes, side) => nodes.map((node) => [node, side] as const)));
  const edges = new Map<string, Segment[]>();
  const add = (one: NodeId, other: NodeId, segment: Segment): void => {
    const key = `${sideOf.get(one)} ${sideOf.get(other)}`;
    if (distance(...segment) > EPSILON) edges.set(key, [...(edges.get(key) ?? []), segment]);
  };
  const rims: { node: NodeId; region: number; segment: Segment }[] = [];
  for (const [node, { region }] of positions.nodes) {
    const cell = cellOf(node, positions, (other) => sideOf.get(other) === sideOf.get(node));
    for (const [i, corner] of cell.entries()) {
      const segment: Segment = [corner, cell[(i + 1) % cell.length] ?? corner];
      if (corner.neighbour === null) rims.push({ node, region, segment });
      else add(node, corner.neighbour, segment);
    }
  }
  for (const one of rims)
    for (const other of rims) {
      const shared = one.region === other.region ? null : commonPart(one.segment, other.segment);
      if (shared !== null) add(one.node, other.node, shared);
    }
  const borders = labelled.map((link) => ({
    link,
    sides: [sides[link.from] ?? [], sides[link.to] ?? []] as const,
    segments:
      link.isSingle === true && positions.detail === 'card'
        ? []
        : joined(edges.get(`${link.from} ${link.to}`) ?? []),
    bridge: null,
  }));
  return borders.flatMap((border): Border[] => {
    if (border.segments.length > 0) return [border];
    const { link } = border;
    const [from = [], to = []] = [link.from, link.to].map((side) =>
      (sides[side] ?? []).flatMap((node) => positions.nodes.get(node) ?? []),
    );
    if (from.length === 0 || to.length === 0) return [];
    const bridge = cheapest(
      from.map((start): Segment => [start, cheapest(to, (end) => distance(start, end))]),
      (ends) => distance(...ends),
    );
    const alike = borders
      .filter((other) => other.link.label === link.label)
      .flatMap(({ segments }) => segments);
    if (crossing(bridge, alike) !== null) return [];
    const [middle, { right }] = [between(...bridge, 0.5), heading(...bridge)];
    return [{ ...border, segments: [[moved(middle, right, -1.2), moved(middle, right, 1.2)]], bridge }];
  });
}

/** The lines of the partitions among some borders. */
export function cutsOf(borders: readonly Border[]): Segment[] {
  return borders.filter(({ link }) => link.cut !== 'none').flatMap(({ segments }) => segments);
}

/** The partitions around the side that both of these nodes are on. A message between them must not cross one. */
export function cutsAround(ends: readonly NodeId[], borders: readonly Border[]): Segment[] {
  return cutsOf(borders.filter(({ sides }) => sides.some((side) => ends.every((end) => side.includes(end)))));
}

export function coversCut(box: Box, cuts: readonly Segment[]): boolean {
  return cuts.some((cut) => meets(grown(box, ZIGZAG_REACH), cut));
}

/** Neither a client's box nor its arrow to a node's card touches a partition. */
export function isOnSideOf(card: Box, client: Box, cuts: readonly Segment[]): boolean {
  return !coversCut(client, cuts) && crossing([card, client], cuts) === null;
}

/** The part of a node's region that is nearer to it than to any other node. */
function cellOf(node: NodeId, { nodes, tiles }: Positions, isSameSide: (other: NodeId) => boolean): Corner[] {
  const own = nodes.get(node);
  const tile = tiles[own?.region ?? -1];
  if (own === undefined || tile === undefined) return [];
  const others = [...nodes].filter(([, { region }]) => region === own.region);
  // In a region that is all on one side, one cell does for all nodes.
  if (others.every(([other]) => isSameSide(other))) return others[0]?.[0] === node ? cornersOf(tile) : [];
  return others.reduce(
    (cell, [other, point]) => (other === node ? cell : clipped(cell, own, point, other)),
    cornersOf(tile),
  );
}

function cornersOf({ x, y, width, height }: Box): Corner[] {
  return [-1, 1, 1, -1].map((across, i) => ({
    x: x + (across * width) / 2,
    y: y + ((i < 2 ? -1 : 1) * height) / 2,
    neighbour: null,
  }));
}

function clipped(cell: readonly Corner[], own: Point, other: Point, neighbour: NodeId): Corner[] {
  const beyond = (point: Point): number => distance(point, own) ** 2 - distance(point, other) ** 2;
  return cell.flatMap((corner, i): Corner[] => {
    const next = cell[(i + 1) % cell.length] ?? corner;
    const [here, there] = [beyond(corner), beyond(next)];
    if (here <= 0 === there <= 0) return here <= 0 ? [corner] : [];
    const cut = between(corner, next, here / (here - there));
    return here <= 0 ? [corner, { ...cut, neighbour }] : [{ ...cut, neighbour: corner.neighbour }];
  });
}

/** For two horizontal or two vertical segments. */
function commonPart(one: Segment, other: Segment): Segment | null {
  for (const [fixed, free] of [
    ['x', 'y'],
    ['y', 'x'],
  ] as const) {
    if (![...one, ...other].every((point) => Math.abs(point[fixed] - one[0][fixed]) < EPSILON)) continue;
    const ends = (pick: (...values: number[]) => number): number[] =>
      [one, other].map(([a, b]) => pick(a[free], b[free]));
    const [from, to] = [Math.max(...ends(Math.min)), Math.min(...ends(Math.max))];
    const at = (value: number): Point => ({ x: one[0].x, y: one[0].y, [free]: value });
    if (to > from) return [at(from), at(to)];
  }
  return null;
}

/** Merges segments that continue each other in a straight line. */
function joined(segments: readonly Segment[]): Segment[] {
  const isForward = ([a, b]: Segment): boolean => a.x + a.y * 1.01 < b.x + b.y * 1.01;
  const sorted = segments
    .map((segment): Segment => (isForward(segment) ? segment : [segment[1], segment[0]]))
    .sort(([a], [b]) => (isForward([a, b]) ? -1 : 1));
  const lines: Segment[] = [];
  for (const [from, to] of sorted) {
    const i = lines.findIndex(
      ([start, end]) =>
        distance(end, from) < EPSILON &&
        distance(start, end) + distance(from, to) - distance(start, to) < EPSILON,
    );
    if (i < 0) lines.push([from, to]);
    else lines[i] = [lines[i]?.[0] ?? from, to];
  }
  return lines;
}
