<script lang="ts">
  import { unreachable } from '#shared/base/assert.ts';
  import { displayOf } from '#client/src/features/slides/display.ts';
  import type { CoursePlace } from './course-place.ts';
  import { provideStep, type StepContext } from './step-context.ts';
  import CompareStep from './steps/CompareStep.svelte';
  import Cover from './steps/Cover.svelte';
  import DebriefStep from './steps/DebriefStep.svelte';
  import ExerciseStep from './steps/ExerciseStep.svelte';
  import MomentStep from './steps/MomentStep.svelte';
  import QuestionStep from './steps/QuestionStep.svelte';
  import ResultStep from './steps/ResultStep.svelte';
  import RevealStep from './steps/RevealStep.svelte';
  import RoundStep from './steps/RoundStep.svelte';
  import SceneStep from './steps/SceneStep.svelte';
  import ScoreStep from './steps/ScoreStep.svelte';
  import SummaryStep from './steps/SummaryStep.svelte';
  import TextStep from './steps/TextStep.svelte';

  /** A slide, worded for one person. Each kind fills the frame of `Step`. */
  type Props = StepContext & {
    /** Null for a lesson file. */
    readonly place: CoursePlace | null;
  };
  const { play, slide, reading, place }: Props = $props();

  provideStep(() => ({ play, slide, reading }));
  const display = $derived(displayOf(slide));
  /** A built-in question says all that is needed to answer it. A teacher's may rely on the slide's explanation. */
  const isSelfContained = $derived(place !== null);
</script>

{#if display.kind === 'lobby'}
  <Cover content={display.content} {place} />
{:else if display.kind === 'exercise'}
  <ExerciseStep content={display.content} exercise={display.exercise} {isSelfContained} />
{:else if display.kind === 'reveal'}
  <RevealStep content={display.content} exercise={display.exercise} />
{:else if display.kind === 'scene'}
  <SceneStep content={display.content} />
{:else if display.kind === 'text'}
  <TextStep caption={display.content.caption} body={display.body} />
{:else if display.kind === 'round'}
  <RoundStep content={display.content} />
{:else if display.kind === 'debrief' || display.kind === 'seats'}
  <DebriefStep content={display.content} />
{:else if display.kind === 'moment'}
  <MomentStep content={display.content} />
{:else if display.kind === 'plot' || display.kind === 'points'}
  <ScoreStep content={display.content} />
{:else if display.kind === 'question'}
  <QuestionStep content={display.content} {isSelfContained} />
{:else if
  display.kind === 'pictured-result' ||
  display.kind === 'result' ||
  display.kind === 'votes' ||
  display.kind === 'term'
}
  <ResultStep content={display.content} />
{:else if display.kind === 'compare'}
  <CompareStep content={display.content} />
{:else if display.kind === 'summary'}
  <SummaryStep content={display.content} next={place?.next ?? null} />
{:else}
  {unreachable(display)}
{/if}
