<script lang="ts">
  import ComparisonFigure from './figures/ComparisonFigure.svelte';
  import CutFigure from './figures/CutFigure.svelte';
  import MomentFigure from './figures/MomentFigure.svelte';
  import RoundFigure from './figures/RoundFigure.svelte';
  import VotesFigure from './figures/VotesFigure.svelte';
  import type { Figure } from './step.ts';

  /** A step's picture, from stored results. Its parent sets `--picture-size`, `--scene-text`, and `--scene-height` or `--scene-min-height`. */
  type Props = { readonly figure: Figure; readonly isStill: boolean; readonly isWide: boolean };
  const { figure, isStill, isWide }: Props = $props();
</script>

{#if figure.kind === 'votes'}
  <VotesFigure question={figure.question} showsAnswer={figure.showsAnswer} />
{:else if figure.kind === 'board'}
  <figure.Picture {...figure.props} {...{ isWide }} />
{:else if figure.kind === 'moment'}
  <MomentFigure moment={figure.moment} textScope={figure.textScope} {isStill} />
{:else if figure.kind === 'comparison'}
  <ComparisonFigure chapter={figure.chapter} own={figure.own} {isWide} />
{:else if figure.kind === 'cut'}
  <CutFigure round={figure.round} own={figure.own} {isStill} />
{:else}
  <RoundFigure kind={figure.kind} round={figure.round} own={figure.own} />
{/if}
