<script lang="ts">
  import type { Bar } from '#shared/scene/timeline/model.ts';
  import ValueChip from '../stage/parts/ValueChip.svelte';
  import { aroundValue } from './labels.ts';

  /** What a request asks for. A written value looks as it does in a copy or in a read's answer. */
  const { bar }: { readonly bar: Bar } = $props();

  const around = $derived(aroundValue(bar));
</script>

<span dir="auto"
  >{#if around === null || bar.wrote === undefined}{bar.label}{:else}{around[0]}<ValueChip
      value={bar.wrote}
    />{around[1]}{/if}</span
>

<style>
  span {
    font-weight: 600;
  }
</style>
