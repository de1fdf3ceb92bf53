<script lang="ts">
  import CompareCards from './CompareCards.svelte';
  import CompareTable from './CompareTable.svelte';
  import { columnsOf } from './comparison.ts';
  import type { ContentOf } from './content.ts';
  import Fitted from '../frame/Fitted.svelte';

  const { content }: { readonly content: ContentOf<'compare'> } = $props();

  const { runs } = $derived(content);
  const columns = $derived(columnsOf(content.checks));
</script>

<Fitted>
  {#if runs.every(({ scene }) => scene !== null)}
    <CompareCards {columns} {runs} />
  {:else}
    <CompareTable {columns} {runs} />
  {/if}
</Fitted>
