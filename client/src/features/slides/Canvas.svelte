<script lang="ts">
  import type { Snippet } from 'svelte';

  /** Fills its box and sets the font size from it: 1em, or `--unit`, is 24 px at 1280×720. */
  const { children }: { readonly children: Snippet } = $props();
</script>

<div class="box"><div class="canvas">{@render children()}</div></div>

<style>
  .box {
    width: 100%;
    height: 100%;
    container-type: size;
  }
  .canvas {
    --unit: min(3.334cqh, 2.15cqw);
    position: relative;
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    height: 100%;
    padding: 0.55em 1.3em 0.5em;
    overflow: hidden;
    background: var(--ground);
    color: var(--ink);
    font-size: var(--unit);
    line-height: 1.25;
    text-align: start;
  }
  /* Homework on a phone. Slides stack their columns under the same condition. */
  @container (orientation: portrait) and (max-width: 32rem) {
    .canvas {
      --unit: min(2.8cqh, 4.11cqw);
      --headline-room: 1.4;
      padding-inline: 0.6em;
    }
  }
</style>
