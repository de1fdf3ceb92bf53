<script lang="ts">
  import type { Snippet } from 'svelte';
  import Place from './Place.svelte';

  /** One of several alike: a choice, a step, a slide or a run. */
  type Props = { readonly at: string; readonly label: string; readonly children: Snippet };
  let { at, label, children }: Props = $props();
</script>

<div role="group" aria-label={label}><Place {at}>{@render children()}</Place></div>

<style>
  div {
    padding-top: var(--space-3);
    border-top: 1px solid var(--line);
  }
</style>
