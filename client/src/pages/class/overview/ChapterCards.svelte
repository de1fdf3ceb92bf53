<script lang="ts">
  import { isActChapter } from '#shared/story/chapter-scope.ts';
  import type { QuestionScore } from '#shared/wire/class-overview.ts';
  import Notes from '#client/src/features/story/Notes.svelte';
  import { t as storyText } from '#client/src/features/story/messages.ts';
  import { isTeachersOwn } from '#client/src/features/story/questions.ts';
  import type { QuotedScope, Section } from '#client/src/features/story/step.ts';
  import { storyPath } from '#client/src/features/story/story-path.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import Thumbnail from '../Thumbnail.svelte';
  import { answerStepOf } from './answer-step.ts';
  import {
    distinctTitleOf,
    labelOf,
    outcomeOf,
    predictionText,
    questionLabelOf,
    questionScoreText,
    scoreLines,
  } from './chapter-text.ts';
  import ChapterPicture from './ChapterPicture.svelte';
  import Miniature from './Miniature.svelte';
  import SlidesSymbol from './SlidesSymbol.svelte';

  /** A card for each round, lesson, comparison, run of slides and own question, which opens the player there. Only the teacher has `scores`. */
  type Props = {
    readonly classId: string;
    readonly sections: readonly Section[];
    readonly scores: readonly QuestionScore[] | null;
  };
  const { classId, sections, scores }: Props = $props();
</script>

{#snippet heading(label: string, title: string, scope: QuotedScope, step: string)}
  <p class="text-accent text-strong">{label}</p>
  <svelte:element this={scores === null ? 'h2' : 'h3'} class="title">
    <a href={storyPath(classId, step)}><LessonText text={title} {scope} inline /></a>
  </svelte:element>
{/snippet}

<ol>
  {#each sections as section (section.id)}
    {const { id, chapter, textScope, questions } = $derived(section)}
    {#if chapter?.kind === 'slides'}
      <li class="card">
        <Thumbnail><SlidesSymbol /></Thumbnail>
        <div class="v-stack contained gap-1 break-anywhere text-s">
          {@render heading(storyText('title.slides'), section.title, undefined, id)}
        </div>
      </li>
    {:else if chapter !== null && isActChapter(chapter)}
      {const lines = $derived(scores === null ? [predictionText(chapter)] : scoreLines(chapter, scores))}
      <li class="card">
        <Thumbnail><ChapterPicture {chapter} /></Thumbnail>
        <div class="v-stack contained gap-1 break-anywhere text-s">
          {@render heading(labelOf(chapter), distinctTitleOf(section, sections), textScope, id)}
          <Notes notes={outcomeOf(section)} />
          {#each lines as line, i (i)}
            {#if line !== null}<p class="text-soft">{line}</p>{/if}
          {/each}
        </div>
      </li>
    {/if}
    {#each questions.filter(isTeachersOwn) as question (question.number)}
      {const step = $derived(answerStepOf(section, question.number))}
      {const isBesideSlide = $derived(chapter?.kind === 'question' && chapter.slide !== null)}
      <li class="card">
        <Thumbnail><Miniature figure={{ kind: 'votes', question, showsAnswer: true }} /></Thumbnail>
        <div class="v-stack contained gap-1 break-anywhere text-s">
          {@render heading(
            isBesideSlide ? section.title : questionLabelOf(question),
            question.text,
            question.textScope,
            step,
          )}
          {#if scores !== null}<p class="text-soft">{questionScoreText(question, scores)}</p>{/if}
        </div>
      </li>
    {/each}
  {/each}
</ol>

<style>
  ol {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(12.5rem, 100%), 1fr));
    gap: var(--space-3);
    padding: 0;
    list-style: none;
  }
  li {
    position: relative;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-3);
    align-content: start;
    align-items: start;
    padding: var(--space-3);
  }
  li:hover {
    border-color: var(--line-strong);
    box-shadow: var(--shadow);
  }
  .title {
    font-size: var(--text-m);
    text-wrap: wrap;
  }
  a {
    color: inherit;
    text-decoration: none;
  }
  a:hover {
    text-decoration: underline;
  }
  a::after {
    content: '';
    position: absolute;
    inset: 0;
  }
  @media (max-width: 36rem) {
    li {
      grid-template-columns: 36% minmax(0, 1fr);
    }
  }
</style>
