<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import { capEvidenceOf } from '../../../../shared/analysis/trade-off.ts';
  import type { ActResult } from '../../../../shared/wire/act-result.ts';
  import Results from '../../features/results/Results.svelte';
  import { capConclusion } from '../../features/results/trade-off-text.ts';
  import Canvas from '../../features/slides/Canvas.svelte';
  import Fitted from '../../features/slides/Fitted.svelte';
  import { reviewClass, SHOWN_RUNS_MAX, type ClassReview } from './class-review.ts';
  import TradeOffColumn from './TradeOffColumn.svelte';
  import { t } from './messages.ts';
  import { factText, phaseTitle } from '../../text/narrative/fact-text.ts';

  /** The end of a class without lessons: what each system kept and paid or, failing that, the counts of its writes. */
  type Props = { readonly results: readonly ActResult[]; readonly replays: Snippet };
  const { results, replays }: Props = $props();

  let review = $state.raw<ClassReview | null>(null);
  /** The same results arrive again with every change to the classroom. */
  const resultCount = $derived(results.length);
  $effect(() => {
    const count = resultCount;
    void untrack(() => reviewClass(results)).then((found) => {
      if (count === resultCount) review = found;
    });
  });

  const { runs, story } = $derived(review ?? { runs: [], story: [] });
  const evidence = $derived(capEvidenceOf(runs.map(({ tradeOff }) => tradeOff)));
  const omitted = $derived(results.length - (runs.length > 0 ? runs.length : SHOWN_RUNS_MAX));
</script>

<Canvas>
  <div class="ending">
    <h1>{t('over')}</h1>
    <Fitted>
      {#if runs.length === 0 && story.length === 0}
        <Results acts={results.slice(-SHOWN_RUNS_MAX).map((result) => [result])} links={false} />
      {:else}
        <div class="columns">
          {#each runs as run (run.result.recording)}<TradeOffColumn {run} />{/each}
          {#if story.length > 0}
            <dl>
              {#each story as { from, phase, fact } (from)}
                <dt>{phaseTitle(phase)}</dt>
                <dd>{factText(fact)}</dd>
              {/each}
            </dl>
          {/if}
        </div>
      {/if}
    </Fitted>
    <footer>
      <p class="conclusion" role="status">
        {#if review === null}{t('reviewing')}{:else if evidence !== null}{capConclusion(evidence)}{/if}
      </p>
      <div class="replays">
        <h2>{t('replays')}</h2>
        {#if omitted > 0}<p>{t('moreRuns', { count: omitted })}</p>{/if}
      </div>
      {@render replays()}
    </footer>
  </div>
</Canvas>

<style>
  .ending {
    display: grid;
    grid-template: auto minmax(0, 1fr) auto / minmax(0, 1fr);
    gap: 0.7em;
  }
  h1 {
    font-size: 2em;
    font-weight: 780;
    letter-spacing: -0.025em;
  }
  .columns {
    display: grid;
    grid-template-rows: auto 1fr 1fr;
    grid-auto-columns: minmax(0, 1fr);
    grid-auto-flow: column;
    gap: 0.5em 0.7em;
  }
  dl {
    display: grid;
    grid-area: span 3 / span 2;
    grid-template-columns: auto minmax(0, 1fr);
    align-content: center;
    gap: 0.5em 0.7em;
    padding-left: 0.7em;
    font-size: 1.1em;
  }
  dt {
    color: var(--accent);
    font-weight: 700;
  }
  footer {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto 6.8em;
    align-items: center;
    gap: 0.7em;
  }
  .conclusion {
    font-size: 1.35em;
    font-weight: 750;
  }
  .replays {
    text-align: end;
  }
  h2 {
    font-size: 1.1em;
  }
</style>
