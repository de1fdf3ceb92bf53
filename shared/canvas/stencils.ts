import { cellNumbers, positionOf } from './picture.ts';

export type Stencil = 'house' | 'heart';

/** A square part of a picture, by its top left cell. */
export type Viewport = { readonly row: number; readonly column: number; readonly span: number };

/** Cells of about 40 px fit this often across a phone. */
const SPAN_MAX = 9;

/** `x`: the distance from the vertical axis; `y`: from the top. Both are fractions of the picture's side. */
const SHAPES: Readonly<Record<Stencil, (x: number, y: number) => boolean>> = {
  house: (x, y) => (y < 0.51 ? x < y : x < 0.36 && (x > 0.12 || y < 0.68)),
  heart: (x, y) => (y < 0.42 ? (x - 0.24) * (x - 0.24) + (y - 0.3) * (y - 0.3) < 0.066 : x < 0.97 - y),
};

/** Neighbouring groups get different stencils, which overlap in most of their cells. */
export function stencilOf(group: string | null): Stencil {
  return (group?.codePointAt(group.length - 1) ?? 0) % 2 === 1 ? 'house' : 'heart';
}

export function stencilCells(stencil: Stencil, size: number): number[] {
  return cellNumbers(size).filter((cell) => {
    const { row, column } = positionOf(cell, size);
    return SHAPES[stencil](Math.abs(2 * column + 1 - size) / (2 * size), (2 * row + 1) / (2 * size));
  });
}

/** The cells to offer a painter: what is left of the stencil, or any free cell once it is complete. */
export function targetCells(group: string | null, size: number, isFree: (cell: number) => boolean): number[] {
  const left = stencilCells(stencilOf(group), size).filter(isFree);
  return left.length > 0 ? left : cellNumbers(size).filter(isFree);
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
