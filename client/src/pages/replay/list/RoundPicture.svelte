<script lang="ts">
  import type { StoryRound } from '#shared/story/model.ts';
  import { t as canvasText } from '../../../diagrams/canvas/messages.ts';
  import StampGrid from '../../../diagrams/canvas/StampGrid.svelte';
  import { afterHeal } from '../../../features/story/round-pictures.ts';

  /** A round's picture at its reveal. */
  let { round }: { readonly round: StoryRound } = $props();
</script>

{#if round.isHidden}
  <p class="centered text-soft">{canvasText('hidden')}</p>
{:else}
  <StampGrid size={round.picture.size} label="" isFaded={false} {...afterHeal(round, null)} />
{/if}

<style>
  p {
    height: 100%;
    padding: 1em;
    border-radius: var(--radius-m);
    background: var(--sunken);
    font-size: max(1em, var(--text-xs));
    text-align: center;
  }
</style>
