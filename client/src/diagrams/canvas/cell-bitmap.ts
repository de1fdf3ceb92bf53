import { positionOf } from '#shared/boards/canvas/picture.ts';
import type { Art } from './cell-art.ts';

/** Draws cells on a canvas element, and of them only those that have changed. */
export class CellBitmap {
  readonly #canvas: HTMLCanvasElement;
  /** Null in a DOM that cannot draw. */
  readonly #context: CanvasRenderingContext2D | null;
  readonly #colours = new Map<string, string>();
  #drawn: readonly Art[] = [];
  /** The size, resolution and theme of what is drawn. */
  #format = '';

  constructor(canvas: HTMLCanvasElement) {
    this.#canvas = canvas;
    this.#context = canvas.getContext('2d');
  }

  /** `pixels`: the width of the bitmap. */
  draw(cells: readonly Art[], size: number, pixels: number): void {
    const context = this.#context;
    if (context === null) return;
    const format = `${size} ${pixels} ${document.documentElement.dataset['theme']}`;
    if (format !== this.#format) {
      this.#format = format;
      this.#drawn = [];
      this.#colours.clear();
      this.#canvas.width = this.#canvas.height = pixels;
      context.lineCap = context.lineJoin = 'round';
    }
    if (cells === this.#drawn) return;
    // Cells end at whole pixels, so that clearing one leaves its neighbours intact.
    const edge = (index: number): number => Math.round((index * pixels) / size);
    for (const [cell, art] of cells.entries()) {
      if (art === this.#drawn[cell]) continue;
      const { row, column } = positionOf(cell, size);
      const [width, height] = [edge(column + 1) - edge(column), edge(row + 1) - edge(row)];
      context.setTransform(width / 10, 0, 0, height / 10, edge(column) + width / 2, edge(row) + height / 2);
      context.clearRect(-5, -5, 10, 10);
      this.#drawCell(context, art);
    }
    this.#drawn = cells;
  }

  #drawCell(context: CanvasRenderingContext2D, art: Art): void {
    for (const { path, fill, stroke, width = 1, dashes = [], opacity = 1 } of art) {
      const outline = new Path2D(path);
      context.globalAlpha = opacity;
      if (fill !== undefined) {
        context.fillStyle = this.#colour(fill);
        context.fill(outline);
      }
      if (stroke !== undefined) {
        context.strokeStyle = this.#colour(stroke);
        context.lineWidth = width;
        context.setLineDash([...dashes]);
        context.stroke(outline);
      }
    }
  }

  #colour(variable: string): string {
    const colour = this.#colours.get(variable) ?? getComputedStyle(this.#canvas).getPropertyValue(variable);
    this.#colours.set(variable, colour);
    return colour;
  }
}
