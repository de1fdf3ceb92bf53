import type { SceneRegion } from '#shared/scene/model.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import {
  cheapest,
  clamp,
  distance,
  scaledBox,
  type Box,
  type Point,
  type Size,
} from '../../base/geometry.ts';

const CARDS_MAX = 7;
const DISCS_MAX = 40;
/** The room between two regions, where a partition is drawn. */
export const REGION_GAP = 1.8;
const DISC = 2.3;

export type Detail = 'card' | 'disc' | 'dot';

export type Positions = {
  readonly detail: Detail;
  /** The whole stage. */
  readonly bounds: Box;
  /** One for each region. Together they cover the stage. */
  readonly tiles: readonly Box[];
  readonly nodes: ReadonlyMap<NodeId, Point & { readonly region: number }>;
  /** Of a disc or dot. */
  readonly diameter: number;
  /** The least distance between two neighbouring discs or dots. */
  readonly spacing: number;
};

export function detailOf(nodes: number): Detail {
  return nodes <= CARDS_MAX ? 'card' : nodes <= DISCS_MAX ? 'disc' : 'dot';
}

function isPortrait({ width, height }: Size): boolean {
  return height > width * 0.9;
}

/** Where everything stands. It depends on the regions and the size alone, so nothing else can move a node. */
export function positionsOf(regions: readonly SceneRegion[], size: Size, allowsCards = true): Positions {
  const count = regions.reduce((sum, { nodes }) => sum + nodes.length, 0);
  const detail = detailOf(allowsCards ? count : Math.max(count, CARDS_MAX + 1));
  const bounds = { x: size.width / 2, y: size.height / 2, ...size };
  const isUpright = isPortrait(size);
  const tiles = isUpright ? tilesOf(regions, transposed(bounds)).map(transposed) : tilesOf(regions, bounds);
  const nodes = new Map<NodeId, Point & { region: number }>();
  let spacing = Infinity;
  for (const [region, tile] of tiles.entries()) {
    const members = regions[region]?.nodes ?? [];
    const points =
      detail === 'card'
        ? cardPoints(members.length, tile, bounds)
        : crowdPoints(members.length, roomIn(tile, bounds), detail);
    const [first, second] = points;
    if (first !== undefined && second !== undefined) spacing = Math.min(spacing, distance(first, second));
    for (const [i, { id, place }] of members.entries()) {
      const point =
        place === undefined || isUpright ? points[i] : inBox(tile, place[0] / 100, place[1] / 100);
      nodes.set(id, { ...(point ?? tile), region });
    }
  }
  // Where there is room for it, a disc leaves a line for its name.
  const disc = Math.min(DISC, spacing * 0.85, Math.max(1.7, spacing - 1.4));
  const diameter = detail === 'dot' ? Math.min(1.2, spacing * 0.68) : disc;
  return { detail, bounds, tiles, nodes, diameter, spacing };
}

/** The same places for cards, in other units. */
export function scaledPositions(positions: Positions, factor: number): Positions {
  const point = <T extends Point>(one: T): T => ({ ...one, x: one.x * factor, y: one.y * factor });
  return {
    ...positions,
    bounds: scaledBox(positions.bounds, factor),
    tiles: positions.tiles.map((tile) => scaledBox(tile, factor)),
    nodes: new Map([...positions.nodes].map(([node, place]) => [node, point(place)])),
  };
}

function transposed({ x, y, width, height }: Box): Box {
  return { x: y, y: x, width: height, height: width };
}

function inBox({ x, y, width, height }: Box, across: number, down: number): Point {
  return { x: x + (across - 0.5) * width, y: y + (down - 0.5) * height };
}

export function split(box: Box, weights: readonly number[]): Box[] {
  const total = weights.reduce((sum, weight) => sum + weight, 0);
  let left = box.x - box.width / 2;
  return weights.map((weight) => {
    const width = (box.width * weight) / total;
    left += width;
    return { ...box, x: left - width / 2, width };
  });
}

/** For a landscape box. Three groups each border on both others, so that any partition between them can be drawn. */
function tilesOf(regions: readonly SceneRegion[], box: Box): Box[] {
  const sizes = regions.map(({ nodes }) => nodes.length);
  const rows = (of: Box, count: number): Box[] =>
    split(transposed(of), Array<number>(count).fill(1)).map(transposed);
  if (regions.length <= 2 || regions.every(({ name }) => name === null)) {
    const total = sizes.reduce((sum, size) => sum + size, 0);
    return split(
      box,
      sizes.map((size) => 1 + (total > CARDS_MAX ? 2 : 0.5) * (size / total)),
    );
  }
  if (regions.length === 3 && sizes.every((size) => size === 1)) {
    const [top = box, bottom = box] = rows(box, 2);
    const [left = box, right = box] = split(bottom, [1, 1]);
    return [left, top, right];
  }
  if (regions.length === 3) {
    const [left = box, right = box] = split(box, [2, 3]);
    return [left, ...rows(right, 2)];
  }
  const lines = rows(box, regions.length > 8 ? 3 : 2);
  const perLine = Math.ceil(regions.length / lines.length);
  return lines.flatMap((line, i) =>
    split(
      line,
      sizes.slice(i * perLine, (i + 1) * perLine).map(() => 1),
    ),
  );
}

/** Cards stand on a ring, which leaves the middle to messages and the outside to clients. */
function cardPoints(count: number, tile: Box, bounds: Box): Point[] {
  const isUpright = isPortrait(bounds);
  // By the tiling and not by the proportions, so that a slide with less height keeps the figure.
  const isWide = !isUpright && (tile.width > 0.9 * bounds.width || tile.height < 0.6 * bounds.height);
  const outward = {
    x: Math.sign(Math.round(tile.x - bounds.x)),
    y: Math.sign(Math.round(tile.y - bounds.y)),
  };
  if (count === 1) return [inBox(tile, 0.5 - 0.07 * outward.x, 0.5)];
  if (count === 2) {
    const isRow = isWide || (isUpright && outward.y !== 0);
    const [across, down] = [0.5 - 0.13 * outward.x, 0.5 - (isUpright ? 0.14 * outward.y : 0)];
    const margin = isUpright || outward.x !== 0 ? 0.22 : 0.31;
    return isRow
      ? [inBox(tile, margin, down), inBox(tile, 1 - margin, down)]
      : [inBox(tile, across, 0.17), inBox(tile, across, 0.76)];
  }
  // Beside another region, the odd node stands at the far end, so that messages to it pass between the others.
  const pointsOutward = count % 2 === 1 && outward.x !== 0 && !isWide;
  const first = pointsOutward
    ? 90 - (360 / count) * Math.floor(count / 2)
    : count % 2 === 0
      ? -180 / count
      : 0;
  const mirror = pointsOutward ? outward.x : 1;
  const flip = count % 2 === 1 && isUpright && outward.y > 0 ? -1 : 1;
  const ring = Array.from({ length: count }, (_, i) => {
    const angle = ((first + (360 * i) / count) * Math.PI) / 180;
    return { x: mirror * Math.sin(angle), y: -flip * Math.cos(angle) };
  });
  const stretch = (axis: 'x' | 'y', value: number): number => {
    const all = ring.map((point) => point[axis]);
    return (value - Math.min(...all)) / (Math.max(...all) - Math.min(...all));
  };
  const margin = isWide ? (count < 5 ? 0.29 : 0.21) : clamp(5.6 / tile.width, 0.18, 0.3);
  const bottom = isWide || isUpright ? 0.78 : 0.76;
  return ring.map(({ x, y }) =>
    inBox(tile, margin + (1 - 2 * margin) * stretch('x', x), 0.17 + (bottom - 0.17) * stretch('y', y)),
  );
}

/** The heights of the strips above and below a crowd: for its title and values, and for its clients. */
export function marginsOf({ width, height }: Size): { top: number; bottom: number; isTitleAbove: boolean } {
  const isTitleAbove = width < 20 && height > 13;
  return {
    top: clamp(height * 0.18, 2, 3.6) + (isTitleAbove ? 1.2 : 0),
    bottom: height > 13 ? 2.8 : 1.5,
    isTitleAbove,
  };
}

/** What a tile's strips and the gaps to its neighbours leave to a crowd. */
function roomIn(tile: Box, bounds: Box): Box {
  const { top, bottom } = marginsOf(tile);
  const [above = 0, below = 0] = [-1, 1].map((side) =>
    side * (tile.y - bounds.y) + tile.height / 2 < bounds.height / 2 - 0.1 ? REGION_GAP / 2 : 0,
  );
  return {
    x: tile.x,
    y: tile.y + (top + above - bottom - below) / 2,
    width: Math.max(1, tile.width - REGION_GAP - 1.4),
    height: Math.max(1, tile.height - top - above - bottom - below - 0.9),
  };
}

/** Discs stand on a ring while it has room for them; otherwise they fill a block, as dots do. */
function crowdPoints(count: number, area: Box, detail: Detail): Point[] {
  if (count === 1) return [area];
  // A crown stands above a disc, and a name below it.
  const height = area.height - DISC - 1;
  const width = Math.min(area.width - DISC - 0.6, Math.max(height, count * 2.4));
  const rim = Array.from({ length: 481 }, (_, i) => {
    const angle = (i * Math.PI) / 240;
    return { x: area.x + (width / 2) * Math.sin(angle), y: area.y - (height / 2) * Math.cos(angle) };
  });
  let length = 0;
  const lengths = rim.map((point, i) => (length += distance(point, rim[i - 1] ?? point)));
  if (detail === 'disc' && length / count > DISC * 1.05 && Math.min(width, height) > 2 * DISC)
    return Array.from(
      { length: count },
      (_, i) => rim[lengths.findIndex((at) => at >= (length * i) / count)] ?? area,
    );
  const stepFor = (columns: number): number =>
    Math.min(2 * DISC, area.width / columns, area.height / Math.ceil(count / columns));
  const columns = cheapest(
    Array.from({ length: count }, (_, i) => count - i),
    (option) => -stepFor(option),
  );
  const [lines, step] = [Math.ceil(count / columns), stepFor(columns)];
  const perLine = Math.ceil(count / lines);
  return Array.from({ length: count }, (_, i) => ({
    x: area.x + ((i % perLine) - (perLine - 1) / 2) * step,
    y: area.y + (Math.floor(i / perLine) - (lines - 1) / 2) * step,
  }));
}
