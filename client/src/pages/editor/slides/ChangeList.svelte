<script lang="ts">
  import { t } from './messages.ts';

  /** How a slide's facts have changed. A long list is folded after its most important sentences. */
  let { changes }: { readonly changes: readonly string[] } = $props();

  const SHOWN_MAX = 4;

  const shown = $derived(changes.length > SHOWN_MAX + 1 ? changes.slice(0, SHOWN_MAX) : changes);
</script>

{#snippet list(sentences: readonly string[])}
  <ul>
    {#each sentences as sentence (sentence)}<li class="break-anywhere">{sentence}</li>{/each}
  </ul>
{/snippet}

{@render list(shown)}
{#if changes.length > shown.length}
  <details>
    <summary>{t('stale.more', { count: changes.length - shown.length })}</summary>
    {@render list(changes.slice(shown.length))}
  </details>
{/if}

<style>
  ul {
    padding-inline-start: 1.1em;
    list-style: disc;
  }
</style>
