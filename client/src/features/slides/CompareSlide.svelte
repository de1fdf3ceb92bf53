<script lang="ts">
  import Caption from './Caption.svelte';
  import CompareCards from './CompareCards.svelte';
  import CompareTable from './CompareTable.svelte';
  import { columnsOf } from './comparison.ts';
  import type { ContentOf } from './content.ts';
  import Fitted from './Fitted.svelte';
  import Headline from './Headline.svelte';
  import TermCard from './TermCard.svelte';

  const { content }: { readonly content: ContentOf<'compare'> } = $props();

  const { runs } = $derived(content);
  const hasPictures = $derived(runs.every(({ scene }) => scene !== null));
  /** Three pictures need the term's room. The result and the summary have it too. */
  const term = $derived(hasPictures && runs.length > 2 ? null : content.term);
  const columns = $derived(columnsOf(content.checks));
</script>

<div class="compare">
  {#if content.outcome === null}
    <Headline text={content.caption} height={3.8} />
  {:else}
    <Caption caption={content.caption} outcome={content.outcome} />
  {/if}
  <Fitted>
    {#if hasPictures}
      <CompareCards {columns} {runs} />
    {:else}
      <CompareTable {columns} {runs} />
    {/if}
  </Fitted>
  {#if term !== null}<TermCard {term} />{/if}
</div>

<style>
  .compare {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    gap: 0.45em;
  }
</style>
