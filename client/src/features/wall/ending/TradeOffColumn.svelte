<script lang="ts">
  import { guaranteeLines } from '../../story/trade-off-text.ts';
  import type { ClosingRun } from './closing-runs.ts';
  import { t } from '../messages.ts';

  /** What one system kept and paid. It takes three rows of its parent's grid. */
  const { run }: { readonly run: ClosingRun } = $props();

  const clusters = $derived(run.totals?.clusters ?? 1);
</script>

<section aria-label="{run.system}, {run.workload}">
  <div>
    <h2 lang="en">{run.system}</h2>
    <span class="text-soft"
      ><span class="text-soft" lang="en">{run.workload}</span>{clusters > 1
        ? ` · ${t('clusterOf', { number: 1, of: clusters })}`
        : ''}</span
    >
  </div>
  {#each guaranteeLines(run.tradeOff) as { result, title, evidence } (title)}
    <p class={result}><b>{title}</b> {evidence}</p>
  {/each}
</section>

<style>
  section {
    display: grid;
    grid-row: span 3;
    grid-template-rows: subgrid;
  }
  h2 {
    font-size: var(--type-l);
  }
  p {
    padding: 0.5em 0.6em;
    border: 0.1em solid var(--line);
    border-radius: 0.5em;
    font-size: var(--type-m);
    white-space: pre-line;
  }
  b {
    display: block;
    margin-bottom: 0.15em;
    color: var(--tone, var(--ink-soft));
    font-size: var(--type-l);
    line-height: 1.1;
  }
  .kept {
    --tone: var(--ok);
    border-color: var(--tone);
    background: var(--ok-tint);
  }
  .given-up {
    --tone: var(--fail);
    border: 0.1em dashed var(--tone);
    background: var(--fail-tint);
  }
</style>
