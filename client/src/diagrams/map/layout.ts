import { between, clamp, heading, moved, type Box, type Point, type Size } from '../base/geometry.ts';

/* Where groups and the cables between them are. All lengths are in em. */

/** A link's place. `a` and `b` are the indices of its groups, and `a < b`. */
export type Cable = {
  readonly a: number;
  readonly b: number;
  readonly from: Point;
  readonly to: Point;
  /** Where the cable breaks, and where its control is. */
  readonly mark: Point;
  /** The direction from the mark to its label. */
  readonly labelSide: Point;
};

/**
 * What a board draws. `per-group`: something inside each group. `shared`: one picture for all groups. `both`: one
 * picture, with the groups around it.
 */
export type Contents = 'per-group' | 'shared' | 'both';

export type MapLayout = {
  /** A box for each group, which begins with its header. Empty if only the small map shows the groups. */
  readonly frames: readonly Box[];
  readonly cables: readonly Cable[];
  /** The room for the small map, where the cables cannot run between the frames. */
  readonly smallMap: Box | null;
  /** The box that the board fills. */
  readonly board: Box;
  /** The inside of each frame. Null if the board arranges itself. */
  readonly areas: readonly Box[] | null;
  /** The room between the frames, for `both`. */
  readonly middle: Box | null;
};

/** More groups than this get a grid of pairs. */
export const RING_MAX = 6;
export const HEADER_HEIGHT = 1.75;
const GAP = 0.4;
const MARK_ROOM = 3;
const BAR = { height: 1.95, tabWidth: 17, tabShare: 0.33 };
const SMALL_MAP = { width: 18.5, widthBeside: 14, share: 0.37 };
const [UP, DOWN, LEFT, RIGHT] = [
  { x: 0, y: -1 },
  { x: 0, y: 1 },
  { x: -1, y: 0 },
  { x: 1, y: 0 },
] as const;

/** `seam`: the share of the width at which a board of two groups is divided. */
export function arrangeMap(groups: number, size: Size, contents: Contents, seam = 0.5): MapLayout {
  const board = boxAt(0, 0, size.width, size.height);
  const plain = { frames: [], cables: [], smallMap: null, board, areas: null, middle: null };
  const framed = (parts: Partial<MapLayout> & Pick<MapLayout, 'frames'>): MapLayout => ({
    ...plain,
    ...parts,
    areas: parts.frames.map(insideOf),
  });
  if (groups < 2) return plain;
  if (groups === 2) return { ...plain, ...bar(size, seam) };
  if (contents === 'shared') return { ...plain, ...besideSmallMap(size) };
  if (contents === 'both') {
    const width = Math.min(size.height, size.width / 2);
    return framed({ frames: columns(groups, size, width), middle: { ...board, width } });
  }
  if (groups === 3) return framed(triangle(size));
  if (groups === 4) return framed(square(size));
  if (groups <= RING_MAX && size.width > size.height) {
    const width = Math.min(SMALL_MAP.width, SMALL_MAP.share * size.width);
    return framed({ frames: columns(groups, size, width), smallMap: { ...board, width } });
  }
  const beside = besideSmallMap(size);
  return framed({ frames: grid(groups, beside.board), smallMap: beside.smallMap });
}

/** What a board's labels must not cover: the marks between its groups, and the small map. */
export function obstaclesOf({ areas, cables, smallMap }: MapLayout): Box[] {
  if (areas === null) return [];
  const marks = cables.map(({ mark }) => ({ ...mark, width: MARK_ROOM, height: MARK_ROOM }));
  return smallMap === null ? marks : [smallMap];
}

/** A tab at each end of a strip above the board. */
function bar({ width, height }: Size, seam: number): Pick<MapLayout, 'frames' | 'cables' | 'board'> {
  const tab = Math.min(BAR.tabWidth, BAR.tabShare * width);
  const y = HEADER_HEIGHT / 2;
  const mark = { x: clamp(seam * width, tab + 1.5, width - tab - 1.5), y };
  return {
    frames: [0, width - tab].map((left) => boxAt(left, 0, tab, HEADER_HEIGHT)),
    cables: [
      {
        a: 0,
        b: 1,
        from: { x: tab, y },
        to: { x: width - tab, y },
        mark,
        labelSide: seam > 0.5 ? LEFT : RIGHT,
      },
    ],
    board: boxAt(0, BAR.height, width, Math.max(1, height - BAR.height)),
  };
}

function triangle(size: Size): Pick<MapLayout, 'frames' | 'cables'> {
  const width = (size.width - clamp(0.16 * size.width, 4.5, 9)) / 2;
  const height = (size.height - 2 * GAP) / 2;
  const inset = (size.width - width) / 2;
  const mirrored = ({ x, y }: Point): Point => ({ x: size.width - x, y });
  const top = { x: width, y: height / 2 };
  const [below, beside] = [
    { x: 0.35 * inset, y: height },
    { x: inset, y: size.height - 0.4 * height },
  ];
  return {
    frames: [
      boxAt(0, 0, width, height),
      boxAt(size.width - width, 0, width, height),
      boxAt(inset, size.height - height, width, height),
    ],
    cables: [
      cable(0, 1, top, mirrored(top), DOWN),
      cable(0, 2, below, beside, heading(below, beside).right),
      cable(1, 2, mirrored(below), mirrored(beside), heading(mirrored(beside), mirrored(below)).right),
    ],
  };
}

/** Clockwise from the top left corner. The diagonals break on either side of their crossing. */
function square(size: Size): Pick<MapLayout, 'frames' | 'cables'> {
  const width = (size.width - clamp(0.25 * size.width, 7, 14)) / 2;
  const height = (size.height - clamp(0.2 * size.height, 3.6, 5.5)) / 2;
  const [left, right, top, bottom] = [width, size.width - width, height, size.height - height];
  const across = (a: number, b: number, y: number, isBackward: boolean, side: Point): Cable =>
    cable(a, b, { x: isBackward ? right : left, y }, { x: isBackward ? left : right, y }, side);
  const down = (a: number, b: number, x: number, side: Point): Cable =>
    cable(a, b, { x, y: top }, { x, y: bottom }, side);
  return {
    frames: [
      boxAt(0, 0, width, height),
      boxAt(right, 0, width, height),
      boxAt(right, bottom, width, height),
      boxAt(0, bottom, width, height),
    ],
    cables: [
      across(0, 1, 0.3 * height, false, UP),
      cable(0, 2, { x: left, y: top - 1.5 }, { x: right, y: bottom + 1.5 }, UP, 0.3),
      down(0, 3, width / 2, LEFT),
      down(1, 2, right + width / 2, RIGHT),
      cable(1, 3, { x: right, y: top - 1.5 }, { x: left, y: bottom + 1.5 }, UP, 0.3),
      across(2, 3, size.height - 0.3 * height, true, DOWN),
    ],
  };
}

/** A column on each side of the middle, clockwise from the top left, as on the small map's ring. */
function columns(groups: number, size: Size, middleWidth: number): Box[] {
  const rows = Math.ceil(groups / 2);
  const width = (size.width - middleWidth) / 2 - GAP;
  const height = (size.height - (rows - 1) * GAP) / rows;
  return Array.from({ length: groups }, (_, i) => {
    const isRight = i >= 1 && i <= rows;
    const row = isRight ? i - 1 : (groups - i) % groups;
    return boxAt(isRight ? size.width - width : 0, row * (height + GAP), width, height);
  });
}

function grid(groups: number, room: Box): Box[] {
  const across = clamp(Math.round(Math.sqrt((groups * room.width) / room.height / 1.5)), 1, groups);
  const width = (room.width + GAP) / across;
  const height = (room.height + GAP) / Math.ceil(groups / across);
  const [left, top] = [room.x - room.width / 2, room.y - room.height / 2];
  return Array.from({ length: groups }, (_, i) =>
    boxAt(left + (i % across) * width, top + Math.floor(i / across) * height, width - GAP, height - GAP),
  );
}

function besideSmallMap({ width, height }: Size): { board: Box; smallMap: Box } {
  if (width > height) {
    const rest = width - Math.min(SMALL_MAP.widthBeside, SMALL_MAP.share * width);
    return { board: boxAt(0, 0, rest - GAP, height), smallMap: boxAt(rest, 0, width - rest, height) };
  }
  const above = SMALL_MAP.share * height;
  return { board: boxAt(0, above + GAP, width, height - above - GAP), smallMap: boxAt(0, 0, width, above) };
}

function cable(a: number, b: number, from: Point, to: Point, labelSide: Point, share = 0.5): Cable {
  return { a, b, from, to, mark: between(from, to, share), labelSide };
}

function insideOf(frame: Box): Box {
  const header = Math.min(HEADER_HEIGHT, frame.height / 2);
  return { ...frame, ...moved(frame, DOWN, header / 2), height: frame.height - header };
}

function boxAt(left: number, top: number, width: number, height: number): Box {
  return { x: left + width / 2, y: top + height / 2, width, height };
}
