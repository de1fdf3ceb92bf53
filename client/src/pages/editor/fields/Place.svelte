<script lang="ts">
  import type { Snippet } from 'svelte';
  import { getSession } from '../session.svelte.ts';

  /** A part of the forms that the draft's problem can point to. */
  let { at, children }: { readonly at: string; readonly children: Snippet } = $props();

  const session = getSession();
  const problem = $derived(session.problem?.anchor === at ? session.problem : null);
</script>

<div
  class={['place v-stack contained gap-3', { wrong: problem !== null }]}
  data-place={at}
  data-problem={problem === null ? undefined : ''}
>
  {@render children()}
  {#if problem !== null}
    <p class="text-fail text-strong break-anywhere text-s">{problem.where}: {problem.text}</p>
  {/if}
</div>

<style>
  .place {
    border-radius: var(--radius-s);
  }
  .wrong {
    outline: 2px solid var(--fail);
    outline-offset: 5px;
  }
</style>
