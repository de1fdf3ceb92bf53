<script lang="ts">
  import type { Snippet } from 'svelte';
  import ComparisonBoard from '../../../features/boards/canvas/comparison/ComparisonBoard.svelte';
  import Fitted from '../../../features/slides/Fitted.svelte';
  import Frame from '../../../features/slides/Frame.svelte';
  import { hasText, type StoryStep } from '../../../features/story/step.ts';
  import StepFigure from '../../../features/story/StepFigure.svelte';
  import StepText from '../../../features/story/StepText.svelte';
  import PredictionBoard from '../../../features/wall/canvas/prediction/PredictionBoard.svelte';
  import type { PlayerChapter } from '../playback/chapters.ts';
  import RoundResult from './RoundResult.svelte';
  import { splitStep } from './step-headline.ts';

  /** A step in the wall's frame, drawn from stored results. Upright, it scrolls instead of shrinking. */
  type Props = {
    readonly chapter: PlayerChapter;
    readonly step: StoryStep;
    readonly isWide: boolean;
    /** Its motion has just been seen in the recording. */
    readonly isStill: boolean;
    /** Buttons and links under the text. */
    readonly children?: Snippet | undefined;
  };
  const { chapter, step, isWide, isStill, children }: Props = $props();

  /** A longer heading gets a taller header. */
  const HEADING_MAX = { wide: 110, upright: 60 };

  const { figure } = $derived(step);
  const { headline, rest } = $derived(splitStep(step, isWide));
  const where = $derived([chapter.title, step.label ?? '']);
  const isTall = $derived(step.heading.length > HEADING_MAX[isWide ? 'wide' : 'upright']);
  /** As the wall showed it. A student gets the chart that marks their own vote. */
  const prediction = $derived(
    step.key === 'predict' && figure?.kind === 'votes' && !figure.question.isOwn ? figure.question : null,
  );
  const hasSide = $derived(hasText(rest) || children !== undefined);
</script>

{#snippet text()}
  <div class="text"><StepText step={rest} />{@render children?.()}</div>
{/snippet}

{#snippet fittedText()}<div class="large"><Fitted>{@render text()}</Fitted></div>{/snippet}

{#if isWide && figure?.kind === 'comparison' && (figure.own?.outcomes?.length ?? 0) === 0}
  <ComparisonBoard comparison={figure.chapter.comparison} isHidden={figure.chapter.isHidden} />
{:else}
  <Frame {where} {headline} {isTall}>
    {#if !isWide}
      <!-- A part that scrolls must be reachable by keyboard. -->
      <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
      <div class="upright" tabindex="0">
        {#if figure !== undefined}<div><StepFigure {figure} {isStill} {isWide} /></div>{/if}
        {#if hasSide}{@render text()}{/if}
      </div>
    {:else if prediction !== null}
      <PredictionBoard
        rule={prediction.rule}
        choices={prediction.choices}
        votes={prediction.votes?.at(-1)?.counts}
      />
    {:else if figure?.kind === 'result' || figure?.kind === 'merge'}
      <RoundResult {...figure} questions={chapter.questions} aside={hasSide ? fittedText : undefined} />
    {:else}
      <div class={['wide', figure?.kind ?? 'none', { hasSide }]}>
        {#if figure?.kind === 'moment'}
          <div class="scene"><StepFigure {figure} {isStill} {isWide} /></div>
        {:else if figure !== undefined}
          <div class="panel">
            <Fitted><div class="figure"><StepFigure {figure} {isStill} {isWide} /></div></Fitted>
          </div>
        {/if}
        {#if hasSide}<div class="panel">{@render fittedText()}</div>{/if}
      </div>
    {/if}
  </Frame>
{/if}

<style>
  .text,
  .upright {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.6em;
  }
  .text {
    align-self: center;
  }
  .upright {
    --picture-size: min(40dvh, 22rem);
    --scene-height: min(48dvh, 105cqw);
    --scene-text: 1em;
    align-content: start;
    padding-bottom: 1em;
    overflow-y: auto;
    font-size: 1rem;
    /* Text that goes on below fades out instead of being sliced. */
    mask-image: linear-gradient(to top, transparent, black 1em);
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
  .figure {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: center;
  }
  .scene {
    --scene-height: 100cqh;
    container-type: size;
  }
</style>
