<script lang="ts">
  import { untrack } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import { findLiveRound } from '#shared/lessons/courses.ts';
  import { pageScopeOf } from '#shared/teaching/translation/page-scope.ts';
  import type { RecordedQuestion } from '#client/src/features/browser-data/learning-record.ts';
  import Paragraphs from '#client/src/features/explanation/Paragraphs.svelte';
  import { PlayedLesson } from '#client/src/features/lesson-picker/played-lesson.svelte.ts';
  import ExerciseWall from '#client/src/features/slides/exercises/ExerciseWall.svelte';
  import { t as slideText } from '#client/src/features/slides/messages.ts';
  import Picture from '#client/src/features/slides/Picture.svelte';
  import { t as common } from '#client/src/text/messages.ts';
  import Button from '#client/src/ui/Button.svelte';
  import { followLessonLanguage } from '#client/src/ui/language.svelte.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import { narrate } from '#client/src/ui/narration.ts';
  import Choices from '../../student/question/Choices.svelte';
  import { t as playerText } from '../player/messages.ts';
  import AnswerStrip from '../player/steps/AnswerStrip.svelte';
  import PictureBox from '../player/steps/PictureBox.svelte';
  import type { CoursePart } from './course-parts.ts';
  import CourseFrame from './CourseFrame.svelte';
  import { t } from './messages.ts';
  import { questionSlidesOf, type Figure } from './question-slides.ts';

  /**
   * Asks a missed question again, and explains it. The learning record has the question itself. For a lesson, bots play
   * it again to get its pictures.
   */
  type Props = {
    readonly part: CoursePart;
    readonly asked: NonNullable<RecordedQuestion['asked']>;
    /** Among all missed questions. */
    readonly position: { readonly number: number; readonly of: number };
    readonly onright: () => void;
    /** Null at the last missed question. */
    readonly onnext: (() => void) | null;
    readonly onclose: () => void;
  };
  const props: Props = $props();
  const { part, asked } = untrack(() => ({ ...props }));

  const played =
    findLiveRound(part.id) === null
      ? new PlayedLesson(
          () => part.id,
          () => asked.language,
        )
      : null;
  followLessonLanguage(() => (played?.file ? pageScopeOf(played.file) : null));

  const isLoading = $derived(played !== null && played.result === null);
  const deck = $derived(played?.result?.played?.deck ?? null);
  const slides = $derived(deck && questionSlidesOf(deck, asked.text));
  const paragraphs = $derived(slides?.paragraphs ?? (asked.why === null ? [] : [asked.why]));

  const isNarrow = new MediaQuery('(max-width: 32rem)');
  let mine = $state<number | null>(null);
  let choices = $state<HTMLElement>();
  let isConfirmed = $state(false);
  const isRight = $derived(asked.rightChoices.includes(mine ?? -1));

  function confirm(): void {
    if (mine === null) return choices?.scrollIntoView({ block: 'nearest' });
    isConfirmed = true;
    if (isRight) props.onright();
  }
</script>

{#snippet picture(figure: Figure | null | undefined)}
  {#if figure}
    <PictureBox>
      {#if 'scene' in figure}
        <Picture scene={figure.scene} prefersCompact={isNarrow.current} />
      {:else}
        <ExerciseWall display={figure.exercise} />
      {/if}
    </PictureBox>
  {/if}
{/snippet}

{#key isConfirmed}
  <CourseFrame
    title={part.title}
    detail={t('retry.position', props.position)}
    back={{ onclick: props.onclose, label: t('back') }}
  >
    <h2 class="question"><LessonText text={asked.text} /></h2>
    {#if isConfirmed}
      <div class="v-stack contained gap-3" {@attach narrate}>
        <AnswerStrip
          text={playerText('yourAnswer', { answer: asked.choices[mine ?? -1] ?? '' })}
          {isRight}
          rightAnswer={asked.rightChoices.map((choice) => asked.choices[choice]).join(' / ')}
        />
        <Paragraphs {paragraphs} unmarkedTerms={slides?.unmarkedTerms} />
      </div>
      {@render picture(slides?.answerFigure)}
    {:else if isLoading}
      <p class="text-soft" role="status">{playerText('replaying')}</p>
    {:else}
      {@render picture(slides?.questionFigure)}
      {#if slides?.given}
        <p class="callout tint-accent">
          <b>{slideText('given')}</b>
          <LessonText text={slides.given} inline />
        </p>
      {/if}
      <div bind:this={choices} role="group" aria-label={t('retry.choose')}>
        <Choices choices={asked.choices} {mine} isOpen isCompact onanswer={(choice) => (mine = choice)} />
      </div>
      <p class="text-s text-soft">{t('retry.note')}</p>
    {/if}
    {#snippet buttons()}
      {#if isConfirmed}
        <Button tone="primary" wide onclick={props.onnext ?? props.onclose}>
          {props.onnext === null ? t('retry.done') : t('retry.next')}
        </Button>
      {:else if isLoading}
        <Button wide aria-disabled>{common('loading')}</Button>
      {:else}
        <Button tone={mine === null ? 'plain' : 'primary'} wide onclick={confirm}>
          {mine === null ? t('retry.choose') : t('retry.confirm')}
        </Button>
      {/if}
    {/snippet}
  </CourseFrame>
{/key}

<style>
  h2.question.question {
    font-size: var(--text-l);
  }
</style>
