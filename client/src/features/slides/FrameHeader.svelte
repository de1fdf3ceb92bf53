<script lang="ts">
  import type { Snippet } from 'svelte';
  import { isSolo } from '../../ui/site.ts';
  import Fitted from './Fitted.svelte';
  import FrameHeadline, { type FrameHeadlineText } from './FrameHeadline.svelte';
  import FrameJoin from './FrameJoin.svelte';
  import type { JoinDetails } from './join-details.ts';

  /** The top of the frame. Its height is fixed, so that the content stays where it is whatever the text. */
  type Props = {
    /** Where the class is. */
    readonly where: readonly string[];
    /** `share` runs from 0 to 1. Without a label the line only repeats `where`. */
    readonly progress?: { readonly share: number; readonly label?: string } | null;
    /** A slide sets its own, which may need the whole width and several lines. The header is then one line. */
    readonly headline?: FrameHeadlineText | undefined;
    /** Gives a long headline more lines. */
    readonly isTall?: boolean;
    readonly join?: JoinDetails | null;
    /** Takes the place of `join`. */
    readonly corner?: Snippet | undefined;
    /** A small control in the margin. */
    readonly control?: Snippet | undefined;
    /** Time stands still, and everybody should look up. */
    readonly isPaused?: boolean;
    readonly isPage?: boolean;
    /** Makes the header a region of this name, whose headline is read aloud when it changes. */
    readonly statusLabel?: string;
  };
  const {
    where,
    progress = null,
    headline,
    isTall = false,
    join = null,
    corner,
    control,
    isPaused = false,
    isPage = false,
    statusLabel,
  }: Props = $props();

  const isCompact = $derived(headline === undefined);
  const places = $derived(where.filter((place) => place !== ''));
</script>

{#snippet whereabouts()}
  <p class={['where', { truncate: isCompact }]}>
    {#each places as place, index (index)}{index > 0 ? ' · ' : ''}<bdi>{place}</bdi>{/each}
  </p>
{/snippet}

<svelte:element
  this={isPage ? 'header' : 'div'}
  class={['header', { isCompact, isTall, isPaused }]}
  role={statusLabel === undefined ? undefined : 'region'}
  aria-label={statusLabel}
  data-slide-header
>
  {#if progress !== null}
    <div
      class="progress"
      role={progress.label === undefined ? undefined : 'img'}
      aria-label={progress.label}
      style:width="{100 * progress.share}%"
    ></div>
  {/if}
  {#if headline === undefined}
    {@render whereabouts()}
  {:else}
    <Fitted>{@render whereabouts()}</Fitted>
    <div class="lines" role={statusLabel === undefined ? undefined : 'status'}>
      <FrameHeadline {headline} level={isPage ? 1 : 2} isNarrow={corner !== undefined} />
    </div>
  {/if}
  {#if corner !== undefined}
    <div class="corner">{@render corner()}</div>
  {:else if join !== null && !isSolo}
    <div class="join"><FrameJoin {join} {isCompact} /></div>
  {/if}
  {#if control !== undefined}<div class="control">{@render control()}</div>{/if}
</svelte:element>

<style>
  .header {
    position: relative;
    display: grid;
    grid-template: 1.1em minmax(0, 1fr) auto / minmax(0, 1fr) auto;
    height: 5.98em;
    padding: 0.7em var(--margin) 0.45em;
  }
  /* A sentence of two lines begins beside the QR code. */
  .header:has(.join) {
    --sentence-gap: 3.8em;
  }
  .isTall {
    height: 9.5em;
  }
  .isCompact {
    grid-template: minmax(0, 1fr) / minmax(0, 1fr) fit-content(55%);
    height: 2em;
    padding-block: 0.4em 0;
  }
  .isPaused {
    background: linear-gradient(var(--accent-tint) 85%, transparent);
  }
  .progress {
    position: absolute;
    inset: 0 auto auto 0;
    border-top: 0.22em solid var(--accent);
    transition: width var(--gentle);
  }
  .where {
    align-self: center;
    color: var(--accent);
    font-size: var(--type-s);
    font-weight: 650;
    line-height: 1.2;
  }
  .lines {
    display: contents;
  }
  .join,
  .corner {
    grid-area: 1 / 2 / 3;
    margin-inline-start: 0.8em;
  }
  .corner {
    grid-row-end: -1;
    align-self: center;
  }
  .isCompact .join {
    grid-row-end: auto;
  }
  .control {
    position: absolute;
    inset: 0.7em 0 auto auto;
    width: var(--margin);
  }
</style>
