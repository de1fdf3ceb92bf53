<script lang="ts">
  import type { Snippet } from 'svelte';
  import { unreachable } from '#shared/base/assert.ts';
  import type { Slide } from '#shared/teaching/slide.ts';
  import { displayOf } from '../../../features/slides/display.ts';
  import CompareStep from './steps/CompareStep.svelte';
  import Cover from './steps/Cover.svelte';
  import DebriefStep from './steps/DebriefStep.svelte';
  import ExerciseStep from './steps/ExerciseStep.svelte';
  import GoalForm from './steps/GoalForm.svelte';
  import MomentStep from './steps/MomentStep.svelte';
  import OtherOptions from './steps/OtherOptions.svelte';
  import QuestionStep from './steps/QuestionStep.svelte';
  import ResultStep from './steps/ResultStep.svelte';
  import RoundStep from './steps/RoundStep.svelte';
  import SceneStep from './steps/SceneStep.svelte';
  import ScoreStep from './steps/ScoreStep.svelte';
  import SummaryStep from './steps/SummaryStep.svelte';
  import type { Playthrough } from './playthrough.svelte.ts';

  /** A slide, worded for one person. Each step fills the areas of `Screen`. */
  type Props = {
    readonly play: Playthrough;
    readonly slide: Slide;
    /** Shown on the cover. */
    readonly children: Snippet;
  };
  const { play, slide, children }: Props = $props();

  const { content, fork } = $derived(slide);
  const display = $derived(displayOf(slide));
</script>

{#if display.kind === 'lobby'}
  <Cover {play} {slide} {children} />
{:else if display.kind === 'exercise' || display.kind === 'reveal'}
  <ExerciseStep
    student={play.voter}
    content={display.content}
    exercise={display.exercise}
    isReview={slide.isReview}
  />
{:else if display.kind === 'scene'}
  <SceneStep {play} content={display.content} isReview={slide.isReview} />
{:else if display.kind === 'round'}
  <RoundStep {play} content={display.content} />
{:else if display.kind === 'debrief' || display.kind === 'seats'}
  <DebriefStep {play} content={display.content} />
{:else if display.kind === 'moment'}
  <MomentStep {play} content={display.content} />
{:else if display.kind === 'plot' || display.kind === 'points'}
  <ScoreStep content={display.content} />
{:else if display.kind === 'question'}
  <QuestionStep
    voting={play.voter.voting}
    content={display.content}
    decided={fork?.isDecided === true
      ? { option: fork.option, onchoose: (option) => play.move('next', option) }
      : null}
  />
{:else if display.kind === 'pictured-result' || display.kind === 'result' || display.kind === 'votes' || display.kind === 'term'}
  <ResultStep {play} content={display.content} namesTerm={slide.section !== 'apply'} />
{:else if display.kind === 'compare'}
  <CompareStep content={display.content} />
{:else if display.kind === 'summary'}
  <SummaryStep {play} content={display.content} />
{:else}
  {unreachable(display)}
{/if}
{#if fork?.at === 'end'}<OtherOptions {play} {fork} />{/if}
{#if !slide.isReview && (content.kind === 'scene' || content.kind === 'question') && content.goal !== null}
  <GoalForm {play} goal={content.goal} />
{/if}
