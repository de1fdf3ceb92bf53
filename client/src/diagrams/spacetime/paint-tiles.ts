import { BIN_KINDS, type MessageBins } from './message-bins.ts';
import type { PaintOptions } from './palette.ts';
import { paintArrows } from './paint-arrows.ts';
import type { Rows } from './rows.ts';
import type { Scene } from './scene.ts';
import { TILE_WIDTH, type Tile } from './tiles.ts';
import { xOf } from './view.ts';

/** A tile as it was painted, and all that decided how it looks. */
type Painted = {
  readonly canvas: HTMLCanvasElement;
  readonly density: number;
  readonly scale: number;
  readonly palette: PaintOptions['palette'];
  readonly emphasis: PaintOptions['emphasis'];
  readonly chosen: PaintOptions['chosen'];
};

const painted = new WeakMap<Tile, Painted>();

/** The fraction of a line's height that the tallest bin fills. */
const HIGHEST = 0.8;
const FAINT = 0.3;

/** Lays the tiles of a scene side by side; each is painted once as long as it looks the same. */
export function paintTiles(
  context: CanvasRenderingContext2D,
  scene: Scene,
  paintOptions: PaintOptions,
): void {
  const { a: density } = context.getTransform();
  const { view, width, rows } = scene;
  const [top, height] = [paintOptions.top, Math.min(paintOptions.height, rows.height - paintOptions.top)];
  if (height <= 0) return;
  for (const tile of scene.tiles) {
    if (tile.arrows.length === 0 && tile.bins === null) continue;
    const { canvas } = paintedTile(tile, scene, paintOptions, density);
    // On whole pixels: between them the browser would mix neighbours, which is slow and blurs.
    const left = Math.round(xOf(tile.view.from, view, width) * density) / density;
    const [high, from] = [height * density, top * density];
    context.drawImage(canvas, 0, from, canvas.width, high, left, top, canvas.width / density, height);
  }
}

function paintedTile(
  tile: Tile,
  { rows, scale }: Scene,
  paintOptions: PaintOptions,
  density: number,
): Painted {
  const known = painted.get(tile);
  const { palette, emphasis, chosen } = paintOptions;
  if (
    known?.density === density &&
    known.palette === palette &&
    isSame(known.emphasis, emphasis) &&
    known.chosen === chosen &&
    (known.scale === scale || tile.bins === null)
  )
    return known;
  const canvas = known?.canvas ?? document.createElement('canvas');
  canvas.width = Math.ceil(TILE_WIDTH * density);
  canvas.height = Math.ceil(rows.height * density);
  const context = canvas.getContext('2d');
  if (context !== null) {
    context.scale(density, density);
    context.lineJoin = 'round';
    if (tile.bins !== null) paintBins(context, tile.bins, rows, scale, paintOptions);
    paintArrows(context, tile.arrows, paintOptions);
  }
  const fresh = { canvas, density, scale, palette, emphasis, chosen };
  painted.set(tile, fresh);
  return fresh;
}

function isSame(one: PaintOptions['emphasis'], other: PaintOptions['emphasis']): boolean {
  return one === other || (one.kind === 'none' && other.kind === 'none');
}

/** Draws each bin as a stacked bar on its line: lost messages at the bottom, then the others by kind. */
function paintBins(
  context: CanvasRenderingContext2D,
  { slots, counts }: MessageBins,
  { list, step }: Rows,
  scale: number,
  { palette, emphasis }: PaintOptions,
): void {
  const width = TILE_WIDTH / slots;
  const unit = (step * HIGHEST) / scale;
  context.globalAlpha = emphasis.kind === 'none' ? 1 : FAINT;
  for (let slot = 0; slot < slots; slot++) {
    list.forEach(({ y }, row) => {
      let bottom = y;
      BIN_KINDS.forEach((kind, index) => {
        const count = counts[(slot * list.length + row) * BIN_KINDS.length + index] ?? 0;
        if (count === 0) return;
        // A single message must be seen beside a thousand.
        const height = Math.max(1, count * unit);
        context.fillStyle = kind === 'lost' ? palette.outcome.fail : palette.message[kind];
        context.fillRect(slot * width, bottom - height, width - 0.75, height);
        bottom -= height;
      });
    });
  }
  context.globalAlpha = 1;
}
