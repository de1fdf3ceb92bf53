<script lang="ts">
  import type { Bar } from '#shared/scene/timeline/model.ts';
  import { directionOf } from '#client/src/ui/lesson-text.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import ValueChip from '../stage/parts/ValueChip.svelte';
  import { aroundValue } from './labels.ts';

  /** What a request asks for. A written value looks as it does in a copy or in a read's answer. */
  const { bar }: { readonly bar: Bar } = $props();

  const around = $derived(aroundValue(bar));
</script>

<span dir={directionOf([bar.label])}>
  {#if around === null || bar.wrote === undefined}
    <LessonText text={bar.label} inline />
  {:else}
    <LessonText text={around[0]} inline /><ValueChip value={bar.wrote} /><LessonText
      text={around[1]}
      inline
    />
  {/if}
</span>

<style>
  span {
    font-weight: 600;
  }
</style>
