<script lang="ts">
  import Button from '../../../ui/Button.svelte';
  import Dialog from '../../../ui/Dialog.svelte';
  import { pathOf } from '../../../ui/router.ts';
  import type { ConsoleClassroom, Overlay, View } from '../state/console-classroom.svelte.ts';
  import { serverPath } from '../../../ui/server-path.ts';
  import { isSolo } from '../../../ui/site.ts';
  import { presenterWords as t } from './words.ts';

  /** Every way out of the current slide, the same in all views and at every step. */
  type Props = { readonly classroom: ConsoleClassroom; readonly isLinkSaved: boolean };
  let { classroom, isLinkSaved }: Props = $props();

  const { code } = $derived(classroom);

  function leave(move: 'restart' | 'free-play'): void {
    classroom.overlay = null;
    void classroom.lessonControls.leave(move);
  }

  function show(view: View): void {
    classroom.overlay = null;
    classroom.view = view;
  }
</script>

{#snippet opens(overlay: Overlay, label: string)}
  <Button onclick={() => (classroom.overlay = overlay)}>{label}</Button>
{/snippet}

<Dialog
  title={t.menu.lessonMenu}
  bind:open={() => classroom.overlay === 'menu', (open: boolean) => classroom.setOverlay('menu', open)}
>
  <div data-clicker-closes>
    <Button onclick={() => leave('restart')}>{t.menu.restart}</Button>
    {@render opens('lessons', t.menu.another)}
    <Button onclick={() => leave('free-play')}>{t.menu.freePlay}</Button>
    {@render opens('ask', t.menu.ask)}
  </div>
  <div>
    <Button href={pathOf({ name: 'screen', code })} target="_blank">{t.openWall}</Button>
    {#if classroom.view === 'mirror'}
      <Button onclick={() => show('presenter')}>{t.presenter}</Button>
    {:else}
      <Button onclick={() => show('mirror')}>{t.mirror}</Button>
    {/if}
    {#if !isSolo}{@render opens('join', t.menu.join)}{/if}
    {#if classroom.view !== 'mirror'}
      <Button href={pathOf({ name: 'interview', code })} target="_blank">{t.menu.interview}</Button>
      {#if !isLinkSaved}{@render opens('private-link', t.menu.privateLink)}{/if}
    {/if}
    <Button href={serverPath('/manual/teaching/first-class.html')} target="_blank">{t.menu.guide}</Button>
    {@render opens('end', t.menu.end)}
  </div>
</Dialog>

<style>
  div {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(12rem, 1fr));
    gap: var(--space-2);
  }
  div + div {
    padding-top: var(--space-4);
    border-top: 1px solid var(--line);
  }
  div :global(.button.button) {
    padding-inline: var(--space-2);
    font-size: var(--text-s);
  }
</style>
