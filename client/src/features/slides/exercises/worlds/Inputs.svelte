<script lang="ts">
  import type { ReaderInput } from '#shared/teaching/exercises/worlds.ts';
  import Card from '../../Card.svelte';
  import { worldWords as words } from './words.ts';

  const { inputs }: { readonly inputs: readonly ReaderInput[] } = $props();
</script>

<Card title={words.inputs}>
  <ol>
    {#each inputs as input, i (i)}
      <li><span class="tabular">{words.time(input)}</span> {words.input(input)}</li>
    {/each}
  </ol>
</Card>

<style>
  li {
    display: flex;
    gap: 0.6em;
    font-weight: 600;
    line-height: 1.5;
  }
  span {
    flex: none;
    color: var(--ink-faint);
  }
</style>
