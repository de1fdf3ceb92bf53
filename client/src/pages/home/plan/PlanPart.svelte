<script lang="ts">
  import { findLiveRound } from '#shared/lessons/courses.ts';
  import { minutesInMeeting } from '#shared/lessons/meetings.ts';
  import { SOURCE_LANGUAGE } from '#shared/text/catalogue.ts';
  import BoardThumbnail from '#client/src/features/lesson-picker/BoardThumbnail.svelte';
  import { CATALOGUE } from '#client/src/features/lesson-picker/catalogue.ts';
  import { partTitleInClass } from '#client/src/features/own-classes/part-title.ts';
  import { language } from '#client/src/ui/language.svelte.ts';
  import LoadFailed from '#client/src/ui/LoadFailed.svelte';
  import { retryLoad } from '#client/src/ui/retry-load.ts';
  import { pathOf } from '#client/src/ui/router.ts';
  import { t as goalText } from '../preview/goals/messages.ts';
  import { t as previewText } from '../preview/messages.ts';
  import { lessonInMeeting, lessonRows } from './lesson-rows.ts';
  import { t } from './messages.ts';
  import PlanRows from './PlanRows.svelte';
  import QuestionList from './QuestionList.svelte';
  import { roundQuestions, roundRows } from './round-rows.ts';

  /** One round or lesson in the plan of its meeting. */
  type Props = { readonly id: string; readonly startMinute: number; readonly isFull: boolean };
  const { id, startMinute, isFull }: Props = $props();

  /** It brings every kind of slide with it. */
  const loadFullRows = () => retryLoad(() => import('./FullLessonRows.svelte'));

  const round = $derived(findLiveRound(id));
  const entry = $derived(CATALOGUE.find((lesson) => lesson.id === id));
  const goal = $derived(
    round === null ? entry && previewText('goalText', { goal: goalText(entry.id) }) : t(`goal.${round.id}`),
  );
</script>

{#snippet heading()}
  <header>
    {#if round !== null}<div class="board"><BoardThumbnail board={round.board} /></div>{/if}
    <div>
      <h2 class="text-l">
        <a href={pathOf({ name: 'lesson', id })}>{partTitleInClass(id)}</a>
        <span class="text-s text-soft">{t('minutes', { minutes: minutesInMeeting(id) })}</span>
      </h2>
      <p class="text-soft">{goal}</p>
    </div>
  </header>
{/snippet}

{#snippet loading()}
  {@render heading()}
  <p role="status">{t('loading')}</p>
{/snippet}

<section>
  {#if round !== null}
    <PlanRows rows={roundRows(round)} {startMinute} {heading} />
    {#if isFull}
      <h3 class="text-accent">{t('questions')}</h3>
      <QuestionList questions={roundQuestions(round)} />
    {/if}
  {:else if entry !== undefined}
    {#await lessonInMeeting(entry.file, language.chosen)}
      {@render loading()}
    {:then lesson}
      <div lang={lesson.language ?? SOURCE_LANGUAGE}>
        {#if isFull}
          {#await loadFullRows()}
            {@render loading()}
          {:then { default: FullLessonRows }}
            <FullLessonRows {lesson} {startMinute} {heading} />
          {:catch}
            <LoadFailed />
          {/await}
        {:else}
          <PlanRows rows={lessonRows(lesson)} {startMinute} {heading} />
        {/if}
      </div>
    {/await}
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
  h3 {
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
      padding: 0.5em 0 0.3em;
    }
    header p {
      display: none;
    }
    .board {
      flex-basis: 2.2em;
    }
    a {
      color: inherit;
      text-decoration: none;
    }
  }
</style>
