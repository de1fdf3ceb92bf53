<script lang="ts">
  import type { ItemOf } from '#shared/plans/teaching-plan.ts';
  import { itemTitle } from '#shared/plans/titles.ts';
  import { LessonFileError, readLessonFile } from '#client/src/features/lesson-picker/lesson-file.ts';
  import { pathOf } from '#client/src/ui/router.ts';
  import { keepLessonFile, ownLessonOf } from '../sources/own-lessons.svelte.ts';
  import { t } from './messages.ts';

  /** Says why an own lesson cannot be taught from this browser, and offers the remedy. Otherwise it shows nothing. */
  const { item }: { readonly item: ItemOf<'own-lesson'> } = $props();

  const lesson = $derived(ownLessonOf(item.draft));
  const title = $derived(itemTitle(item));
  let refusal = $state<string | null>(null);

  async function open({ currentTarget: input }: { readonly currentTarget: HTMLInputElement }): Promise<void> {
    const file = input.files?.[0];
    // Otherwise the same file, corrected and chosen again, would fire no event.
    input.value = '';
    if (file === undefined) return;
    try {
      keepLessonFile(item.draft, await readLessonFile(file), file.name);
    } catch (error) {
      if (!(error instanceof LessonFileError)) throw error;
      refusal = error.message;
    }
  }
</script>

{#if lesson === 'missing'}
  <p class="callout tint-info text-info text-s break-anywhere">
    {t('missingLesson', { title })}
    <label class="text-strong">
      {t('openFile')}
      <input class="unseen" type="file" accept=".json,application/json" onchange={open} />
    </label>
  </p>
  {#if refusal !== null}<p class="text-fail text-strong text-s break-anywhere" role="alert">{refusal}</p>{/if}
{:else if lesson === 'unfinished'}
  <p class="callout tint-info text-info text-s break-anywhere">
    {t('unfinishedLesson', { title })}
    <a class="text-strong" href={pathOf({ name: 'editor', id: item.draft })}>{t('openEditor')}</a>
  </p>
{/if}

<style>
  label,
  a {
    position: relative;
    display: inline-block;
    color: inherit;
    text-decoration: underline;
    cursor: pointer;
  }
  label:focus-within {
    outline: 3px solid var(--focus);
    outline-offset: 2px;
  }
</style>
