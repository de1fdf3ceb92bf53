<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Lesson } from '#shared/teaching/lesson.ts';
  import { textScopeOf } from '#shared/teaching/translation/lesson-scope.ts';
  import { LAST_FRAME, provideMotionStep } from '#client/src/diagrams/stage/motion/stepper.svelte.ts';
  import ExplanationText from '#client/src/features/explanation/ExplanationText.svelte';
  import { PlayedLesson } from '#client/src/features/lesson-picker/played-lesson.svelte.ts';
  import DeckSlideView from '#client/src/features/slides/deck/DeckSlideView.svelte';
  import { language } from '#client/src/ui/language.svelte.ts';
  import { lessonRows } from './lesson-rows.ts';
  import { t } from './messages.ts';
  import type { PlanRow } from './model.ts';
  import PlanRows from './PlanRows.svelte';
  import QuestionList from './QuestionList.svelte';
  import RowText from './RowText.svelte';

  /** A lesson's rows with what its lecture notes have: each slide as the wall shows it, and its explanation. */
  type Props = {
    readonly lesson: Lesson;
    readonly recalled: readonly string[];
    readonly startMinute: number;
    readonly heading: Snippet;
  };
  const { lesson, recalled, startMinute, heading }: Props = $props();

  const played = new PlayedLesson(
    () => lesson,
    () => language.chosen,
  );
  const deck = $derived(played.result?.played?.deck ?? null);
  provideMotionStep(() => LAST_FRAME);

  // Pictures show what the translation calls the lesson's keys and values.
  $effect(() => (lesson.source === undefined ? undefined : language.keep(textScopeOf(lesson))));
</script>

{#snippet content(row: PlanRow)}
  {const slide = $derived(deck?.slides.find(({ id }) => id === row.slideId))}
  {#if slide === undefined}
    <RowText {row} />
  {:else}
    <div class="sheet"><DeckSlideView {slide} title={lesson.words.title} /></div>
  {/if}
{/snippet}

{#snippet details({ slideId, questions = [] }: PlanRow)}
  {const explanation = $derived(
    slideId === 'lobby' ? deck?.purpose : deck?.slides.find(({ id }) => id === slideId)?.explanation,
  )}
  {#if explanation}<ExplanationText {...explanation} />{/if}
  <QuestionList {questions} />
{/snippet}

{#if deck === null}
  {@render heading()}
  <p role="status">{played.result?.problem?.text ?? t('loading')}</p>
{:else}
  <PlanRows rows={lessonRows(lesson, recalled)} {startMinute} {heading} {content} {details} />
{/if}

<style>
  .sheet {
    aspect-ratio: 16 / 9;
    outline: 1px solid var(--line-strong);
  }
</style>
