<script lang="ts">
  import type { Snippet } from 'svelte';

  /** Gives a height to a figure that fills its box, as it does on the wall. `height` is in em, for an upright phone. */
  const { height = 24, children }: { readonly height?: number; readonly children: Snippet } = $props();
</script>

<div class="scene" style:--needed="{height}em">{@render children()}</div>

<style>
  .scene {
    display: grid;
    flex: 1 0 auto;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    min-height: var(--picture-least, var(--needed));
    font-size: var(--picture-text, 0.875em);
    overflow-wrap: normal;
  }
</style>
