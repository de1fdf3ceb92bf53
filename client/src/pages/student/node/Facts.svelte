<script lang="ts">
  import { t } from '../messages.ts';
  import type { OwnNodeView } from './own-node-view.ts';
  import Term from '../glossary/Term.svelte';

  /** The protocol's own notes. They come and go, so they stand below what people look for. */
  let { nodeView }: { readonly nodeView: OwnNodeView } = $props();
</script>

{#if nodeView.view.facts.length > 0 && nodeView.up}
  <section class="card" aria-labelledby="facts-title">
    <h2 class="eyebrow" id="facts-title">{t('facts')}</h2>
    <ul>
      {#each nodeView.view.facts as [label, text] (label)}
        <li><Term text={label} /> <b class="tabular">{text}</b></li>
      {/each}
    </ul>
  </section>
{/if}

<style>
  .card {
    display: grid;
    gap: var(--space-2);
  }
  ul {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-1) var(--space-4);
    font-size: var(--text-s);
    color: var(--ink-faint);
  }
  li {
    min-width: 0;
    overflow-wrap: anywhere;
  }
  b {
    font-weight: 650;
    color: var(--ink-soft);
  }
</style>
