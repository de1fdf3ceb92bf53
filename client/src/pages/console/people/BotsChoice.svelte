<script lang="ts">
  import { BotLoad } from '../../../../../shared/wire/watch.ts';
  import { consoleWords } from '../words.ts';
  import type { Desk } from '../state/desk.svelte.ts';
  import Segmented from '../../../ui/Segmented.svelte';
  import Refused from '../shell/Refused.svelte';

  /** How much the bots do by themselves. */
  let { desk }: { readonly desk: Desk } = $props();

  const words = consoleWords.bots;
  const load = $derived(desk.watch.bots);
  const options = BotLoad.options.map((value) => ({ value, label: words[value] }));

  function choose(chosen: BotLoad): void {
    if (chosen !== load) void desk.commands.bots('bots', chosen);
  }
</script>

<div class="bots">
  <Segmented label={words.title} compact {options} bind:value={() => load, choose} />
  <p>{words.text}</p>
  <Refused commands={desk.commands} control="bots" />
</div>

<style>
  .bots {
    display: grid;
    gap: var(--space-1);
  }
  p {
    color: var(--ink-faint);
    font-size: var(--text-xs);
  }
</style>
