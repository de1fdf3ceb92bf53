<script lang="ts">
  import type { Snippet } from 'svelte';

  /** An original and its translation: in two columns, or one above the other on a phone. */
  let { children }: { readonly children: Snippet } = $props();
</script>

<div class="break-anywhere">{@render children()}</div>

<style>
  div {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(15rem, 100%), 1fr));
    align-items: start;
    gap: var(--space-1) var(--space-4);
  }
</style>
