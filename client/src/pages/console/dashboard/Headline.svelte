<script lang="ts">
  import { accountOf } from '#shared/analysis/network/account.ts';
  import SituationStrip from '../../../diagrams/status/SituationStrip.svelte';
  import { t } from '../../../diagrams/status/messages.ts';
  import type { ConsoleMode, ModeProps } from '../modes/mode.ts';

  const { clusterConsole, mode }: ModeProps & { readonly mode: ConsoleMode } = $props();

  const { live } = $derived(clusterConsole);
  const headline = $derived(mode.headlineOf(clusterConsole));
</script>

{#if live.pastView !== null}
  <SituationStrip situation={accountOf(live.pastView.simulation, live.pastView.situation)} />
{:else if headline !== null}
  <section aria-label={t('status.title')}>
    <div role="status" class={headline.tone}>
      <strong>{headline.text}</strong> <b>{headline.term}</b>
      {headline.detail}
    </div>
  </section>
{/if}

<style>
  strong {
    display: block;
    font-size: var(--type-xl);
  }
  b:not(:empty) {
    margin-inline-end: 0.5em;
  }
  .fail strong {
    color: var(--fail);
  }
</style>
