<script lang="ts">
  import type { Desk } from '../state/desk.svelte.ts';
  import { consoleWords } from '../words.ts';

  /** Failures of the server's store, or of this page to follow the class. */
  let { desk }: { readonly desk: Desk } = $props();
</script>

{#if desk.watch.problem !== null}<p role="alert">{consoleWords.problem(desk.watch.problem)}</p>{/if}
{#if desk.watch.failure !== null}<p role="alert">{consoleWords.stopped(desk.watch.failure)}</p>{/if}

<style>
  p {
    padding: var(--space-2) var(--space-3);
    border: 2px solid var(--fail);
    border-radius: var(--radius-m);
    background: var(--fail-tint);
    color: var(--fail);
    font-weight: 650;
  }
</style>
