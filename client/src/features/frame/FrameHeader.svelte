<script lang="ts">
  import type { Snippet } from 'svelte';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import { isSolo } from '#client/src/ui/site.ts';
  import Fitted from './Fitted.svelte';
  import type { FrameHeadlineText, HeaderSize } from './frame-headline.ts';
  import FrameHeadline from './FrameHeadline.svelte';
  import FrameJoin from './FrameJoin.svelte';
  import type { JoinDetails } from './join-details.ts';

  /** The top of the frame. Its height is fixed, so that the content stays where it is whatever the text. */
  type Props = {
    /** Where the class is. */
    readonly where: readonly string[];
    /** `share` runs from 0 to 1. Without a label the line only repeats `where`. */
    readonly progress?: { readonly share: number; readonly label?: string } | null;
    readonly headline: FrameHeadlineText;
    readonly size?: HeaderSize;
    /** A lesson's text is its author's, so there is room for a second line. It is read aloud when it changes. */
    readonly isSlide?: boolean;
    readonly join?: JoinDetails | null;
    /** Takes the place of `join`. */
    readonly corner?: Snippet | undefined;
    /** A small control in the margin. */
    readonly control?: Snippet | undefined;
    /** Time is paused, and everybody should look up. */
    readonly isPaused?: boolean;
    readonly isPage?: boolean;
    /** Makes the header a region of this name, whose headline is read aloud when it changes. */
    readonly statusLabel?: string;
  };
  const {
    where,
    progress = null,
    headline,
    size = 'usual',
    isSlide = false,
    join = null,
    corner,
    control,
    isPaused = false,
    isPage = false,
    statusLabel,
  }: Props = $props();

  const places = $derived(where.filter((place) => place !== ''));
</script>

<svelte:element
  this={isPage ? 'header' : 'div'}
  class={['header', size, { isSlide, isPaused }]}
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
  <Fitted>
    <p class="where">
      {#each places as place, index (index)}
        {index > 0 ? ' · ' : ''}<bdi>
          <LessonText text={place} inline />
        </bdi>
      {/each}
    </p>
  </Fitted>
  <div
    class="lines"
    role={statusLabel === undefined ? undefined : 'status'}
    aria-live={isSlide ? 'polite' : undefined}
  >
    {#if headline.isInContent === true}
      <h2 class="unseen"><LessonText text={headline.text} inline /></h2>
    {:else}
      <FrameHeadline {headline} level={isPage ? 1 : 2} isNarrow={corner !== undefined} {isSlide} />
    {/if}
  </div>
  {#if corner !== undefined}
    <div class="corner">{@render corner()}</div>
  {:else if join !== null && !isSolo}
    <div class="join"><FrameJoin {join} /></div>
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
  .isSlide {
    --sentence-height: 2.35em;
    height: 6.67em;
    padding-bottom: 0.35em;
  }
  .isSlide.roomy {
    --sentence-height: 3.5em;
    height: 8.05em;
  }
  .tall {
    height: 9.5em;
  }
  .isSlide.tall {
    --sentence-height: 4.7em;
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
  .control {
    position: absolute;
    inset: 0.7em 0 auto auto;
    width: var(--margin);
  }
  @container (orientation: portrait) and (max-width: 32rem) {
    .isSlide {
      --sentence-height: 4.7em;
      grid-template-rows: 2.2em minmax(0, 1fr) auto;
      height: 10.4em;
      padding-top: 0.4em;
    }
    .isSlide:is(.roomy, .tall) {
      --sentence-height: 7em;
      height: 14em;
    }
    .isSlide :is(.join, .corner) {
      grid-row-end: 2;
    }
  }
  /* A right-to-left headline begins at the corner, and must not run into the class code. */
  .lines:not(:last-child) :global(.text[dir='rtl']) {
    padding-inline-start: 0.6em;
  }
</style>
