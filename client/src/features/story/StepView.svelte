<script lang="ts">
  import SmallMap from '../../diagrams/map/SmallMap.svelte';
  import AnswerList from './AnswerList.svelte';
  import ComparisonFigure from './figures/ComparisonFigure.svelte';
  import CutFigure from './figures/CutFigure.svelte';
  import MomentFigure from './figures/MomentFigure.svelte';
  import RoundFigure from './figures/RoundFigure.svelte';
  import VotesFigure from './figures/VotesFigure.svelte';
  import Notes from './Notes.svelte';
  import type { StoryStep } from './step.ts';

  /** One step of a story. Its parent sets `--picture-size`, `--scene-height` and `--scene-text`. */
  type Props = {
    readonly step: StoryStep;
    /** In a document: nothing moves, and the heading is one level lower. */
    readonly isStill?: boolean;
    /** The figure stands beside the text. */
    readonly isWide?: boolean;
  };
  const { step, isStill = false, isWide = false }: Props = $props();

  const { figure, map = null, notes, questions = [] } = $derived(step);
  const hasText = $derived(notes.length + questions.length > 0 || map !== null);
</script>

<div class={['step', figure?.kind, { isWide: isWide && figure !== undefined && hasText }]}>
  {#if step.label !== undefined}<p class="label">{step.label}</p>{/if}
  <svelte:element
    this={isStill ? 'h3' : 'h2'}
    class={['heading', step.tone]}
    dir={step.isQuoted ? 'auto' : undefined}
    lang={step.lang}
  >
    {step.heading}
  </svelte:element>
  {#if figure !== undefined}
    <div class="figure">
      {#if figure.kind === 'votes'}
        <VotesFigure question={figure.question} showsAnswer={figure.showsAnswer} />
      {:else if figure.kind === 'board'}
        <figure.Picture {...figure.props} />
      {:else if figure.kind === 'moment'}
        <MomentFigure moment={figure.moment} {isStill} />
      {:else if figure.kind === 'comparison'}
        <ComparisonFigure chapter={figure.chapter} own={figure.own} {isWide} />
      {:else if figure.kind === 'cut'}
        <CutFigure round={figure.round} own={figure.own} {isStill} />
      {:else}
        <RoundFigure kind={figure.kind} round={figure.round} own={figure.own} {isWide} />
      {/if}
    </div>
  {/if}
  {#if hasText}<div class="text">
      {#if map !== null}<div class="map"><SmallMap {map} isCaptioned /></div>{/if}<Notes {notes} /><AnswerList
        {questions}
      />
    </div>{/if}
</div>

<style>
  .step,
  .text {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.6em;
    align-content: start;
  }
  .map {
    justify-self: center;
    font-size: min(0.8em, 15px);
  }
  .label {
    margin-bottom: -0.6em;
    color: var(--ink-soft);
    font-size: var(--type-xs);
    font-weight: 700;
  }
  .heading {
    margin: 0;
    font-size: var(--type-l);
    overflow-wrap: anywhere;
  }
  .ok {
    color: var(--ok);
  }
  .fail {
    color: var(--fail);
  }
  .isWide:not(.moment, .comparison) {
    grid-template-columns: minmax(0, 2fr) minmax(0, 1fr);
    column-gap: 1.2em;
  }
  .isWide.cut {
    grid-template-columns: minmax(0, 7fr) minmax(0, 3fr);
  }
  .isWide.votes {
    grid-template-columns: repeat(2, minmax(0, 1fr));
  }
  .isWide .label,
  .isWide .heading {
    grid-column: 1 / -1;
  }
</style>
