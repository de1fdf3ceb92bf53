<script lang="ts">
  import type { TradeOff } from '#shared/analysis/trade-off.ts';
  import { guaranteeLines } from './verdict-text.ts';

  /** What one system kept and gave up, as two boxes. */
  const { tradeOff }: { readonly tradeOff: TradeOff } = $props();
</script>

{#each guaranteeLines(tradeOff) as { result, title, evidence } (title)}
  <p class={result}><b>{title}</b> {evidence}</p>
{/each}

<style>
  p {
    padding: 0.5em 0.6em;
    border: 0.1em solid var(--line);
    border-radius: 0.5em;
    font-size: var(--type-m);
    white-space: pre-line;
  }
  b {
    display: block;
    margin-bottom: 0.15em;
    color: var(--tone, var(--ink-soft));
    font-size: var(--type-l);
    line-height: 1.1;
  }
  .kept {
    --tone: var(--ok);
    border-color: var(--tone);
    background: var(--ok-tint);
  }
  .given-up {
    --tone: var(--fail);
    border: 0.1em dashed var(--tone);
    background: var(--fail-tint);
  }
</style>
