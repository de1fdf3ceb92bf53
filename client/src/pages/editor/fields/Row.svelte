<script lang="ts">
  import type { Snippet } from 'svelte';

  /** Fields side by side, on as many lines as they need. */
  let { children }: { readonly children: Snippet } = $props();
</script>

<div class="h-wrap">{@render children()}</div>

<style>
  div {
    align-items: end;
  }
</style>
