<script lang="ts">
  import type { Snippet } from 'svelte';
  import { PRODUCT_NAME } from '../../text/product.ts';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import Logo from '../../ui/Logo.svelte';
  import { pathOf } from '../../ui/router.ts';
  import { isScormPackage } from '../../ui/site.ts';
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

<header class="h-stack">
  {#if !isScormPackage}
    <a class="home" href={pathOf({ name: 'home' })} aria-label={PRODUCT_NAME}><Logo /></a>
  {/if}
  <h1 dir="auto">{title}</h1>
  {@render children()}
  {#if onresults !== null}
    <Button size="s" onclick={onresults}>{t('myResults')}</Button>
  {:else}
    <Button size="s" onclick={() => (isConfirming = true)}>{t('startOver')}</Button>
  {/if}
</header>

<Dialog title={t('startOverTitle')} bind:open={isConfirming}>
  <p>{t('startOverText')}</p>
  <Button tone="danger" onclick={onstartover}>{t('startOverConfirm')}</Button>
  <Button onclick={() => (isConfirming = false)}>{t('cancel')}</Button>
</Dialog>

<style>
  header {
    grid-area: header;
    padding: calc(var(--space-1) + env(safe-area-inset-top)) var(--space-3) var(--space-1);
    border-bottom: 1px solid var(--line);
    background: var(--surface);
    white-space: nowrap;
  }
  .home {
    display: flex;
    flex: none;
    margin-right: var(--space-3);
    text-decoration: none;
  }
  h1 {
    flex: 1;
    min-width: 0;
    overflow: hidden;
    font-size: var(--text-m);
    line-height: 1.3;
    text-overflow: ellipsis;
    text-wrap: nowrap;
  }
  @media (max-width: 40rem) {
    .home {
      display: none;
    }
    h1 {
      font-size: var(--text-s);
    }
  }
</style>
