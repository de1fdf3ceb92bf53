<script lang="ts">
  import type { Chapter } from '#shared/story/model.ts';
  import MomentFigure from '../../../features/story/figures/MomentFigure.svelte';
  import { isOnBoard } from './chapter-text.ts';
  import ClusterSymbol from './ClusterSymbol.svelte';
  import ComparisonPicture from './ComparisonPicture.svelte';
  import ReadsPicture from './ReadsPicture.svelte';
  import RoundPicture from './RoundPicture.svelte';
  import ShopPicture from './ShopPicture.svelte';

  /** A chapter at a glance, from what its story has stored. */
  let { chapter }: { readonly chapter: Chapter } = $props();

  /** Runs begin and end on a healthy network, so the middle says most. */
  const moment = $derived(
    'moments' in chapter ? chapter.moments[Math.floor(chapter.moments.length / 2)] : undefined,
  );
</script>

{#if chapter.kind === 'round' && chapter.round !== null}
  <RoundPicture round={chapter.round} />
{:else if chapter.kind === 'comparison'}
  <ComparisonPicture {chapter} />
{:else if isOnBoard(chapter, 'reads')}
  <ReadsPicture summary={chapter.content} />
{:else if isOnBoard(chapter, 'shop')}
  <ShopPicture result={chapter.content.result} design={chapter.content.trip.design} />
{:else if moment !== undefined}
  <div class="scene"><MomentFigure {moment} isStill /></div>
{:else}
  <ClusterSymbol />
{/if}

<style>
  .scene {
    --scene-height: 100cqw;
    --scene-text: 4cqw;
  }
</style>
