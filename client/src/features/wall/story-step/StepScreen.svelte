<script lang="ts">
  import type { ComponentProps, Snippet } from 'svelte';
  import ComparisonBoard from '../../boards/canvas/comparison/ComparisonBoard.svelte';
  import { fitText } from '../../frame/fit-text.ts';
  import Fitted from '../../frame/Fitted.svelte';
  import Frame from '../../frame/Frame.svelte';
  import { hasText, type Section, type StoryStep } from '../../story/step.ts';
  import StepFigure from '../../story/StepFigure.svelte';
  import StepText from '../../story/StepText.svelte';
  import PredictionBoard from '../canvas/prediction/PredictionBoard.svelte';
  import RoundResult from './RoundResult.svelte';
  import { splitStep } from './step-headline.ts';

  /** A step in the wall's frame, drawn from stored results. */
  type Props = {
    readonly chapter: Pick<Section, 'title' | 'questions'>;
    readonly step: StoryStep;
    /** Its motion has just been seen in the recording. */
    readonly isStill: boolean;
    /** An image cannot scroll, so a long explanation shrinks. */
    readonly isImage?: boolean;
    /** What a wall adds to the frame. */
    readonly frame?: Pick<ComponentProps<typeof Frame>, 'join' | 'isPage'>;
    /** Buttons and links under the text. */
    readonly children?: Snippet | undefined;
  };
  const { chapter, step, isStill, isImage = false, frame = {}, children }: Props = $props();

  /** A longer heading gets a taller header. */
  const HEADING_MAX = 110;

  const { figure } = $derived(step);
  const { headline, rest } = $derived(splitStep(step));
  const where = $derived([chapter.title, step.label ?? '']);
  const size = $derived(step.heading.length > HEADING_MAX ? 'tall' : 'usual');
  /** As the wall showed it. A student gets the chart that marks their own vote. */
  const prediction = $derived(
    step.key === 'predict' && figure?.kind === 'votes' && !figure.question.isOwn ? figure.question : null,
  );
  const hasSide = $derived(hasText(rest) || children !== undefined);
  const isExplained = $derived(step.explanation !== undefined);
</script>

{#snippet text()}
  <div class="text"><StepText step={rest} />{@render children?.()}</div>
{/snippet}

{#snippet fittedText()}
  <div class="large"><Fitted>{@render text()}</Fitted></div>
{/snippet}

{#if figure?.kind === 'comparison' && (figure.own?.outcomes?.length ?? 0) === 0}
  <ComparisonBoard
    comparison={figure.chapter.comparison}
    steps={figure.chapter.paintingSteps}
    isHidden={figure.chapter.isHidden}
    {frame}
  />
{:else}
  <Frame {where} {headline} {size} {...frame}>
    {#if prediction !== null}
      <PredictionBoard
        rule={prediction.rule}
        choices={prediction.choices}
        votes={prediction.votes?.at(-1)?.counts}
      />
    {:else if figure?.kind === 'result' || figure?.kind === 'merge'}
      <RoundResult {...figure} questions={chapter.questions} aside={hasSide ? fittedText : undefined} />
    {:else}
      <div class={['wide', figure?.kind ?? 'none', { hasSide, isExplained, isImage }]}>
        {#if figure?.kind === 'moment'}
          <div class="scene"><StepFigure {figure} {isStill} isWide /></div>
        {:else if figure !== undefined}
          <div class="panel">
            <Fitted>
              <div class="figure"><StepFigure {figure} {isStill} isWide /></div>
            </Fitted>
          </div>
        {/if}
        {#if isExplained}
          <!-- It is read, so it scrolls instead of shrinking. -->
          <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
          <div class="panel reading" tabindex="0" {@attach isImage && fitText}>{@render text()}</div>
        {:else if hasSide}
          <div class="panel">{@render fittedText()}</div>
        {/if}
      </div>
    {/if}
  </Frame>
{/if}

<style>
  .text {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.6em;
    align-self: center;
  }
  .wide {
    --picture-size: 18em;
    --scene-text: 1em;
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    gap: 0.7em;
  }
  .hasSide {
    grid-template-columns: minmax(0, 5fr) minmax(0, 2fr);
  }
  .hasSide.votes {
    grid-template-columns: minmax(0, 3fr) minmax(0, 2fr);
  }
  /* In a frame of 16:9, such as a saved image, a narrower picture would draw a history upright, as on a phone. */
  .isExplained {
    grid-template-columns: minmax(0, 5fr) minmax(0, 3fr);
  }
  .hasSide.none {
    grid-template-columns: minmax(0, 1fr);
  }
  /* These shrink again where they must. */
  .large,
  :is(.votes, .board) .figure {
    font-size: var(--type-xl);
  }
  .large {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
  }
  .panel {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    padding: 0.7em 0.9em;
    border: 1px solid var(--line);
    border-radius: 0.6em;
    background: var(--surface);
  }
  .panel.reading {
    display: block;
    overflow-y: auto;
    /* A shadow at the lower edge shows that the text goes on. The first layer scrolls, and covers it at the end. */
    background:
      linear-gradient(transparent, var(--surface) 50%) bottom / 100% 3em no-repeat local,
      linear-gradient(transparent, var(--line)) bottom / 100% 1.5em no-repeat,
      var(--surface);
    font-size: calc(max(1rem, 2vh) * var(--fit, 1));
    /* Its size is already the smallest that reads well. */
    --type-s: 1em;
  }
  .isImage .reading {
    font-size: calc(0.8em * var(--fit, 1));
  }
  .figure {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: center;
    /* A word that does not fit shrinks the picture instead of breaking. */
    overflow-wrap: normal;
  }
  .scene {
    --scene-height: 100cqh;
    container-type: size;
  }
</style>
