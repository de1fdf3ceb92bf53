<script lang="ts">
  import { fetchActs } from '../../net/acts.ts';
  import Results from './Results.svelte';

  /** How a class went that has ended, as soon as the server can say; nothing where it cannot. */
  type Props = { readonly code: string };
  let { code }: Props = $props();
  const acts = $derived(fetchActs(code));
</script>

{#await acts then known}
  {@const results = known.flat()}
  <!-- The way to a single replay is beside this already. -->
  {#if results.length > 0}
    <Results acts={known} links={results.length > 1 || (results[0]?.clusters ?? 1) > 1} />
  {/if}
{/await}
