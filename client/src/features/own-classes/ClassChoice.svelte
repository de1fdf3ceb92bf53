<script lang="ts">
  import { isFinished } from '#shared/plans/class-rows.ts';
  import Button from '#client/src/ui/Button.svelte';
  import Dialog from '#client/src/ui/Dialog.svelte';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import { ownClassName, progressText } from './class-text.ts';
  import { t } from './messages.ts';
  import type { ChosenClass, FoundClass } from './own-classes.ts';

  /** Asks in which class to teach something. `onclose` gets null if the teacher chooses nothing. */
  type Props = {
    readonly title: string;
    readonly planId?: string | undefined;
    readonly classes: readonly FoundClass[];
    readonly onclose: (choice: ChosenClass | 'new' | null) => void;
  };
  const { title, planId, classes, onclose }: Props = $props();

  let isOpen = $state(true);
  let choice: ChosenClass | 'new' | null = null;

  function choose(chosen: ChosenClass | 'new'): void {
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
      {const { teachingPlan, rows } = $derived(own.progress)}
      {const continues = $derived(planId !== undefined && teachingPlan?.id === planId && !isFinished(rows))}
      <li class="v-stack contained gap-1">
        <button
          type="button"
          class="v-stack contained gap-1 break-anywhere"
          onclick={() => choose({ ...own, continues })}
        >
          <bdi class="text-l text-strong">{ownClassName(own)}</bdi>
          <span class="text-s">{progressText(own.progress)}</span>
          {#if continues}<span class="text-s text-accent text-strong">{t('choose.continues')}</span>{/if}
        </button>
        {#if continues}
          <Button size="s" onclick={() => choose({ ...own, continues: false })}>{t('choose.afresh')}</Button>
        {/if}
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
