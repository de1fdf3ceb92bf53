<script lang="ts">
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import Logo from '../../ui/Logo.svelte';
  import { pathOf } from '../../ui/router.ts';
  import { common } from '../../text/common.ts';
  import type { HomeworkHooks } from './homework-hooks.ts';
  import { soloWords as t } from './words.ts';

  type Props = {
    readonly title: string;
    readonly homework: HomeworkHooks | null;
    /** The label of the button that closes a screen on top; null without one. */
    readonly back: string | null;
    readonly onback: () => void;
    readonly oncontrols: (() => void) | null;
    readonly onstartover: () => void;
  };
  let { title, homework, back, onback, oncontrols, onstartover }: Props = $props();

  let isConfirming = $state(false);
</script>

<header>
  <a class="home" href={pathOf({ name: 'home' })} aria-label={common.product}><Logo /></a>
  <h1 dir="auto">{title}</h1>
  {#if back !== null}<Button size="s" tone="primary" onclick={onback}>{back}</Button>{/if}
  {#if homework !== null}
    <Button size="s" onclick={homework.onleave}>{t.myResults}</Button>
  {:else}
    {#if oncontrols !== null}<span class="wide"
        ><Button size="s" tone="quiet" onclick={oncontrols}>{t.allControls}</Button></span
      >{/if}
    <Button size="s" onclick={() => (isConfirming = true)}>{t.startOver}</Button>
  {/if}
</header>

<Dialog title={t.startOverTitle} bind:open={isConfirming}>
  <p>{t.startOverText}</p>
  <Button tone="danger" onclick={onstartover}>{t.startOverConfirm}</Button>
  <Button onclick={() => (isConfirming = false)}>{t.cancel}</Button>
</Dialog>

<style>
  header {
    display: flex;
    grid-area: header;
    align-items: center;
    gap: var(--space-2);
    padding: calc(var(--space-1) + env(safe-area-inset-top)) var(--space-3) var(--space-1);
    border-bottom: 1px solid var(--line);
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
    .home,
    .wide {
      display: none;
    }
    h1 {
      font-size: var(--text-s);
    }
  }
</style>
