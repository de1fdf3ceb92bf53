<script lang="ts">
  import type { Snippet } from 'svelte';

  /** The buttons of a dialog that may be longer than the window. They stay in view. */
  let { children }: { readonly children: Snippet } = $props();
</script>

<div class="h-wrap">{@render children()}</div>

<style>
  div {
    position: sticky;
    bottom: 0;
    padding-block: var(--space-2);
    background: var(--surface);
  }
</style>
