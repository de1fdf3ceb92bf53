<script lang="ts">
  import type { Art } from './cell-art.ts';

  /** One cell inside an SVG, around the origin. */
  const { art }: { readonly art: Art } = $props();
</script>

{#each art as { path, fill, stroke, width, dashes, opacity }, i (i)}
  <path
    d={path}
    style:fill={fill === undefined ? 'none' : `var(${fill})`}
    style:stroke={stroke && `var(${stroke})`}
    stroke-width={width}
    stroke-dasharray={dashes?.join(' ')}
    stroke-linecap="round"
    stroke-linejoin="round"
    {opacity}
  />
{/each}
