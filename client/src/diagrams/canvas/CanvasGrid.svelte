<script lang="ts">
  import { positionOf, type Cells } from '../../../../shared/canvas/picture.ts';
  import type { Viewport } from '../../../../shared/canvas/stencils.ts';
  import { groupStyle, shapePath } from '../../ui/groups.ts';
  import { GLYPHS, type Mark } from './marks.ts';

  /** A picture of the canvas. Each group paints in its own shape as well as its colour. Its parent describes it in words. */
  type Props = {
    readonly size: number;
    /** For each cell, the group of each version. */
    readonly colours: Cells;
    readonly marks?: readonly Mark[];
    readonly viewport?: Viewport | null;
    /** Fades everything but the marked cells, and enlarges those in a large picture. */
    readonly hasSpotlight?: boolean;
  };
  const { size, colours, marks = [], viewport = null, hasSpotlight = false }: Props = $props();

  /** Cells are large enough to pop in, or to be found, with up to this many in a row. */
  const LARGE_CELLS_MAX = 12;

  const { row, column, span } = $derived(viewport ?? { row: 0, column: 0, span: size });
  const lines = $derived(
    Array.from(
      { length: size - 1 },
      (_, i) => `M${10 * i + 10} 0v${10 * size}M0 ${10 * i + 10}h${10 * size}`,
    ).join(''),
  );
  // Equal text costs no update, which equal arrays would.
  const contents = $derived(
    colours.map((groups) => JSON.stringify(groups.length > 1 ? [groups[0], groups.at(-1)] : groups)),
  );
  const markTexts = $derived(
    [...new Map(marks.map((mark) => [mark.cell, mark])).values()].map((mark) => JSON.stringify(mark)),
  );
  // A parent may pass the size in an object that is new with every stroke. Cells must depend only on its value.
  const columns = $derived(size);
  const zoom = $derived(hasSpotlight ? Math.max(1, span / LARGE_CELLS_MAX) : 1);

  function placeOf(cell: number, scale = 1): string {
    const position = positionOf(cell, columns);
    const centre = (index: number): number =>
      Math.min(10 * columns - 5 * scale, Math.max(5 * scale, 10 * index + 5));
    return `translate(${centre(position.column)} ${centre(position.row)}) scale(${scale})`;
  }
</script>

{#snippet paint(content: string)}
  {@const groups = JSON.parse(content) as string[]}
  {#each groups as group, i (`${i} ${content}`)}
    {@const { hue, shape } = groupStyle(group)}
    <path
      class="paint"
      data-group={hue}
      d={shapePath(
        shape,
        (shape === 'square' ? 5.4 : shape === 'circle' ? 4.8 : 4) * (groups.length > 1 ? 0.66 : 1),
      )}
      transform={groups.length > 1 ? `translate(${3.2 * i - 1.6} ${3.2 * i - 1.6})` : undefined}
    />
  {/each}
{/snippet}

<svg
  viewBox="{10 * column} {10 * row} {10 * span} {10 * span}"
  class:large={span <= LARGE_CELLS_MAX}
  aria-hidden="true"
>
  <path class="lines" d={lines} />
  <g class:faded={hasSpotlight && marks.length > 0}>
    {#each contents as content, cell (cell)}
      {#if content !== '[]'}<g data-cell={cell} transform={placeOf(cell)}>{@render paint(content)}</g>{/if}
    {/each}
  </g>
  {#each markTexts as text (text)}
    {@const { cell, kind, group = '' } = JSON.parse(text) as Mark}
    {@const content = contents[cell] ?? '[]'}
    {@const { hue, shape } = groupStyle(group)}
    <g data-mark={kind} data-group={hue} transform={placeOf(cell, zoom)}>
      {#if hasSpotlight}
        <rect x="-5" y="-5" width="10" height="10" rx="1" />
        {@render paint(content)}
      {/if}
      {#if kind === 'target'}
        <path class="target" d={shapePath(shape, 3.6)} />
      {:else if content === '[]'}
        <path class="attempt" d={shapePath(shape, 3.7) + GLYPHS[kind]} />
      {:else if kind === 'lost'}
        <!-- The cross is on the stroke that lost, not on the one that has the cell. -->
        <g transform="translate(1.2 1.2) scale(0.8)"
          ><path class="loser" d={shapePath(shape, 4.4)} /><path class="cross" d={GLYPHS.lost} /></g
        >
      {:else}
        {@const d = (kind === 'error' ? shapePath('circle', 3.4) : '') + GLYPHS[kind]}
        <g transform={kind === 'conflicting' ? 'translate(3 -2.4) scale(0.65)' : undefined}
          ><path class="casing" {d} /><path class="glyph" {d} /></g
        >
      {/if}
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
    fill: none;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  .lines {
    stroke: var(--line);
    stroke-width: 0.3;
  }
  .paint {
    fill: var(--group);
  }
  .large .paint {
    animation: pop var(--gentle) ease-out;
  }
  .faded {
    opacity: 0.3;
  }
  rect {
    fill: var(--surface);
    stroke: var(--ink);
    stroke-width: 1.2;
  }
  .target {
    fill: var(--group-tint);
    stroke: var(--group);
    stroke-width: 0.4;
    stroke-dasharray: 0.8 1;
  }
  .attempt {
    stroke: var(--group);
    stroke-width: 0.7;
  }
  .loser {
    fill: var(--surface);
    stroke: var(--group);
    stroke-width: 1.2;
  }
  .cross {
    stroke: var(--group-line);
    stroke-width: 1.4;
  }
  .casing {
    stroke: #0f172a;
    stroke-width: 2.2;
  }
  .glyph {
    stroke: #ffffff;
    stroke-width: 1.1;
  }
  @keyframes pop {
    from {
      scale: 0.2;
    }
  }
</style>
