<script lang="ts">
  import type { ReplicaView } from '#shared/sim/protocol.ts';
  import { translateNote } from '#client/src/text/node-notes.ts';
  import Term from '../../glossary/Term.svelte';
  import { t } from './messages.ts';

  /** The protocol's own notes about a node. */
  const { view }: { readonly view: ReplicaView } = $props();
</script>

<section class="card v-stack text-s" aria-label={t('facts')}>
  <h2 class="eyebrow">{t('facts')}</h2>
  <ul class="h-wrap break-anywhere text-soft" style:column-gap="var(--space-4)">
    {#if view.term !== null}
      <li><Term text={t('term')} of="term" /> <b class="tabular">{view.term}</b></li>
    {/if}
    {#each view.facts as note (note[0])}
      {const translated = $derived(translateNote(note))}
      {const [label, text] = $derived(translated ?? note)}
      <li lang={translated === null ? 'en' : undefined}>
        <Term text={label} of={note[0]} /> <b class="tabular">{text}</b>
      </li>
    {/each}
  </ul>
</section>
