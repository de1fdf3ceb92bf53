<script lang="ts">
  import type { Snippet } from 'svelte';

  /** A sentence in the middle of an empty wall. */
  const { children }: { readonly children: Snippet } = $props();
</script>

<main>{@render children()}</main>

<style>
  main {
    display: grid;
    gap: 4vh;
    place-content: center;
    place-items: center;
    height: 100%;
    padding: 4vw;
    font-size: 6vh;
    font-weight: 700;
    text-align: center;
  }
</style>
