<script lang="ts">
  import type { Snippet } from 'svelte';

  /** Fields side by side, on as many lines as they need. */
  let { children }: { readonly children: Snippet } = $props();
</script>

<div>{@render children()}</div>

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    align-items: end;
    gap: var(--space-2);
  }
</style>
