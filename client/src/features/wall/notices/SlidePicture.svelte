<script lang="ts">
  import FrameJoin from '../../frame/FrameJoin.svelte';
  import type { JoinDetails } from '../../frame/join-details.ts';
  import { isWallPreview } from '../../frame/preview.ts';

  /** A page of the teacher's PDF. It is black while the first page is on its way. */
  type Props = {
    readonly image: string | null;
    readonly label: string;
    /** Set where a meeting begins with this page, and so has no lobby. */
    readonly join: JoinDetails | null;
  };
  const { image, label, join }: Props = $props();

  const isPreview = isWallPreview();
</script>

<svelte:element this={isPreview ? 'div' : 'main'} class={['page', { isPreview }]} data-slide>
  {#if !isPreview}<h1 class="unseen">{label}</h1>{/if}
  {#if image !== null}<img src={image} alt={label} data-pdf-page />{/if}
  {#if join !== null}
    <div class="join"><FrameJoin {join} /></div>
  {/if}
</svelte:element>

<style>
  .page {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    /* A projector shows nothing there, so a page of any shape looks whole. */
    background: black;
  }
  .isPreview {
    background: var(--sunken);
  }
  .join {
    --type-s: 0.8em;
    justify-self: center;
    height: 4.1em;
    margin: 0.3em;
    padding: 0.3em 0.6em;
    border-radius: 0.4em;
    background: var(--surface);
    font-size: max(1rem, 4.5vh);
  }
  .isPreview .join {
    font-size: 1rem;
  }
  img {
    width: 100%;
    height: 100%;
    object-fit: contain;
  }
</style>
