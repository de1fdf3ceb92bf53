<script lang="ts">
  import type { Snippet } from 'svelte';
  import FrameHeadline, { type FrameHeadlineText } from './FrameHeadline.svelte';
  import FrameJoin from './FrameJoin.svelte';
  import Fitted from './Fitted.svelte';
  import type { JoinDetails } from './join-details.ts';

  /** What surrounds everything on the projector. It fills its box, and 1em must be 24 px at 1280×720. */
  type Props = {
    /** Where the class is, from the whole to the part. */
    readonly where: readonly string[];
    /** `share` runs from 0 to 1. Without a label the line only repeats `where`. */
    readonly progress?: { readonly share: number; readonly label?: string } | null;
    readonly headline: FrameHeadlineText;
    /** Null where nobody can join. */
    readonly join: JoinDetails | null;
    /** Time stands still, and everybody should look up. */
    readonly isPaused?: boolean;
    /** A small control in the margin. */
    readonly control?: Snippet | undefined;
    readonly children: Snippet;
  };
  const { where, progress = null, headline, join, isPaused = false, control, children }: Props = $props();
</script>

<div class="frame">
  <header class={{ isPaused }}>
    {#if progress !== null}
      <div
        class="progress"
        role={progress.label === undefined ? undefined : 'img'}
        aria-label={progress.label}
        style:width="{100 * progress.share}%"
      ></div>
    {/if}
    <Fitted><p class="where"><bdi>{where.join(' · ')}</bdi></p></Fitted>
    <FrameHeadline {headline} />
    {#if join !== null}<div class="join"><FrameJoin {join} /></div>{/if}
    {#if control !== undefined}<div class="control">{@render control()}</div>{/if}
  </header>
  <main>{@render children()}</main>
</div>

<style>
  .frame {
    --margin: 1.33em;
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    height: 100%;
  }
  /* Its height is fixed, so that the content stays where it is whatever the text. */
  header {
    position: relative;
    display: grid;
    grid-template: 1.1em minmax(0, 1fr) auto / minmax(0, 1fr) auto;
    height: 5.98em;
    padding: 0.7em var(--margin) 0.45em;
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
    color: var(--accent);
    font-size: var(--type-s);
    font-weight: 650;
    line-height: 1.2;
  }
  .join {
    grid-area: 1 / 2 / 3;
    margin-inline-start: 0.8em;
  }
  .control {
    position: absolute;
    inset: 0.7em 0 auto auto;
    width: var(--margin);
  }
  main {
    display: grid;
    grid-auto-flow: column;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    gap: 0.6em;
    margin: 0 var(--margin) 1em;
  }
</style>
