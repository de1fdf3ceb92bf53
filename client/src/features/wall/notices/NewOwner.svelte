<script lang="ts">
  import { onMount } from 'svelte';
  import { t } from '../messages.ts';

  /** Says how the class came to another server, for as long as people take to read it. */
  let { name, before }: { readonly name: string; readonly before: string | null } = $props();

  const READ_MS = 60_000;
  let isShown = $state(true);
  onMount(() => {
    const timer = setTimeout(() => (isShown = false), READ_MS);
    return () => clearTimeout(timer);
  });
</script>

{#if isShown && before !== null}
  <p role="status"><b>{t('newOwner', { name, before })}</b> {t('newOwnerText')}</p>
{/if}

<style>
  p {
    padding: 0.8vh 1.6vh;
    border-top: 0.4vh solid var(--accent);
    background: var(--surface);
    font-size: var(--wall-small);
    line-height: 1.15;
    text-wrap: balance;
  }
</style>
