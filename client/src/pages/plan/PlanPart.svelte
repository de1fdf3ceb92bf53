<script lang="ts">
  import type { PaintingStep } from '#shared/boards/canvas/painting-steps.ts';
  import { findLiveRound } from '#shared/lessons/courses.ts';
  import type { PartsHad } from '#shared/plans/minutes.ts';
  import { stepOf } from '#shared/plans/rows.ts';
  import type { PlanItem } from '#shared/plans/teaching-plan.ts';
  import { itemKindText, itemTitle } from '#shared/plans/titles.ts';
  import type { Lesson } from '#shared/teaching/lesson.ts';
  import { SOURCE_LANGUAGE } from '#shared/text/catalogue.ts';
  import BoardThumbnail from '#client/src/features/lesson-picker/BoardThumbnail.svelte';
  import { CATALOGUE } from '#client/src/features/lesson-picker/catalogue.ts';
  import { language } from '#client/src/ui/language.svelte.ts';
  import LoadFailed from '#client/src/ui/LoadFailed.svelte';
  import { retryLoad } from '#client/src/ui/retry-load.ts';
  import { pathOf } from '#client/src/ui/router.ts';
  import { t as goalText } from '#client/src/features/lesson-picker/goals/messages.ts';
  import { itemRow } from './item-rows.ts';
  import { lessonInPlan, lessonRows } from './lesson-rows.ts';
  import { t } from './messages.ts';
  import PlanRows from './PlanRows.svelte';
  import QuestionList from './QuestionList.svelte';
  import { roundQuestions, roundRows } from './round-rows.ts';
  import { ownLessonOf } from './sources/own-lessons.svelte.ts';

  /** One row of a plan, with its steps or slides. */
  type Props = {
    readonly item: PlanItem;
    /** For a row of the live class: the steps that are played with it. */
    readonly liveSteps: readonly PaintingStep[];
    /** What the class will have had before it. */
    readonly had: PartsHad;
    /** What its notes may refer to. */
    readonly recalled: readonly string[];
    readonly minutes: number;
    readonly startMinute: number;
    readonly isFull: boolean;
  };
  const { item, liveSteps, had, recalled, minutes, startMinute, isFull }: Props = $props();

  /** It brings every kind of slide with it. */
  const loadFullRows = () => retryLoad(() => import('./FullLessonRows.svelte'));

  const part = $derived('part' in item ? item.part : null);
  const round = $derived(findLiveRound(part));
  const entry = $derived(CATALOGUE.find(({ id }) => id === part));
  const ownLesson = $derived(item.kind === 'own-lesson' ? ownLessonOf(item.draft) : null);
  const goal = $derived.by(() => {
    if (entry !== undefined) return goalText('sentence', { goal: goalText(entry.id) });
    // The live class's goal names all of its rounds.
    return round === null || stepOf(item) !== null ? itemKindText(item) : t(`goal.${round.id}`);
  });
</script>

{#snippet heading()}
  <header>
    {#if round !== null}
      <div class="board"><BoardThumbnail board={round.board} /></div>
    {/if}
    <div>
      <h3 class="text-l break-anywhere">
        {#if part === null}
          <bdi>{itemTitle(item)}</bdi>
        {:else}
          <a href={pathOf({ name: 'lesson', id: part })}>
            {itemTitle(item)}
          </a>
        {/if}
        <span class="text-s text-soft">{t('minutes', { minutes })}</span>
      </h3>
      <p class="text-soft">{goal}</p>
    </div>
  </header>
{/snippet}

{#snippet loading()}
  {@render heading()}
  <p role="status">{t('loading')}</p>
{/snippet}

{#snippet slides(lesson: Lesson)}
  <div lang={lesson.language ?? SOURCE_LANGUAGE}>
    {#if isFull}
      {#await loadFullRows()}
        {@render loading()}
      {:then { default: FullLessonRows }}
        <FullLessonRows {lesson} {recalled} {startMinute} {heading} />
      {:catch}
        <LoadFailed />
      {/await}
    {:else}
      <PlanRows rows={lessonRows(lesson, recalled)} {startMinute} {heading} />
    {/if}
  </div>
{/snippet}

<section>
  {#if round !== null}
    {const choice = $derived({ steps: liveSteps, only: stepOf(item) })}
    <PlanRows rows={roundRows(round, choice, had)} {startMinute} {heading} />
    {#if isFull}
      <h4 class="text-accent">{t('questions')}</h4>
      <QuestionList questions={roundQuestions(round, choice)} />
    {/if}
  {:else if entry !== undefined}
    {#await lessonInPlan(entry.file, had, language.chosen)}
      {@render loading()}
    {:then lesson}
      {@render slides(lesson)}
    {/await}
  {:else if ownLesson !== null && typeof ownLesson !== 'string'}
    {@render slides(ownLesson)}
  {:else if item.kind !== 'round' && item.kind !== 'lesson'}
    <PlanRows rows={[itemRow(item, minutes)]} {startMinute} {heading} />
  {/if}
</section>

<style>
  header {
    display: flex;
    align-items: center;
    gap: 1em;
    padding: 1em 0 0.6em;
    border-top: 2px solid var(--line-strong);
  }
  h4 {
    margin-block: 0.6em 0.3em;
    font-size: inherit;
  }
  .board {
    flex: 0 0 3.6em;
  }
  span {
    margin-inline-start: 0.5em;
    font-weight: 400;
    white-space: nowrap;
  }
  @media print {
    header {
      padding: 0.4em 0 0.2em;
    }
    header p,
    .board {
      display: none;
    }
    a {
      color: inherit;
      text-decoration: none;
    }
  }
</style>
