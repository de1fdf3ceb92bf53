<script lang="ts">
  import type { Overflow } from '../../../../shared/wire/classroom.ts';
  import Segmented from '../../ui/Segmented.svelte';
  import { setupWords } from './words.ts';

  /** What becomes of students who find no free node. */
  let { value = $bindable() }: { value: Overflow } = $props();

  const words = setupWords.overflow;
  const options = (['share', 'grow', 'refuse'] as const).map((each) => ({
    value: each,
    label: words[each][0],
  }));
</script>

<div>
  <Segmented label={words.title} {options} bind:value />
  <p>{words[value][1]}</p>
</div>

<style>
  p {
    margin-top: var(--space-1);
    color: var(--ink-faint);
    font-size: var(--text-s);
  }
</style>
