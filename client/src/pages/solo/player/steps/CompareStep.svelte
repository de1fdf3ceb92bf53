<script lang="ts">
  import { cellsOf, columnsOf, rowsOf } from '#client/src/features/slides/comparison.ts';
  import type { ContentOf } from '#client/src/features/slides/content.ts';
  import Verdict from '#client/src/features/slides/Verdict.svelte';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import { narrate } from '#client/src/ui/narration.ts';
  import { runLabel } from '../own-labels.ts';
  import Step from '../Step.svelte';
  import Headline from './Headline.svelte';
  import Outcome from './Outcome.svelte';
  import ScenePicture from './ScenePicture.svelte';
  import Term from './Term.svelte';

  /** A card for each run, since a phone has no room for columns. Runs without pictures that end alike share one. */
  const { content }: { readonly content: ContentOf<'compare'> } = $props();

  const columns = $derived(columnsOf(content.checks));
  const runs = $derived(
    content.runs.map((run) => ({ ...run, label: runLabel(run.label, run.isUnnamedOwnRun) })),
  );
  const hasPictures = $derived(runs.every(({ scene }) => scene !== null));
  const cards = $derived(
    hasPictures
      ? runs.map((run) => ({ labels: [run.label], cells: cellsOf(run), scene: run.scene }))
      : rowsOf(runs).map((row) => ({ ...row, scene: null })),
  );
</script>

{#snippet outcome()}<Outcome text={content.outcome ?? ''} />{/snippet}
{#snippet closing()}
  {#if content.term !== null}<Term term={content.term} />{/if}
{/snippet}

<Step
  outcome={content.outcome === null ? undefined : outcome}
  closing={content.term === null ? undefined : closing}
>
  {#snippet lead()}<Headline text={content.caption} />{/snippet}
  {#snippet picture()}
    <div class={['runs v-stack', { pictured: hasPictures }]} {@attach narrate}>
      {#each cards as { labels, cells, scene }, i (i)}
        <section class="card">
          <h3><LessonText text={labels.join(' · ')} /></h3>
          {#if scene !== null}<ScenePicture {scene} />{/if}
          {#each cells as cell, j (j)}
            <p class="check">
              <bdi class="text-soft"><LessonText text={columns[j] ?? ''} inline /></bdi>
              <Verdict {cell} />
            </p>
          {/each}
        </section>
      {/each}
    </div>
  {/snippet}
</Step>

<style>
  .runs {
    grid-template-columns: repeat(auto-fit, minmax(min(20rem, 100%), 1fr));
  }
  .pictured {
    --picture-text: 0.875rem;
    flex: 1 0 auto;
  }
  .card {
    display: flex;
    flex-direction: column;
    gap: 0.2em;
    min-width: 0;
    padding: 0.5em;
  }
  h3 {
    font-size: 1em;
  }
  .check {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 0 0.6em;
  }
</style>
