<script lang="ts">
  import SituationStrip from '../../../diagrams/status/SituationStrip.svelte';
  import type { ConsoleMode, ModeProps } from '../modes/mode.ts';

  const { clusterConsole, mode }: ModeProps & { readonly mode: ConsoleMode } = $props();

  const { live } = $derived(clusterConsole);
  const { situation } = $derived(live.pastView ?? live);
  const headline = $derived(live.pastView === null ? mode.headlineOf?.(clusterConsole) : undefined);
</script>

{#if headline === undefined}
  {#if situation !== null}<SituationStrip {situation} />{/if}
{:else if headline !== null}
  <div role="status" class={headline.tone}>
    <strong>{headline.text}</strong> <b>{headline.term}</b>
    {headline.detail}
  </div>
{/if}

<style>
  strong {
    display: block;
    font-size: var(--type-xl);
  }
  .fail strong {
    color: var(--fail);
  }
</style>
