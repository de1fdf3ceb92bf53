<script lang="ts">
  import type { Snippet } from 'svelte';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import { pathOf } from '../../ui/router.ts';
  import WorkspaceBar from '../../ui/WorkspaceBar.svelte';
  import { t } from './messages.ts';

  type Props = {
    readonly title: string;
    /** Homework leads to its results, and cannot be started over. */
    readonly onresults?: (() => void) | null;
    readonly onstartover: () => void;
    readonly children: Snippet;
  };
  let { title, onresults = null, onstartover, children }: Props = $props();

  let isConfirming = $state(false);
</script>

<WorkspaceBar back={{ href: pathOf({ name: 'home' }), label: t('home') }} {title}>
  {@render children()}
  {#if onresults !== null}
    <Button size="s" onclick={onresults}>{t('myResults')}</Button>
  {:else}
    <Button size="s" onclick={() => (isConfirming = true)}>{t('startOver')}</Button>
  {/if}
</WorkspaceBar>

<Dialog title={t('startOverTitle')} bind:open={isConfirming}>
  <p>{t('startOverText')}</p>
  <Button tone="danger" onclick={onstartover}>{t('startOverConfirm')}</Button>
  <Button onclick={() => (isConfirming = false)}>{t('cancel')}</Button>
</Dialog>
