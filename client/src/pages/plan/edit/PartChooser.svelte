<script lang="ts">
  import { LESSON_RECORDS } from '#shared/lessons/records.ts';
  import type { PlanItem } from '#shared/plans/teaching-plan.ts';
  import type { Lesson } from '#shared/teaching/lesson.ts';
  import {
    draftSummary,
    storedDraftIds,
    storedJson,
  } from '#client/src/features/browser-data/stored-drafts.ts';
  import LessonPicker from '#client/src/features/lesson-picker/LessonPicker.svelte';
  import { t as pickerText } from '#client/src/features/lesson-picker/messages.ts';
  import Button from '#client/src/ui/Button.svelte';
  import { newId } from '#client/src/features/own-plans/editable-plan.ts';
  import { keepLessonFile, ownLessonFields, ownLessonOf } from '../sources/own-lessons.svelte.ts';
  import { t } from './messages.ts';

  /** The catalogue, and the teacher's own lessons. A lesson file becomes one of those. */
  type Props = { readonly given: readonly string[]; readonly onchoose: (item: PlanItem) => void };
  const { given, onchoose }: Props = $props();

  const drafts = storedDraftIds().sort().reverse();

  function chooseOwn(draft: string, lesson: Lesson): void {
    onchoose({ id: newId(), kind: 'own-lesson', draft, ...ownLessonFields(lesson) });
  }

  function choose(chosen: string | object, name: string): void {
    const part = LESSON_RECORDS.find(({ id }) => id === chosen)?.id;
    if (part !== undefined) onchoose({ id: newId(), kind: 'lesson', part });
    else if (typeof chosen === 'object') {
      const draft = `draft-${newId()}`;
      chooseOwn(draft, keepLessonFile(draft, chosen, name));
    }
  }
</script>

{#if drafts.length > 0}
  <h3 class="text-l">{t('ownLessons')}</h3>
  <ul class="v-stack contained">
    {#each drafts as draft (draft)}
      {const lesson = $derived(ownLessonOf(draft))}
      {const title = $derived(draftSummary(storedJson(draft)).title || pickerText('own.untitled'))}
      <li class="h-stack h-wrap gap-3">
        <bdi class="text-strong break-anywhere">{title}</bdi>
        {#if typeof lesson === 'string'}
          <span class="text-s text-soft">{t('unfinished')}</span>
        {:else}
          <Button
            size="s"
            aria-label={pickerText('action', { title, action: pickerText('add') })}
            onclick={() => chooseOwn(draft, lesson)}
          >
            {pickerText('add')}
          </Button>
        {/if}
      </li>
    {/each}
  </ul>
{/if}
<LessonPicker
  {given}
  action="add"
  start={(chosen, name) => Promise.resolve(choose(chosen, name))}
  startRound={({ id: part }) => {
    onchoose({ id: newId(), kind: 'round', part });
    return Promise.resolve(null);
  }}
/>
