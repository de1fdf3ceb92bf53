<script lang="ts">
  import type { Arrow } from '#shared/scene/timeline/model.ts';
  import { duration } from '#shared/scene/units/units.ts';
  import ValueChip from '../../stage/parts/ValueChip.svelte';

  /** What a message says. Its parent is a flex container. */
  const { arrow }: { readonly arrow: Arrow } = $props();
</script>

{arrow.wordLabel ?? arrow.word}{#each arrow.values as value, i (i)}<ValueChip {value} />{/each}
{#if arrow.delay !== null}<span>{duration(arrow.delay)}</span>{/if}

<style>
  span {
    color: var(--ink-faint);
    font-weight: 400;
  }
</style>
