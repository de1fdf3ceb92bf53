<script lang="ts">
  import type { Panels } from '#shared/boards/canvas/panels.ts';
  import type { Picture } from '#shared/boards/canvas/picture.ts';
  import { promisedTwice } from '#shared/boards/canvas/strokes.ts';
  import type { World } from '#shared/engine/api.ts';
  import BitmapGrid from './BitmapGrid.svelte';
  import CanvasGrid from './CanvasGrid.svelte';
  import { liveCells } from './live-cells.ts';
  import { coloursOf, statusOf } from './marks.ts';
  import { t } from './messages.ts';
  import { areaStyle, type PictureLayout } from './picture-layout.ts';
  import RevealEffects from './RevealEffects.svelte';
  import { sideMarksOf } from './side-marks.ts';
  import Tear from './Tear.svelte';
  import Totals from './Totals.svelte';

  /** One picture while the copies agree. A partition tears it into one for each side. */
  type Props = {
    readonly pictures: Panels;
    readonly picture: Picture;
    readonly layout: PictureLayout;
    /** A running cluster, whose new strokes are drawn in every frame. Without one, the pictures are SVG. */
    readonly world?: World | null;
    /** How many cases of harm the reveal has shown so far; null unless it is playing. */
    readonly counted?: number | null;
    readonly isHidden?: boolean;
    /** Whether the totals say whose they are. */
    readonly areTotalsNamed?: boolean;
  };
  const {
    pictures,
    picture,
    layout,
    world = null,
    counted = null,
    isHidden = false,
    areTotalsNamed = true,
  }: Props = $props();

  const { panels, strokes, harm, openWays } = $derived(pictures);
  const { size } = $derived(picture);
  const isWhole = $derived(pictures.state === 'whole');
  // After the reveal, only cells whose promises are both still open.
  const twice = $derived(
    promisedTwice(strokes.filter((stroke) => statusOf({ ...stroke, waitedMs: 0 }) === 'yours')),
  );
</script>

{#each panels as panel, i (i)}
  {@const { marks, totals } = sideMarksOf(pictures, panel, twice, counted)}
  {@const counts = { painted: panel.cells.filter(({ length }) => length > 0).length, cells: size * size }}
  {@const [area, totalsArea, gap] = [layout.pictures[i], layout.totals[i], layout.gaps[i - 1]]}
  {@const isCovered = isWhole && i > 0}
  <!-- The copies lie on top of each other while they agree, so that a cut can pull them apart. -->
  <div
    class="copy"
    class:covered={isCovered}
    role="img"
    aria-hidden={isCovered}
    aria-label={isHidden
      ? t('hidden')
      : isWhole
        ? t('picture', counts)
        : t('copy', { ...counts, side: panel.name })}
    data-copy={panel.name}
    style={area && areaStyle(area)}
  >
    {#if isHidden}
      <p class="centered">{t('hidden')}</p>
    {:else if world === null}
      <CanvasGrid {size} colours={coloursOf(panel.cells)} {marks} isDimmed={harm !== null} />
    {:else}
      {@const readCells = isCovered ? () => panel.cells : liveCells(world, panel, picture)}
      <BitmapGrid {size} {readCells} {marks} isDimmed={harm !== null} />
      {#if harm !== null && counted !== null && !isCovered}<RevealEffects {harm} {counted} {size} />{/if}
    {/if}
  </div>
  {#if totalsArea !== undefined}
    <div style={areaStyle(totalsArea)}>
      <Totals
        {panel}
        {totals}
        style={layout.totalsStyle}
        rival={panels[(i + 1) % panels.length]?.group ?? ''}
        isNamed={areTotalsNamed}
      />
    </div>
  {/if}
  {#if pictures.state === 'cut' && gap !== undefined}
    {@const openWay = openWays[i - 1] ?? null}
    {@const [left, right] = [panels[i - 1]?.name ?? '', panel.name]}
    <div class="tear" style={areaStyle(gap)}>
      <Tear
        {openWay}
        label={t('oneWay', openWay === 'left' ? { from: right, to: left } : { from: left, to: right })}
      />
    </div>
  {/if}
{/each}

<style>
  div {
    --duration: calc(3 * var(--glide, 0s));
    position: absolute;
    top: 0;
    left: 0;
  }
  .copy {
    transition:
      translate var(--duration),
      width var(--duration),
      height var(--duration),
      visibility var(--duration);
  }
  .copy:first-child {
    z-index: 1;
  }
  .covered {
    visibility: hidden;
  }
  p {
    height: 100%;
    border-radius: 0.3em;
    background: var(--sunken);
  }
</style>
