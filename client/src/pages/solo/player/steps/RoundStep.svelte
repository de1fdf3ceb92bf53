<script lang="ts">
  import { untrack } from 'svelte';
  import type { Scene } from '../../../../../../shared/scene/model.ts';
  import { roundWords } from '../../../../features/slides/by-hand/words.ts';
  import type { ContentOf } from '../../../../features/slides/content.ts';
  import Picture from '../../../../features/slides/Picture.svelte';
  import type { Playthrough } from '../playthrough.svelte.ts';
  import { decisionScene } from '../scenes.ts';
  import { playerWords as t } from '../words.ts';
  import Lead from './Lead.svelte';

  /** A hidden scene: the picture has only what the player's node knew at its latest decision. */
  const { play, content }: { readonly play: Playthrough; readonly content: ContentOf<'round'> } = $props();

  const share = $derived(content.clusters[0]?.share ?? 0);
  const turnId = $derived(play.turnId);
  let scene = $state.raw<Scene | null>(null);

  $effect(() => {
    if (turnId === null) return;
    untrack(() => {
      const { turns, seat } = play.active;
      if (turns.turn?.open && seat.nodeView !== null) scene = decisionScene(turns.turn.open, seat.nodeView);
    });
  });
</script>

<Lead text={content.caption}>
  <div class="track" role="img" aria-label={roundWords.progress(share)}>
    <div style:width="{100 * share}%"></div>
  </div>
  <p role="status">{content.isPlaying ? t.ownView : t.roundOver}</p>
</Lead>
<div data-area="picture">
  {#if scene !== null}{#key scene}<Picture {scene} />{/key}{/if}
</div>

<style>
  [data-area='picture'] {
    --picture-min: 10rem;
  }
  .track {
    height: 0.4em;
    overflow: hidden;
    border-radius: var(--radius-pill);
    background: var(--line);
  }
  .track div {
    height: 100%;
    background: var(--accent);
    transition: width var(--gentle);
  }
  p {
    color: var(--ink-soft);
    font-size: 0.9375em;
  }
</style>
