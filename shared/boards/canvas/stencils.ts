import { cellNumbers, positionOf } from './picture.ts';

export type Stencil = 'house' | 'heart';

/** A square part of a picture, by its top left cell. */
export type Viewport = { readonly row: number; readonly column: number; readonly span: number };

/** Cells of about 40 px fit this often across a phone. */
const SPAN_MAX = 9;

/** A has about 40% of the painters and B the rest, so A's house has this many cells for each of the heart's. */
const HOUSE_TO_HEART = 0.68;

/** Neighbouring groups get different stencils, which overlap in most of their cells. */
export function stencilOf(group: string | null): Stencil {
  return (group?.codePointAt(group.length - 1) ?? 0) % 2 === 1 ? 'house' : 'heart';
}

export function stencilCells(stencil: Stencil, size: number): number[] {
  return stencil === 'heart' ? heartCells(size) : houseCells(size);
}

/** Two round lobes above a triangle. */
function heartCells(size: number): number[] {
  const radius = size / 4;
  return cellNumbers(size).filter((cell) => {
    const { row, column } = positionOf(cell, size);
    // The cell's centre, measured from the vertical axis and from the top.
    const [x, y] = [Math.abs(column + 0.5 - size / 2), row + 0.5];
    if (y > 0.8 * radius) return x + y < 0.95 * size;
    return (x - radius) * (x - radius) + (y - radius) * (y - radius) < radius * radius;
  });
}

/** Built from whole rows, so that even a small house has eaves and a door. The walls' height sets its area. */
function houseCells(size: number): number[] {
  /** The nearest width that can be centred. */
  const centred = (width: number): number => size - 2 * Math.round((size - width) / 2);
  const roofWidth = centred(0.88 * size);
  const wallWidth = roofWidth - 2 * Math.max(1, Math.round(0.1 * size));
  const doorWidth = Math.max(2 - (size % 2), centred(0.18 * size));
  const doorHeight = size < 9 ? 1 : Math.round(0.26 * size);
  const roof = Array.from({ length: Math.ceil(roofWidth / 2) }, (_, i) => roofWidth - 2 * i).reverse();
  const roofArea = roof.reduce((sum, width) => sum + width, 0);
  const wallArea = HOUSE_TO_HEART * heartCells(size).length - roofArea + doorWidth * doorHeight;
  const wallHeight = Math.min(size - roof.length, Math.round(wallArea / wallWidth));
  const widths = [...roof, ...Array<number>(wallHeight).fill(wallWidth)];
  const top = Math.floor((size - widths.length) / 2);
  return cellNumbers(size).filter((cell) => {
    const { row, column } = positionOf(cell, size);
    const offset = Math.abs(2 * column + 1 - size);
    const isDoor = row - top >= widths.length - doorHeight && offset < doorWidth;
    return offset < (widths[row - top] ?? 0) && !isDoor;
  });
}

/**
 * The cells to offer a painter: what is left of the stencil. Spare strokes would blot out a finished shape, so only a
 * painter who `needsCell` is offered the other free cells after that.
 */
export function targetCells(
  group: string | null,
  size: number,
  isFree: (cell: number) => boolean,
  needsCell: boolean,
): number[] {
  const left = stencilCells(stencilOf(group), size).filter(isFree);
  return left.length > 0 || !needsCell ? left : cellNumbers(size).filter(isFree);
}

/** The phone-sized part of a picture that contains a cell. */
export function viewportAround(cell: number, size: number): Viewport {
  const span = Math.ceil(size / Math.ceil(size / SPAN_MAX));
  const start = (index: number): number => Math.min(size - span, index - (index % span));
  const { row, column } = positionOf(cell, size);
  return { row: start(row), column: start(column), span };
}

export function viewportCells({ row, column, span }: Viewport, size: number): number[] {
  return cellNumbers(span).map((i) => (row + Math.floor(i / span)) * size + column + (i % span));
}
