<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import Ellipsis from '@lucide/svelte/icons/ellipsis';
  import PageThumbnail from '#client/src/features/pdf/PageThumbnail.svelte';
  import { hasPdf } from '#client/src/features/pdf/stored-pdfs.ts';
  import { t } from './messages.ts';
  import type { OverviewState } from './overview-state.svelte.ts';
  import RowFacts from './RowFacts.svelte';
  import { movesOf, showAgain } from './moves.ts';
  import { kindOf, titleOf } from './tile-text.ts';
  import TileFrame from './TileFrame.svelte';
  import TileMenu from './TileMenu.svelte';
  import type { Tile } from './tiles.ts';
  import TileText from './TileText.svelte';

  /** A slide or another part. A press shows it again if the class has seen it, and otherwise opens its menu. */
  const { overview, tile }: { readonly overview: OverviewState; readonly tile: Tile } = $props();

  const { classroom } = $derived(overview);
  const { key, state, row, slide } = $derived(tile);
  const title = $derived(titleOf(tile, classroom.isPresenting));
  const kind = $derived(kindOf(tile));
  const place = $derived(overview.placeOf(tile));
  const isSeen = $derived(state === 'shown' || state === 'running' || state === 'done');
  const stateText = $derived(t(`state.${place ?? state}`));
  const name = $derived(slide !== null || title === kind ? kind : `${kind}: ${title}`);
  const moves = $derived(movesOf(classroom, tile));
  const hasMoreButton = $derived(state === 'shown' && moves.length > 0);

  // The thumbnail is drawn again whenever one of these changes, so they are not read from the tile.
  const hash = $derived(slide?.pdf.hash);
  const half = $derived(slide?.pdf.half);
  const page = $derived(state === 'running' ? row?.lastShownPage : slide?.last);
  const mayShowPage = $derived(isSeen || !classroom.isPresenting);

  const onpress = $derived.by(() => {
    if (overview.isPresent(tile)) return () => void showAgain(classroom, null);
    return tile.state === 'shown' ? () => void showAgain(classroom, tile) : undefined;
  });
</script>

<TileFrame
  {overview}
  {key}
  {place}
  {onpress}
  label="{name} · {stateText}"
  look={isSeen ? 'shown' : state === 'to-come' ? 'to-come' : 'passed'}
  slideNumber={slide?.number}
>
  {#if hash !== undefined && page !== undefined && mayShowPage && hasPdf(hash)}
    {#if overview.drawsThumbnails}<PageThumbnail {hash} number={page} {half} />{/if}
  {:else}
    <TileText {kind} {title} />
  {/if}
  {#snippet caption()}
    <span class="about tabular" aria-hidden="true">
      {#if slide !== null}
        <b>{slide.number}</b>
      {:else if state === 'to-come' && row !== null}
        <span class="text-soft">{t('minutes', { minutes: row.minutes })}</span>
      {/if}
    </span>
    {#if place === null && state === 'shown'}
      <Check size={16} color="var(--ok)" aria-hidden="true" />
    {:else if state !== 'to-come' || place !== null}
      <span class={['truncate', place === null ? 'text-soft' : 'text-accent text-strong']} aria-hidden="true">
        {stateText}
      </span>
    {/if}
    {#if hasMoreButton}
      <button
        type="button"
        class="centered"
        tabindex={overview.tabStop === key ? 0 : -1}
        data-more
        aria-label={t('more', { title: name })}
        aria-expanded={overview.menu === key}
        onclick={() => overview.toggleMenu(key)}
      >
        <Ellipsis size={18} aria-hidden="true" />
      </button>
    {/if}
  {/snippet}
  {#snippet menu()}
    <TileMenu {overview} {title} {moves}>
      {#if row !== null}<RowFacts {classroom} {row} isOfSlide={tile.slide !== null} />{/if}
      {#if moves.length > 2}
        <p class="text-s text-soft">{t('skipText')}</p>
      {/if}
    </TileMenu>
  {/snippet}
</TileFrame>

<style>
  .about {
    flex: 1 0 auto;
  }
  button {
    flex: none;
    width: 2.5rem;
    height: 1.75rem;
    padding: 0;
    border: 0;
    border-radius: var(--radius-s);
    background: transparent;
    color: var(--ink-soft);
    cursor: pointer;
  }
  button:hover {
    background: var(--sunken);
  }
</style>
