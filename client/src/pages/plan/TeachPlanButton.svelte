<script lang="ts">
  import type { ItemOf, TeachingPlan } from '#shared/plans/teaching-plan.ts';
  import { t as pickerText } from '#client/src/features/lesson-picker/messages.ts';
  import Button from '#client/src/ui/Button.svelte';
  import Dialog from '#client/src/ui/Dialog.svelte';
  import { ClassStarter } from '#client/src/features/start-class/class-starter.svelte.ts';
  import { t } from './messages.ts';
  import OwnLessonNotice from './outline/OwnLessonNotice.svelte';
  import { ownLessonOf } from './sources/own-lessons.svelte.ts';

  /** Teaches a plan in a new class or in one of this browser's. It first asks for own lessons that are not ready. */
  const { plan, isMain }: { readonly plan: TeachingPlan; readonly isMain: boolean } = $props();

  const starter = new ClassStarter();
  const unready = $derived(
    plan.items.filter(
      (item): item is ItemOf<'own-lesson'> =>
        item.kind === 'own-lesson' && typeof ownLessonOf(item.draft) === 'string',
    ),
  );
  let isAsking = $state(false);

  function onclick({ detail: clicks }: MouseEvent): void {
    // The editor's Done is in the same place, and the second half of a double click on it must not open a class.
    if (clicks > 1) return;
    if (unready.length > 0) isAsking = true;
    else teach();
  }

  function teach(): void {
    isAsking = false;
    void starter.teach(plan);
  }
</script>

<Button tone={isMain ? 'primary' : 'plain'} aria-disabled={starter.isOpening} {onclick}>
  {pickerText('teach')}
</Button>
{#if starter.failure !== null}
  <p class="text-fail text-strong break-anywhere" role="alert">
    {starter.failure}
  </p>
{/if}
<Dialog title={t('unready.title')} bind:open={isAsking}>
  {#each unready as item (item.id)}
    <OwnLessonNotice {item} />
  {:else}
    <p role="status">
      {t('unready.none')}
    </p>
  {/each}
  <Button tone={unready.length > 0 ? 'plain' : 'primary'} onclick={teach}>
    {unready.length > 0 ? t('unready.anyway') : pickerText('teach')}
  </Button>
</Dialog>

<style>
  [role='alert'] {
    flex-basis: 100%;
  }
</style>
