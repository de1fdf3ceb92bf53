<script lang="ts">
  import type { Scene } from '#shared/scene/model.ts';
  import Sentence from '#client/src/ui/Sentence.svelte';
  import { symbolsOf } from '../symbols.ts';
  import { t } from '../messages.ts';

  /** A folded key to the symbols that these pictures use. */
  const { scenes }: { readonly scenes: readonly Scene[] } = $props();

  const symbols = $derived([...new Set(scenes.flatMap(symbolsOf))]);
</script>

<details class="symbols">
  <summary>{t('symbols')}</summary>
  <ul class="v-stack gap-1">
    {#each symbols as symbol (symbol)}
      <li><Sentence parts={t.parts(`symbol.${symbol}`)} /></li>
    {/each}
  </ul>
</details>

<style>
  details {
    flex: none;
    font-size: max(var(--text-xs), 0.85em);
  }
  summary {
    width: fit-content;
    /* A finger needs more than the height of a line. */
    margin-block: calc(-1 * var(--space-1));
    padding-block: var(--space-1);
    color: var(--accent);
    font-weight: 620;
  }
  ul {
    padding: var(--space-2) 0 0;
    list-style: none;
  }
</style>
