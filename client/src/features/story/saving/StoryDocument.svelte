<script lang="ts">
  import { currentLanguage } from '#shared/text/catalogue.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import type { Question, Section, StoryStep } from '../step.ts';
  import StepView from '../StepView.svelte';
  import ChooseAnswer from './ChooseAnswer.svelte';
  import { t } from './messages.ts';

  /** Chapters with all their steps, one below the other and at rest, for a file. `asksReader`: a chapter stops at each question until the reader has chosen an answer. */
  type Props = { readonly sections: readonly Section[]; readonly asksReader: boolean };
  const { sections, asksReader }: Props = $props();

  type Sheet = { readonly key: string; readonly step?: StoryStep; readonly question?: Question };

  function sheetsOf(steps: readonly StoryStep[]): Sheet[] {
    const asked: number[] = [];
    return steps.flatMap((step): Sheet[] => {
      const voted = step.figure?.kind === 'votes' ? [step.figure.question] : [];
      const questions = [...voted, ...(step.questions ?? [])].filter(
        ({ number, choices }) => asksReader && choices.length > 0 && !asked.includes(number),
      );
      asked.push(...questions.map(({ number }) => number));
      // The sheet above it has just asked its question.
      const repeatsQuestion = questions.some(({ text }) => text === step.heading);
      return [
        ...questions.map((question) => ({ key: `choose-${question.number}`, question })),
        {
          key: step.key,
          step: repeatsQuestion ? { ...step, heading: t('classVoted'), textScope: undefined } : step,
        },
      ];
    });
  }
</script>

<div class="story">
  {#each sections as { id, title, textScope, steps } (id)}
    <section data-chapter={id} lang={currentLanguage()}>
      {#each sheetsOf(steps) as { key, step, question }, index (key)}
        <div class={['sheet', { asks: question !== undefined }]}>
          <!-- Inside the first sheet, so that no page ends with a title. -->
          {#if index === 0}
            <h2><LessonText text={title} scope={textScope} /></h2>
          {/if}
          {#if question !== undefined}<ChooseAnswer {question} />{/if}
          {#if step !== undefined}<StepView {step} />{/if}
        </div>
      {/each}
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
    overflow-wrap: anywhere;
    print-color-adjust: exact;
  }
  .sheet {
    break-inside: avoid;
  }
  /* Paper has nothing to tick. */
  @media screen {
    @supports selector(:has(a)) {
      .asks:not(:has(:global(:checked))) ~ .sheet {
        display: none;
      }
    }
  }
</style>
