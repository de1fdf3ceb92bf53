<script lang="ts">
  import type { Cells } from '#shared/boards/canvas/picture.ts';
  import { everyFrame } from '../../ui/frames.ts';
  import { DIMMED_OPACITY, gridLines } from './cell-art.ts';
  import { CellBitmap } from './cell-bitmap.ts';
  import type { Mark } from './marks.ts';
  import { pictureArt } from './picture-art.ts';

  /** The same picture as `CanvasGrid`, for a whole class's strokes: a new one costs one cell of a bitmap. */
  type Props = {
    readonly size: number;
    /** Called in every frame. It must return the same object until a cell changes. */
    readonly readCells: (realNow: number) => Cells;
    readonly marks: readonly Mark[];
    readonly isDimmed: boolean;
  };
  const { size, readCells, marks, isDimmed }: Props = $props();

  /** The bitmap grows in such steps and never shrinks, so that a gliding picture is not redrawn all the way. */
  const PIXEL_STEP = 64;

  let paintCanvas = $state<HTMLCanvasElement>();
  let markCanvas = $state<HTMLCanvasElement>();
  let clientWidth = $state(0);

  const artOf = $derived(pictureArt(marks, isDimmed));

  $effect(() => {
    if (paintCanvas === undefined || markCanvas === undefined) return;
    const bitmaps = { paint: new CellBitmap(paintCanvas), marks: new CellBitmap(markCanvas) };
    let pixels = PIXEL_STEP;
    return everyFrame((realNow) => {
      pixels = Math.max(pixels, PIXEL_STEP * Math.ceil((clientWidth * devicePixelRatio) / PIXEL_STEP));
      const art = artOf(readCells(realNow));
      bitmaps.paint.draw(art.paint, size, pixels);
      bitmaps.marks.draw(art.marks, size, pixels);
    });
  });
</script>

<div bind:clientWidth aria-hidden="true">
  <svg viewBox="0 0 {10 * size} {10 * size}"><path d={gridLines(size)} /></svg>
  <canvas bind:this={paintCanvas} data-layer="paint" style:opacity={isDimmed ? DIMMED_OPACITY : 1}></canvas>
  <canvas bind:this={markCanvas} data-layer="marks"></canvas>
</div>

<style>
  div {
    position: relative;
    height: 100%;
    border-radius: 2.5%;
    background: var(--surface);
    outline: 1px solid var(--line);
  }
  svg,
  canvas {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
  }
  svg {
    stroke: var(--line);
    stroke-width: 0.18;
  }
  canvas {
    transition: opacity calc(3 * var(--glide, 0s));
  }
</style>
