<script lang="ts">
  import { t as common } from '../../text/messages.ts';
  import LoadFailed from '../../ui/LoadFailed.svelte';
  import { router } from '../../ui/router.svelte.ts';
  import StoryPage from './story/StoryPage.svelte';

  /** `/replay/ID` tells a class's story, and with `?tools` analyses one of its recordings. `/replay` opens a file. */
  const { id }: { readonly id: string | null } = $props();

  const loadTools = () => import('./Tools.svelte');
  /** Phones up to release 0.5.0 linked to their node's view. */
  const wantsTools = $derived(router.query.has('tools') || router.query.has('node'));
</script>

{#snippet tools()}
  {#await loadTools()}
    <p>{common('loading')}</p>
  {:then { default: Tools }}
    <Tools {id} />
  {:catch}
    <LoadFailed />
  {/await}
{/snippet}

{#if id === null || wantsTools}{@render tools()}{:else}<StoryPage recording={id} fallback={tools} />{/if}

<style>
  p {
    padding: var(--space-6);
    color: var(--ink-faint);
    text-align: center;
  }
</style>
