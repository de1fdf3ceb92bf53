<script lang="ts">
  import { cellsOf, columnsOf, rowsOf } from '../../../../features/slides/comparison.ts';
  import type { ContentOf } from '../../../../features/slides/content.ts';
  import Picture from '../../../../features/slides/Picture.svelte';
  import Verdict from '../../../../features/slides/Verdict.svelte';
  import { narrate } from '../../../../ui/narration.ts';
  import { runLabel } from '../own-labels.ts';
  import Lead from './Lead.svelte';
  import Term from './Term.svelte';

  /** A card for each run, since a phone has no room for columns. Runs without pictures that end alike share one. */
  const { content }: { readonly content: ContentOf<'compare'> } = $props();

  const columns = $derived(columnsOf(content.checks));
  const runs = $derived(
    content.runs.map((run) => ({ ...run, label: runLabel(run.label, run.isUnnamedOwnRun) })),
  );
  const cards = $derived(
    runs.every(({ scene }) => scene !== null)
      ? runs.map((run) => ({ labels: [run.label], cells: cellsOf(run), scene: run.scene }))
      : rowsOf(runs).map((row) => ({ ...row, scene: null })),
  );
</script>

<Lead text={content.caption}>
  {#if content.outcome !== null}<p class="outcome" dir="auto">{content.outcome}</p>{/if}
</Lead>
<div data-area="detail" {@attach narrate}>
  <div class="runs v-stack">
    {#each cards as { labels, cells, scene }, i (i)}
      <section class="card">
        <h3 dir="auto">{labels.join(' · ')}</h3>
        {#if scene !== null}<div class="picture"><Picture {scene} /></div>{/if}
        {#each cells as cell, j (j)}<p class="check">
            <bdi class="text-soft">{columns[j]}</bdi>
            <Verdict {cell} />
          </p>{/each}
      </section>
    {/each}
  </div>
  {#if content.term !== null}<Term term={content.term} />{/if}
</div>

<style>
  .outcome {
    color: var(--accent);
    font-weight: 720;
  }
  .runs {
    grid-template-columns: repeat(auto-fit, minmax(min(20rem, 100%), 1fr));
  }
  .card {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    gap: 0.2em;
    padding: 0.5em 0.7em;
  }
  h3 {
    font-size: 1em;
  }
  .picture {
    height: 16rem;
    font-size: var(--text-s);
  }
  .check {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 0 0.6em;
  }
</style>
