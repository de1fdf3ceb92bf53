<script lang="ts">
  import type { Plot, Summary } from '#shared/boards/reads/model.ts';
  import ResultPlot from '../../../boards/reads/ResultPlot.svelte';
  import ResultTable from '../../../boards/reads/ResultTable.svelte';

  /** Gives the wall's result a height. Like the wall, it shows the totals of a round that has no plot. */
  type Props = { readonly summary: Summary; readonly plot: Plot | null; readonly isWide?: boolean };
  const { summary, plot, isWide = false }: Props = $props();
</script>

<div class={{ isWide, hasPlot: plot !== null }}>
  {#if plot === null}<ResultTable {summary} />{:else}<ResultPlot {plot} {summary} />{/if}
</div>

<style>
  div {
    position: relative;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    font-size: var(--type-s);
  }
  .hasPlot {
    height: 22em;
  }
  .isWide.hasPlot {
    height: 20em;
  }
</style>
