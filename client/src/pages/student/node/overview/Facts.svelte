<script lang="ts">
  import Term from '../../glossary/Term.svelte';
  import type { OwnNodeView } from '../own-node-view.ts';
  import Peers from '../panel/Peers.svelte';
  import { t } from './messages.ts';

  /** Whom the node hears, and its protocol's own notes. They come and go, so they stand below what people look for. */
  const { nodeView }: { readonly nodeView: OwnNodeView } = $props();

  const { view, work } = $derived(nodeView);
</script>

{#if nodeView.up}
  <section class="card v-stack text-s" aria-label={t('peers')}>
    <h2 class="eyebrow">{t('peers')}</h2>
    {#if work.heard.size + work.silent.size > 0}<Peers {nodeView} isLarge />{:else}<p>
        {t('peersNone')}
      </p>{/if}
  </section>
  {#if view.facts.length > 0 || view.term !== null}
    <section class="card v-stack text-s" aria-label={t('facts')}>
      <h2 class="eyebrow">{t('facts')}</h2>
      <ul class="h-wrap text-soft">
        {#if view.term !== null}<li>
            <Term text={t('term')} of="term" /> <b class="tabular">{view.term}</b>
          </li>{/if}
        {#each view.facts as [label, text] (label)}
          <li lang="en"><Term text={label} /> <b class="tabular">{text}</b></li>
        {/each}
      </ul>
    </section>
  {/if}
{/if}

<style>
  li {
    min-width: 0;
    margin-right: var(--space-2);
    overflow-wrap: anywhere;
  }
</style>
