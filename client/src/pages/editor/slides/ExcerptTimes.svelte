<script lang="ts">
  import type { Excerpt } from '#shared/teaching/slide-spec.ts';
  import NumberInput from '../fields/NumberInput.svelte';
  import { t } from './messages.ts';

  /** The part of a run that a picture shows. Either end may be left to its default. */
  let { excerpt }: { readonly excerpt: Excerpt } = $props();

  function setTime(end: 'from' | 'until', time: number | undefined): void {
    Object.assign(excerpt, { [end]: time });
  }
</script>

{#each ['from', 'until'] as const as end (end)}
  <NumberInput
    label={t(`excerpt.${end}`)}
    width={7}
    scale={1000}
    value={excerpt[end]}
    onchange={(time) => setTime(end, time)}
    onclear={() => setTime(end, undefined)}
  />
{/each}
