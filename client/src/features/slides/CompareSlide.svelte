<script lang="ts">
  import CompareCards from './CompareCards.svelte';
  import CompareTable from './CompareTable.svelte';
  import { columnsOf } from './comparison.ts';
  import type { ContentOf } from './content.ts';
  import Fitted from '../frame/Fitted.svelte';
  import TermStrip from './TermStrip.svelte';

  const { content }: { readonly content: ContentOf<'compare'> } = $props();

  const { runs } = $derived(content);
  const columns = $derived(columnsOf(content.checks));
</script>

<div>
  <Fitted>
    {#if runs.every(({ scene }) => scene !== null)}
      <CompareCards {columns} {runs} />
    {:else}
      <CompareTable {columns} {runs} />
    {/if}
  </Fitted>
  {#if content.term !== null}<TermStrip term={content.term} />{/if}
</div>

<style>
  div {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    gap: 0.4em;
  }
</style>
