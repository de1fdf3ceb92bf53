<script lang="ts">
  import { currentLanguage } from '#shared/text/catalogue.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import Notes from '../Notes.svelte';
  import type { Question, SavedSection, StoryStep } from '../step.ts';
  import StepView from '../StepView.svelte';
  import ChooseAnswer from './ChooseAnswer.svelte';
  import { t } from './messages.ts';
  import type { SavedSlides } from './saved-slides.ts';
  import SlideFigure from './SlideFigure.svelte';
  import SlideRun from './SlideRun.svelte';

  /** Chapters with all their steps, one below the other and at rest, for a file. `asksReader`: each question gets a sheet on which the reader chooses an answer. */
  type Props = {
    readonly sections: readonly SavedSection[];
    readonly asksReader: boolean;
    readonly slides?: SavedSlides;
  };
  const { sections, asksReader, slides }: Props = $props();

  type Sheet = { readonly key: string; readonly step?: StoryStep; readonly question?: Question };

  function sheetsOf(steps: readonly StoryStep[]): Sheet[] {
    const asked: number[] = [];
    return steps.flatMap((step): Sheet[] => {
      const voted = step.figure?.kind === 'votes' ? [step.figure.question] : [];
      const questions = [...voted, ...(step.questions ?? [])].filter(
        ({ number, choices }) => asksReader && choices.length > 0 && !asked.includes(number),
      );
      asked.push(...questions.map(({ number }) => number));
      const choices = questions.map((question) => ({ key: `choose-${question.number}`, question }));
      // The votes on a prediction come again with its answer.
      if (step.key === 'predict' && questions.length > 0) return choices;
      // The sheet above it has just asked its question.
      const repeatsQuestion = questions.some(({ text }) => text === step.heading);
      return [
        ...choices,
        {
          key: step.key,
          step: repeatsQuestion ? { ...step, heading: t('classVoted'), textScope: undefined } : step,
        },
      ];
    });
  }
</script>

<div class="story">
  {#each sections as { id, chapter, title, textScope, intro, outcome, steps } (id)}
    {const isQuestion = $derived(chapter?.kind === 'question')}
    {const shown = $derived(slides?.get(chapter?.entries?.[0] ?? -1))}
    <section data-chapter={id} lang={currentLanguage()}>
      {#if chapter?.kind === 'slides' && shown !== undefined}
        <div>
          <h2>{title}</h2>
          <SlideRun slides={shown} />
        </div>
      {:else if chapter?.kind === 'slides'}
        <p class="slides">{t('slides.line', { title })}</p>
      {:else}
        {#each sheetsOf(steps) as { key, step, question }, index (key)}
          <div class={['sheet', { asks: question !== undefined }]}>
            <!-- Inside the first sheet, so that no page ends with a title. -->
            {#if index === 0}
              <h2><LessonText text={title} scope={textScope} /></h2>
              {#if intro !== undefined}<p>{intro}</p>{/if}
              <!-- The reader needs the slide, or to know that it is missing, before they choose an answer. -->
              {#if shown?.[0] !== undefined}
                <div class="premise"><SlideFigure slide={shown[0]} /></div>
              {:else if isQuestion && outcome.length > 0}
                <div class="premise"><Notes notes={outcome} /></div>
              {/if}
            {/if}
            {#if question !== undefined}<ChooseAnswer {question} />{/if}
            {#if step !== undefined}<StepView step={isQuestion ? { ...step, notes: [] } : step} />{/if}
          </div>
        {/each}
      {/if}
    </section>
  {/each}
</div>

<style>
  .story,
  section {
    --picture-size: 20em;
    /* In units of the picture's width, so that a layout that was measured once holds on every screen. */
    --scene-min-height: 105cqw;
    --scene-text: 4cqw;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 1.6em;
    max-width: 34rem;
  }
  section {
    margin-top: 1em;
  }
  h2 {
    margin: 0 0 0.8em;
    padding: 0.45em 0.6em;
    border: 0;
    border-radius: var(--radius-m);
    background: var(--ink);
    color: var(--on-ink);
    font-size: var(--type-l);
    break-after: avoid;
    overflow-wrap: anywhere;
    print-color-adjust: exact;
  }
  .slides {
    padding: 0.6rem;
    border-radius: var(--radius-m);
    background: var(--sunken);
    overflow-wrap: anywhere;
  }
  .premise {
    margin-bottom: 0.8em;
  }
  .sheet {
    break-inside: avoid;
  }
</style>
