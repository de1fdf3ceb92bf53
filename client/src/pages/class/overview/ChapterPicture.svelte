<script lang="ts">
  import { finishedRoundOf } from '#shared/story/chapter-scope.ts';
  import type { ActChapter } from '#shared/story/model.ts';
  import { pagesOf } from '#client/src/features/story/boards/boards.ts';
  import RoundPicture from '#client/src/features/story/figures/RoundPicture.svelte';
  import type { Figure } from '#client/src/features/story/step.ts';
  import StepFigure from '#client/src/features/story/StepFigure.svelte';
  import ClusterSymbol from '../ClusterSymbol.svelte';
  import Miniature from './Miniature.svelte';

  /** A chapter at a glance: the story's picture of its result, in miniature. */
  let { chapter }: { readonly chapter: ActChapter } = $props();

  const round = $derived(finishedRoundOf(chapter));
  const figure = $derived.by((): Figure | null => {
    if (chapter.kind === 'board') return pagesOf(chapter)?.result(chapter.content) ?? null;
    if (chapter.kind === 'comparison') return { kind: 'comparison', chapter, own: null };
    // Runs begin and end on a healthy network, so the middle says most.
    const moment = 'moments' in chapter ? chapter.moments[Math.floor(chapter.moments.length / 2)] : undefined;
    return moment === undefined ? null : { kind: 'moment', moment };
  });
</script>

{#if round !== null}
  <RoundPicture kind="result" {round} own={null} />
{:else if figure === null}
  <ClusterSymbol />
{:else if figure.kind === 'moment'}
  <div class="scene"><StepFigure {figure} isStill isWide={false} /></div>
{:else}
  <Miniature {figure} />
{/if}

<style>
  .scene {
    --scene-height: 100cqw;
    --scene-text: 4cqw;
  }
</style>
