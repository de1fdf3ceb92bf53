<script lang="ts">
  import Button from '#client/src/ui/Button.svelte';
  import Dialog from '#client/src/ui/Dialog.svelte';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import { ownClassName, progressText } from './class-text.ts';
  import { t } from './messages.ts';
  import type { FoundClass } from './own-classes.ts';

  /** Asks in which class to teach something. `onclose` gets null if the teacher chooses nothing. */
  type Props = {
    readonly title: string;
    readonly classes: readonly FoundClass[];
    readonly onclose: (choice: FoundClass | 'new' | null) => void;
  };
  const { title, classes, onclose }: Props = $props();

  let isOpen = $state(true);
  let choice: FoundClass | 'new' | null = null;

  function choose(chosen: FoundClass | 'new'): void {
    choice = chosen;
    isOpen = false;
  }
</script>

<svelte:window onpopstate={() => (isOpen = false)} />

<Dialog title={t('choose.title')} bind:open={isOpen} onclose={() => onclose(choice)}>
  <div class="v-stack contained gap-1 break-anywhere">
    {#if title !== ''}
      <p class="text-strong"><LessonText text={title} inline /></p>
    {/if}
    <p class="text-s text-soft">{t('choose.text')}</p>
  </div>
  <ul class="v-stack contained">
    {#each classes as own (own.code)}
      <li>
        <button type="button" class="v-stack contained gap-1 break-anywhere" onclick={() => choose(own)}>
          <bdi class="text-l text-strong">{ownClassName(own)}</bdi>
          <span class="text-s">{progressText(own.progress)}</span>
        </button>
      </li>
    {/each}
  </ul>
  <div class="v-stack contained gap-1">
    <Button onclick={() => choose('new')}>{t('choose.new')}</Button>
    <p class="text-s text-soft">{t('choose.newText')}</p>
  </div>
</Dialog>

<style>
  button {
    width: 100%;
    padding: var(--space-3) var(--space-4);
    border: 2px solid var(--accent);
    border-radius: var(--radius-m);
    background: var(--accent-tint);
    color: var(--ink);
    text-align: start;
  }
  button:hover {
    box-shadow: var(--shadow);
  }
</style>
