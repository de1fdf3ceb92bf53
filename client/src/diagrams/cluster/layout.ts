import { between, boxAt, clamp, type Box, type Point, type Size } from '../base/geometry.ts';
import type { Cable } from '../map/cable.ts';
import { RING_MAX } from '../map/ring.ts';
import { arrangeCard, type CardLayout, type CopyShape, type Facing } from './card-layout.ts';

/* Where the groups' cards and the cables between them are. All lengths are in em. */

export type ClusterLayout = {
  readonly size: Size;
  readonly cards: readonly CardLayout[];
  readonly cables: readonly Cable[];
  /** The room for the small map, where the cables cannot run between the cards. */
  readonly smallMap: Box | null;
};

type Place = { readonly frame: Box; readonly facing: Facing };

const GAP = 0.4;
const SINGLE_WIDTH_MAX = 32;
const SMALL_MAP = { width: 13, share: 0.28, shareAbove: 0.34 };
const UP = { x: 0, y: -1 };
const DOWN = { x: 0, y: 1 };
const LEFT = { x: -1, y: 0 };
const RIGHT = { x: 1, y: 0 };

/** It depends on no fault, so nothing moves when a cut comes. */
export function arrangeCluster(groups: number, size: Size, shape: CopyShape, hasLog = false): ClusterLayout {
  const hasCables = groups <= 2 || (groups <= 4 && (shape === 'none' || size.width > 1.3 * size.height));
  const { places, smallMap } = hasCables
    ? { places: cabledPlaces(groups, size), smallMap: null }
    : placesAroundSmallMap(groups, size);
  const cards = places.map(({ frame, facing }) => arrangeCard(frame, facing, shape, hasLog));
  const ports = cards.map(({ hall }) => hall.port);
  return { size, cards, cables: hasCables ? cablesBetween(ports, places) : [], smallMap };
}

/** Clockwise from the top left, as on the small map. */
function cabledPlaces(groups: number, { width, height }: Size): Place[] {
  if (groups < 2) {
    const single = Math.min(width - 1, SINGLE_WIDTH_MAX);
    return [{ frame: boxAt((width - single) / 2, 0, single, height), facing: 'right' }];
  }
  const middle =
    groups === 2 ? clamp(0.07 * width, 2.6, 3.6) : clamp((groups === 3 ? 0.125 : 0.18) * width, 5.5, 10);
  const across = (width - middle) / 2;
  const down = groups === 2 ? height : (height - (groups === 3 ? GAP : 1.9)) / 2;
  const left = (top: number): Place => ({ frame: boxAt(0, top, across, down), facing: 'right' });
  const right = (top: number): Place => ({ frame: boxAt(width - across, top, across, down), facing: 'left' });
  if (groups === 2) return [left(0), right(0)];
  if (groups === 4) return [left(0), right(0), right(height - down), left(height - down)];
  // Wide enough for a square copy of the card's height beside the nodes.
  const below = Math.min(width, Math.max(34, 3.1 * down));
  return [left(0), right(0), { frame: boxAt((width - below) / 2, height - down, below, down), facing: 'up' }];
}

function cablesBetween(ports: readonly Point[], places: readonly Place[]): Cable[] {
  const centre = between(ports[0] ?? UP, ports[1] ?? UP, 0.5).x;
  return ports.flatMap((from, a) =>
    ports.slice(a + 1).map((to, i): Cable => {
      const b = a + 1 + i;
      const [isLevel, isVertical] = [from.y === to.y, from.x === to.x];
      // The diagonals of four groups break on either side of their crossing.
      const isDiagonal = ports.length === 4 && !isLevel && !isVertical;
      const mark = between(from, to, isDiagonal ? 0.3 : ports.length === 3 && !isLevel ? 0.55 : 0.5);
      const { y = 0, height = 0 } = places[a]?.frame ?? {};
      const outward = mark.x < centre ? LEFT : RIGHT;
      return {
        a,
        b,
        from,
        to,
        // Between the cards, where it covers no node.
        mark: isVertical ? { ...mark, y: y + height / 2 + 0.95 } : mark,
        labelSide: isLevel ? (a === 0 ? UP : DOWN) : isDiagonal ? UP : outward,
      };
    }),
  );
}

function placesAroundSmallMap(groups: number, size: Size): { places: Place[]; smallMap: Box } {
  const { width, height } = size;
  if (width <= 1.3 * height) {
    const above = SMALL_MAP.shareAbove * height;
    const below = boxAt(0, above + GAP, width, height - above - GAP);
    return { places: grid(groups, below), smallMap: boxAt(0, 0, width, above) };
  }
  const mapWidth = Math.min(SMALL_MAP.width, SMALL_MAP.share * width);
  if (groups > RING_MAX) {
    const beside = boxAt(0, 0, width - mapWidth - GAP, height);
    return { places: grid(groups, beside), smallMap: boxAt(width - mapWidth, 0, mapWidth, height) };
  }
  return {
    places: columns(groups, size, mapWidth),
    smallMap: boxAt((width - mapWidth) / 2, 0, mapWidth, height),
  };
}

/** A column on each side of the middle, clockwise from the top left. */
function columns(groups: number, size: Size, middleWidth: number): Place[] {
  const rows = Math.ceil(groups / 2);
  const width = (size.width - middleWidth) / 2 - GAP;
  const height = (size.height - (rows - 1) * GAP) / rows;
  return Array.from({ length: groups }, (_, i) => {
    const isRight = i >= 1 && i <= rows;
    const row = isRight ? i - 1 : (groups - i) % groups;
    // Of an odd number, the left column has one card fewer, and is centred.
    const offset = isRight ? 0 : (groups % 2) / 2;
    const frame = boxAt(isRight ? size.width - width : 0, (row + offset) * (height + GAP), width, height);
    return { frame, facing: isRight ? 'left' : 'right' };
  });
}

function grid(groups: number, room: Box): Place[] {
  const across = clamp(Math.round(Math.sqrt((groups * room.width) / room.height / 2)), 1, groups);
  const width = room.width / across;
  const height = (room.height + GAP) / Math.ceil(groups / across);
  const [left, top] = [room.x - room.width / 2, room.y - room.height / 2];
  return Array.from({ length: groups }, (_, i) => ({
    frame: boxAt(
      left + (i % across) * width,
      top + Math.floor(i / across) * height,
      width - 2 * GAP,
      height - GAP,
    ),
    facing: 'right',
  }));
}
