<script lang="ts">
  import type { Panel, Panels } from '../../../../shared/canvas/panels.ts';
  import { promisedTwice } from '../../../../shared/canvas/strokes.ts';
  import CanvasGrid from './CanvasGrid.svelte';
  import { coloursOf, statusOf, type Mark } from './marks.ts';
  import Totals from './Totals.svelte';
  import { pictureWords as words } from './words.ts';

  /** One picture while the copies agree. A partition tears it into one for each side. Lengths are in em. */
  type Props = Panels & {
    readonly size: number;
    readonly width: number;
    readonly height: number;
    readonly isHidden: boolean;
    /** The stage's own partition already runs between the pictures. */
    readonly isCutDrawn: boolean;
  };
  const { panels, state: network, strokes, size, width, height, isHidden, isCutDrawn }: Props = $props();

  const TOTALS = { width: 7.6, widthMax: 14.5, height: 6.2 };
  const GAP = 0.9;
  const ZIGZAG = Array.from({ length: 19 }, (_, i) => `${i % 2 === 0 ? 0.2 : 0.8},${i}`).join(' ');

  const column = $derived(width / Math.max(1, panels.length));
  const sideIfBelow = $derived(Math.min(height - TOTALS.height, column - 2 * GAP));
  const sideIfBeside = $derived(
    panels.length > 2 ? 0 : Math.min(height - 0.6, width / 2 - TOTALS.width - GAP),
  );
  const areTotalsBeside = $derived(sideIfBeside >= 0.8 * sideIfBelow);
  const side = $derived(Math.max(1, areTotalsBeside ? sideIfBeside : sideIfBelow));
  const isWhole = $derived(network === 'whole');
  const twice = $derived(promisedTwice(strokes.filter((stroke) => statusOf(stroke) === 'yours')));

  function pictureLeft(i: number): number {
    if (isWhole) return (width - side) / 2;
    if (areTotalsBeside) return i === 0 ? width / 2 - GAP - side : width / 2 + GAP;
    return (i + 0.5) * column - side / 2;
  }

  function totalsStyle(i: number): string {
    if (!areTotalsBeside) return `translate: ${i * column}em ${side + 0.5}em; width: ${column}em`;
    const room = Math.min(TOTALS.widthMax, pictureLeft(0));
    const left = i === 0 ? pictureLeft(i) - room : pictureLeft(i) + side;
    return `translate: ${left}em 0; width: ${room}em`;
  }

  function marksOf(panel: Panel): Mark[] {
    return (isWhole ? strokes : panel.strokes).flatMap((stroke): Mark[] => {
      const { cell, group } = stroke;
      const kind = statusOf(stroke);
      if (twice.has(cell)) return [{ cell, kind: 'twice', group }];
      const isAttempt = (kind === 'error' || kind === 'waiting') && panel.cells[cell]?.length === 0;
      return isAttempt || kind === 'lost' || kind === 'conflicting' ? [{ cell, kind, group }] : [];
    });
  }
</script>

{#each panels as panel, i (i)}
  {@const painted = panel.cells.filter(({ length }) => length > 0).length}
  <!-- The copies lie on top of each other while they agree, so that a cut can pull them apart. -->
  <div
    class="copy"
    class:covered={isWhole && i > 0}
    role="img"
    aria-label={isHidden ? words.hidden : words.picture(isWhole ? null : panel.name, painted, size * size)}
    style="translate: {pictureLeft(i)}em 0.1em; width: {side}em; height: {side}em"
  >
    {#if isHidden}<p>{words.hidden}</p>{:else}<CanvasGrid
        {size}
        colours={coloursOf(panel.cells)}
        marks={marksOf(panel)}
      />{/if}
  </div>
  <div class="totals" style={totalsStyle(i)}><Totals {panel} {twice} isCompact={!areTotalsBeside} /></div>
  {#if network === 'cut' && i > 0 && !isCutDrawn}
    <svg
      viewBox="0 0 1 18"
      preserveAspectRatio="none"
      aria-hidden="true"
      style="translate: {i * column - 0.5}em; height: {areTotalsBeside ? height : side}em"
    >
      <polyline points={ZIGZAG} />
    </svg>
  {/if}
{/each}

<style>
  div,
  svg {
    position: absolute;
    top: 0;
    left: 0;
  }
  div {
    transition:
      translate calc(3 * var(--glide, 0s)) ease-in-out,
      visibility calc(3 * var(--glide, 0s));
  }
  .copy {
    will-change: translate;
  }
  .covered {
    visibility: hidden;
  }
  .totals {
    padding-inline: 0.3em;
  }
  p {
    display: grid;
    place-items: center;
    height: 100%;
    border-radius: 0.3em;
    background: var(--sunken);
  }
  svg {
    width: 1em;
    fill: none;
    stroke: var(--fail);
    stroke-width: 0.22;
    stroke-linejoin: round;
  }
</style>
