<script lang="ts">
  import type { Snippet } from 'svelte';

  /** A sentence in the middle of an empty wall. */
  const { children }: { readonly children: Snippet } = $props();
</script>

<main class="centered">{@render children()}</main>

<style>
  main {
    gap: 4vh;
    place-content: center;
    height: 100%;
    padding: 4vw;
    font-size: 6vh;
    font-weight: 700;
    text-align: center;
  }
</style>
