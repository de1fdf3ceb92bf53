<script lang="ts">
  import type { Snippet } from 'svelte';
  import { fitText } from './fit-text.ts';

  /** A box whose text shrinks until it fits. Sizes inside it must be in `em`. */
  type Props = {
    /** A CSS length. Without one the box fills its grid cell. */
    readonly maxHeight?: string;
    readonly children: Snippet;
  };
  const { maxHeight, children }: Props = $props();
</script>

<div data-fitted style:max-height={maxHeight} {@attach fitText}>{@render children()}</div>

<style>
  div {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    grid-auto-rows: minmax(min-content, 1fr);
    min-width: 0;
    min-height: 0;
    overflow: hidden;
    font-size: calc(1em * var(--fit, 1));
    overflow-wrap: anywhere;
  }
</style>
