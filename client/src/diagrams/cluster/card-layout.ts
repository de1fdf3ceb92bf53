import { boxAt, clamp, type Box, type Point } from '../base/geometry.ts';

/* The parts of one group's card. All lengths are in em. */

/** The edge of a card at which its cables end. */
export type Facing = 'left' | 'right' | 'up';

/** The half circle of a group's nodes. `port` is its centre, where the cables end. */
export type Hall = {
  readonly port: Point;
  readonly facing: Facing;
  readonly radius: number;
  /** Widens the half circle to half an ellipse, which reaches this many radii into the card. */
  readonly stretch?: number;
};

export type CardLayout = {
  readonly frame: Box;
  readonly header: Box;
  readonly copy: Box;
  readonly counts: Box;
  /** Under the nodes, or else under the counts. */
  readonly mechanism: Box;
  readonly hall: Hall;
  /** Null unless the board shows a log. */
  readonly log: (Box & { readonly isOneLine: boolean }) | null;
  /** The size of its text, relative to the surrounding text. */
  readonly scale: number;
  /** The header has two lines. */
  readonly isNarrow: boolean;
};

/**
 * What a board puts into a card. `square`: a square copy, and counts. `wide`: a copy of any shape, and counts. `full`: a
 * copy without counts. `value`: one key's value and counts, so the nodes have most of the room. `none`: nothing, so the
 * nodes have all of it.
 */
export type CopyShape = 'square' | 'wide' | 'full' | 'value' | 'none';

const PADDING = 0.7;
const GAP = 0.45;
const HEADER = { line: 2.3, lowLine: 1.9, twoLines: 3.3, widthMin: 17 };
const FOOTER = { usual: 4.3, aboveLog: 3 };
/** The heights of a log's entries with their caption, and of its one line. A lower card than `cardMin` has the line. */
const LOG = { entries: 3.7, line: 1.3, cardMin: 19 };
/** Above a log, a card of this width has its counts in one row of this aspect. */
const [ROW_CARD_WIDTH_MIN, COUNTS_ROW_ASPECT] = [21, 6.2];
/** The share of a card's width that a single value gets, and the height of the counts under it. */
const VALUE = { share: 0.34, counts: 3.6 };
/** In a low card, a single value leaves the nodes room to reach this many radii into it. */
const LOW_STRETCH = 1.9;
/** A lower card has its counts beside the copy. */
const TALL_MIN = 15;
/** The least share of a card's width that its nodes get. A copy without counts has more to say than they have. */
const HALL_SHARE = { usual: 0.3, full: 0.26 };
/** A card that is narrower for its height has no room for the nodes beside the copy. */
const SIDE_BY_SIDE_ASPECT_MIN = 0.6;
/** A low card that is this high, and this much wider than high, gives a square copy all its height. */
const LONG = { heightMin: 9.5, aspectMin: 1.55 };
/** In an upright card: the most that a wide copy's height is of its width, and the lines around a hall of full width. */
const UPRIGHT = { copyAspectMax: 1.2, counts: 3.8, mechanism: 3.2 };

export function arrangeCard(frame: Box, facing: Facing, shape: CopyShape, hasLog: boolean): CardLayout {
  const { width, height } = frame;
  const {
    port,
    radius,
    stretch = 1,
    log,
    ...parts
  } = hasLog
    ? withLog(width, height, facing, shape)
    : { ...partsOf(width, height, facing, shape, FOOTER.usual), log: null };
  const [left, top] = [frame.x - width / 2, frame.y - height / 2];
  const place = <T extends Point>(part: T): T => ({
    ...part,
    x: left + (facing === 'left' ? width - part.x : part.x),
    y: top + part.y,
  });
  const copy = shape === 'square' ? squareIn(parts.copy) : parts.copy;
  return {
    ...parts,
    frame,
    header: place(parts.header),
    copy: place(copy),
    counts: place(parts.counts),
    mechanism: place(parts.mechanism),
    log: log && place(log),
    hall: { port: place(port), facing, radius, stretch },
  };
}

/** Measured from the top left corner of a card that faces right or up. */
type Parts = Omit<CardLayout, 'frame' | 'hall' | 'log'> & Omit<Hall, 'facing'>;

function partsOf(width: number, height: number, facing: Facing, shape: CopyShape, footer: number): Parts {
  if (shape === 'none') return nodesOnly(width, height, facing);
  if (facing === 'up') return belowPort(width, height, shape);
  if (width < SIDE_BY_SIDE_ASPECT_MIN * height) return stacked(width, height, shape);
  if (height >= TALL_MIN)
    return shape === 'value' ? mostlyNodes(width, height) : tall(width, height, shape, footer);
  const isLong = height >= LONG.heightMin && width >= LONG.aspectMin * height;
  return shape === 'square' && isLong ? long(width, height) : low(width, height, shape);
}

/** A high card ends in the log's entries. Any other has one line of the log under its counts. */
function withLog(
  width: number,
  height: number,
  facing: Facing,
  shape: CopyShape,
): Parts & Pick<CardLayout, 'log'> {
  if (height >= LOG.cardMin && facing !== 'up') {
    const above = height - LOG.entries - PADDING;
    const log = { ...boxAt(PADDING, above, width - 2 * PADDING, LOG.entries), isOneLine: false };
    // A narrow card's copy cannot use more height, and its counts would not fit into one row.
    if (width < ROW_CARD_WIDTH_MIN) return { ...partsOf(width, above, facing, shape, FOOTER.usual), log };
    const parts = partsOf(width, above, facing, shape, FOOTER.aboveLog);
    // In a lower box, each count has its label beside it, and so keeps its size.
    const rowHeight = Math.min(parts.counts.height, parts.counts.width / COUNTS_ROW_ASPECT);
    return { ...parts, counts: { ...parts.counts, height: rowHeight }, log };
  }
  const parts = partsOf(width, height, facing, shape, FOOTER.usual);
  const [{ counts }, line] = [parts, LOG.line * parts.scale];
  return {
    ...parts,
    counts: { ...counts, y: counts.y - line / 2, height: counts.height - line },
    log: { ...counts, y: counts.y + (counts.height - line) / 2, height: line, isOneLine: true },
  };
}

/** A narrow column with the value above the counts. The nodes spread over the rest. */
function mostlyNodes(width: number, height: number): Parts {
  const { header, scale, isNarrow } = headerOf(width, clamp(width / 21, 0.75, 1));
  const body = height - header.height - PADDING;
  const [column, counts] = [VALUE.share * width, VALUE.counts * scale];
  const depth = width - PADDING - GAP - column;
  const radius = Math.min(body / 2, depth);
  return {
    header,
    copy: boxAt(PADDING, header.height, column, body - counts),
    counts: boxAt(PADDING, header.height + body - counts, column, counts),
    mechanism: boxAt(0, 0, 0, 0),
    port: { x: width, y: header.height + body / 2 },
    radius,
    stretch: depth / radius,
    scale,
    isNarrow,
  };
}

/** The copy beside the nodes, with the counts under the one and the mechanism under the other. */
function tall(width: number, height: number, shape: CopyShape, footerHeight: number): Parts {
  const { header, scale, isNarrow } = headerOf(width, clamp(width / 21, 0.75, 1));
  const footer = footerHeight * scale;
  const room = height - header.height - footer;
  const copyMax = shape === 'square' ? room : Infinity;
  const share = shape === 'full' ? HALL_SHARE.full : HALL_SHARE.usual;
  const radius = Math.min(room / 2, Math.max(share * width, width - PADDING - GAP - copyMax));
  const column = width - PADDING - GAP - radius;
  const body = shape === 'square' ? Math.min(room, Math.max(column, 2 * radius) + 1) : room;
  const top = header.height + (room - body) / 2;
  return {
    header,
    copy: boxAt(PADDING, top, column, shape === 'full' ? body + footer - PADDING : body),
    counts: boxAt(PADDING, top + body, column, footer - PADDING / 2),
    mechanism: boxAt(PADDING + column + GAP, top + body, radius - PADDING / 2, footer - PADDING / 2),
    port: { x: width, y: top + body / 2 },
    radius,
    scale,
    isNarrow,
  };
}

/** The copy, the counts and the nodes, side by side. The mechanism is under the counts, or under a small copy too. */
function low(width: number, height: number, shape: CopyShape): Parts {
  const textScale = clamp(Math.min(width / 20, height / 8.4), 0.7, 1);
  const { header, scale, isNarrow } = headerOf(width, textScale, HEADER.lowLine);
  const body = height - header.height - GAP;
  const radius = Math.min(body / 2 + 0.1, 0.2 * width);
  const stretch = shape === 'value' ? LOW_STRETCH : 1;
  const room = width - PADDING - GAP - stretch * radius;
  const copy = shape === 'square' ? Math.min(body, 0.55 * room) : (shape === 'full' ? 0.68 : 0.56) * room;
  const [left, column] = [PADDING + copy + GAP, room - copy - GAP];
  const hasRoomUnderCopy = shape === 'square' && body - copy >= 2.1 * scale;
  const upper = hasRoomUnderCopy ? copy : body - Math.min(0.42 * body, 3.6 * scale);
  const mechanismLeft = hasRoomUnderCopy ? PADDING : left;
  return {
    header,
    copy: boxAt(PADDING, header.height, copy, hasRoomUnderCopy ? copy : body),
    counts: boxAt(left, header.height, column, upper),
    mechanism: boxAt(mechanismLeft, header.height + upper, PADDING + room - mechanismLeft, body - upper),
    port: { x: width, y: header.height + body / 2 },
    radius,
    stretch,
    scale,
    isNarrow,
  };
}

/** A square copy of the card's full height. Beside it, the header is above the counts and the nodes. */
function long(width: number, height: number): Parts {
  const copy = height - 2 * GAP;
  const left = copy + 2 * GAP;
  const header = HEADER.twoLines;
  const body = height - header - GAP / 2;
  const radius = Math.min(body / 2, 0.42 * (width - left));
  const column = width - left - radius;
  const mechanism = 0.42 * body;
  return {
    header: boxAt(left, 0, width - left - GAP, header),
    copy: boxAt(GAP, GAP, copy, copy),
    counts: boxAt(left, header, column, body - mechanism),
    mechanism: boxAt(left, header + body - mechanism, column, mechanism),
    port: { x: width, y: header + body / 2 },
    radius,
    scale: 1,
    isNarrow: true,
  };
}

/** The copy above the nodes. The counts and the mechanism are beside them, or in a long card above and below them. */
function stacked(width: number, height: number, shape: CopyShape): Parts {
  const { header, scale, isNarrow } = headerOf(width, clamp(width / 16, 0.7, 1));
  const inner = width - 2 * PADDING;
  const body = height - header.height - PADDING;
  const aspectMax = shape === 'square' ? 1 : shape === 'full' ? Infinity : UPRIGHT.copyAspectMax;
  const copy = Math.min(aspectMax * inner, 0.58 * body);
  const [top, below] = [header.height + copy + GAP, body - copy - GAP];
  const radius = Math.min(below / 2 + 0.3, 0.42 * width);
  const upper = { header, copy: boxAt(PADDING, header.height, inner, copy), scale, isNarrow };
  const [counts, footer] = [shape === 'full' ? 0 : UPRIGHT.counts * scale, UPRIGHT.mechanism * scale];
  const between = below - counts - footer;
  if (between / 2 > radius)
    return {
      ...upper,
      counts: boxAt(PADDING, top, inner, counts),
      mechanism: boxAt(PADDING, top + below - footer, inner, footer),
      port: { x: width, y: top + counts + between / 2 },
      radius: Math.min(between / 2, width - PADDING),
    };
  const column = width - PADDING - GAP - radius;
  const mechanism = Math.min(0.42 * below, 3.6 * scale);
  return {
    ...upper,
    counts: boxAt(PADDING, top, column, below - mechanism),
    mechanism: boxAt(PADDING, top + below - mechanism, column, mechanism),
    port: { x: width, y: top + below / 2 },
    radius,
  };
}

/** The nodes in the middle, the name and counts on their left, and the copy on their right. */
function belowPort(width: number, height: number, shape: CopyShape): Parts {
  const scale = clamp(Math.min(width / 32, height / 10.5), 0.7, 1);
  const radius = Math.min(0.15 * width, height - 3.6 * scale);
  const column = width / 2 - radius - PADDING - GAP;
  const header = HEADER.twoLines * scale;
  const copy = shape === 'square' ? Math.min(column, height - 2 * GAP) : column;
  return {
    header: boxAt(PADDING, 0.2, column, header),
    copy: boxAt(width - GAP - copy, GAP, copy, height - 2 * GAP),
    counts: boxAt(PADDING, header + GAP, column, Math.min(height - header - GAP - PADDING, 0.6 * column)),
    mechanism: boxAt(width / 2 - radius, radius, 2 * radius, height - radius - PADDING),
    port: { x: width / 2, y: 0 },
    radius,
    scale,
    isNarrow: true,
  };
}

function nodesOnly(width: number, height: number, facing: Facing): Parts {
  const { header, scale, isNarrow } = headerOf(width, clamp(width / 11, 0.7, 1));
  const body = height - header.height - PADDING;
  const isUp = facing === 'up';
  const nothing = boxAt(0, 0, 0, 0);
  return {
    header: isUp ? { ...header, y: height - header.height / 2 } : header,
    copy: nothing,
    counts: nothing,
    mechanism: nothing,
    port: isUp ? { x: width / 2, y: 0 } : { x: width, y: header.height + body / 2 },
    radius: isUp ? Math.min(width / 2 - PADDING, body) : Math.min(width - PADDING, body / 2),
    scale,
    isNarrow,
  };
}

function headerOf(
  width: number,
  scale: number,
  line = HEADER.line,
): Pick<Parts, 'header' | 'scale' | 'isNarrow'> {
  const isNarrow = width < HEADER.widthMin * scale;
  const height = (isNarrow ? HEADER.twoLines : line) * scale;
  return { header: boxAt(PADDING, 0, width - 2 * PADDING, height), scale, isNarrow };
}

function squareIn(box: Box): Box {
  const side = Math.min(box.width, box.height);
  return { ...box, width: side, height: side };
}
