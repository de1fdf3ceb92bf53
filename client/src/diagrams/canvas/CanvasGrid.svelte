<script lang="ts">
  import { positionOf, type Cells } from '#shared/boards/canvas/picture.ts';
  import { viewportCells, type Viewport } from '#shared/boards/canvas/stencils.ts';
  import { DIMMED_OPACITY, gridLines, markArt, paintArt } from './cell-art.ts';
  import CellArt from './CellArt.svelte';
  import type { Mark } from './marks.ts';
  import { paintLayers } from './paint-layers.ts';

  /** A picture of the canvas. Each group paints in its own shape as well as its colour. Its parent describes it in words. */
  type Props = {
    readonly size: number;
    /** For each cell, the group of each version. */
    readonly colours: Cells;
    readonly marks?: readonly Mark[];
    readonly viewport?: Viewport | null;
    /** Fades everything but the marked cells, and enlarges those in a large picture. */
    readonly hasSpotlight?: boolean;
    /** Fades the paint, so that the marks stand out. */
    readonly isDimmed?: boolean;
  };
  const {
    size,
    colours,
    marks = [],
    viewport = null,
    hasSpotlight = false,
    isDimmed = false,
  }: Props = $props();

  /** Cells are large enough to pop in, or to be found, with up to this many in a row. */
  const LARGE_CELLS_MAX = 12;
  /** With more in a row, cells get no elements of their own. */
  const ELEMENTS_MAX = 16;

  const { row, column, span } = $derived(viewport ?? { row: 0, column: 0, span: size });
  const markTexts = $derived(
    [...new Map(marks.map((mark) => [mark.cell, mark])).values()].map((mark) => JSON.stringify(mark)),
  );
  // A parent may pass the size in an object that is new with every stroke. Cells must depend only on its value.
  const columns = $derived(size);
  const zoom = $derived(hasSpotlight ? Math.max(1, span / LARGE_CELLS_MAX) : 1);

  /** Equal text costs no update, which equal arrays would. */
  function contentOf(cell: number): string {
    const groups = colours[cell] ?? [];
    return JSON.stringify(groups.length > 1 ? [groups[0], groups.at(-1)] : groups);
  }

  function placeOf(cell: number, scale = 1): string {
    const position = positionOf(cell, columns);
    const centre = (index: number): number =>
      Math.min(10 * columns - 5 * scale, Math.max(5 * scale, 10 * index + 5));
    return `translate(${centre(position.column)} ${centre(position.row)}) scale(${scale})`;
  }
</script>

<svg
  viewBox="{10 * column} {10 * row} {10 * span} {10 * span}"
  class={{ large: span <= LARGE_CELLS_MAX, dense: span > ELEMENTS_MAX }}
  aria-hidden="true"
>
  <path class="lines" d={gridLines(columns)} />
  <g opacity={isDimmed ? DIMMED_OPACITY : hasSpotlight && marks.length > 0 ? 0.3 : undefined}>
    {#if span > ELEMENTS_MAX}
      <g data-cell="all"><CellArt art={paintLayers(colours, columns)} /></g>
    {:else}
      {#each viewportCells({ row, column, span }, columns) as cell (cell)}
        {const content = $derived(contentOf(cell))}
        {#if content !== '[]'}
          <g data-cell={cell} transform={placeOf(cell)}>
            {#key content}
              <g class="paint">
                <CellArt art={paintArt(JSON.parse(content) as string[])} />
              </g>
            {/key}
          </g>
        {/if}
      {/each}
    {/if}
  </g>
  {#each markTexts as text (text)}
    {const mark = $derived(JSON.parse(text) as Mark)}
    {const groups = $derived(JSON.parse(contentOf(mark.cell)) as string[])}
    <g data-mark={mark.kind} transform={placeOf(mark.cell, zoom)}>
      {#if hasSpotlight}
        <rect x="-5" y="-5" width="10" height="10" rx="1" />
        <CellArt art={paintArt(groups)} />
      {/if}
      <CellArt art={markArt(mark, groups, isDimmed && !hasSpotlight)} />
    </g>
  {/each}
</svg>

<style>
  svg {
    display: block;
    width: 100%;
    aspect-ratio: 1;
    border-radius: 1.5%;
    background: var(--surface);
    box-shadow: 0 0 0 2px var(--line-strong);
  }
  /* A layer of its own, so that nothing else on the page repaints it. */
  .dense {
    will-change: transform;
  }
  .lines {
    stroke: var(--line);
    stroke-width: 0.3;
  }
  .large .paint {
    animation: pop var(--gentle) ease-out;
  }
  rect {
    fill: var(--surface);
    stroke: var(--ink);
    stroke-width: 1.2;
  }
  @keyframes pop {
    from {
      scale: 0.2;
    }
  }
</style>
