<script lang="ts">
  import type { Snippet } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';

  /** Fills the window with three rows: a bar, the wall and a timeline. Its content learns whether it is sideways. */
  const { children }: { readonly children: Snippet<[isWide: boolean]> } = $props();

  const wide = new MediaQuery('(min-aspect-ratio: 1/1)');
</script>

<div>{@render children(wide.current)}</div>

<style>
  div {
    display: grid;
    grid-template: auto minmax(0, 1fr) auto / minmax(0, 1fr);
    height: 100vh;
    height: 100dvh;
  }
</style>
