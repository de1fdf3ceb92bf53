<script lang="ts">
  import type { Snippet } from 'svelte';
  import { IMAGE_HEIGHT, IMAGE_WIDTH, PROBE_HEIGHT } from './image-size.ts';

  /** The picture at the image's size, above the probe. */
  const { picture }: { readonly picture: () => Snippet | null } = $props();

  /** It has letters from each of the font's files. */
  const PROBE_TEXT = 'Quorum 0123456789 ŁŐŘŠŽ';
</script>

<div class="picture" style:width="{IMAGE_WIDTH}px" style:height="{IMAGE_HEIGHT}px">
  <!-- A picture that throws leaves the image blank, which is refused, and the page goes on working. -->
  <svelte:boundary>
    {@render picture()?.()}
    {#snippet failed()}{/snippet}
  </svelte:boundary>
</div>
<div class="strip" style:height="{PROBE_HEIGHT}px"><div data-probe>{PROBE_TEXT}</div></div>

<style>
  .picture {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    overflow: hidden;
    background: var(--ground);
  }
  .strip {
    overflow: hidden;
    background: #ffffff;
  }
  [data-probe] {
    width: max-content;
    background: #000000;
    color: #000000;
    font-size: 100px;
    font-weight: 800;
    text-rendering: geometricPrecision;
  }
</style>
