<script lang="ts">
  import { unreachable } from '#shared/base/assert.ts';
  import type { Slide } from '#shared/teaching/slide.ts';
  import { provideMotionStep } from '#client/src/diagrams/stage/motion/stepper.svelte.ts';
  import type { QuestionView } from '#client/src/text/questions.ts';
  import CompareSlide from './CompareSlide.svelte';
  import { progressOf } from './content.ts';
  import { displayOf, mainSceneOf, runNameOf } from './display.ts';
  import DebriefSlide from './by-hand/DebriefSlide.svelte';
  import MomentSlide from './by-hand/MomentSlide.svelte';
  import PlotSlide from './by-hand/PlotSlide.svelte';
  import PointsSlide from './by-hand/PointsSlide.svelte';
  import RoundSlide from './by-hand/RoundSlide.svelte';
  import SeatsSlide from './by-hand/SeatsSlide.svelte';
  import ExerciseWall from './exercises/ExerciseWall.svelte';
  import Frame from '../frame/Frame.svelte';
  import JoinPanel from '../frame/JoinPanel.svelte';
  import { isWallInset } from '../frame/preview.ts';
  import PictureSlide from './PictureSlide.svelte';
  import PollView from './PollView.svelte';
  import QuestionChoices from './QuestionChoices.svelte';
  import QuestionSlide from './QuestionSlide.svelte';
  import ResultSlide from './ResultSlide.svelte';
  import ResultVotes from './ResultVotes.svelte';
  import SceneStatus from './SceneStatus.svelte';
  import { headerSizeOf, sceneHeaderSizeOf } from './header-size.ts';
  import { slideHeadline } from './slide-headline.ts';
  import SummaryFooter from './SummaryFooter.svelte';
  import SummarySlide from './SummarySlide.svelte';
  import TermSlide from './TermSlide.svelte';
  import TermStrip from './TermStrip.svelte';
  import TextSlide from './TextSlide.svelte';
  import VotesSlide from './VotesSlide.svelte';
  import { t } from './messages.ts';

  /** A lesson's slide. It fills its box, which needs a height, and scales with it. */
  type Props = {
    readonly slide: Slide;
    /** The room code as it is shown: `K7M-2QD`. Empty where nobody can join. */
    readonly code: string;
    readonly joinUrl: string;
    readonly isNewAddress?: boolean;
    readonly isLocked?: boolean;
    /** A poll to show in the slide's place. */
    readonly poll?: QuestionView | null;
  };
  const { slide, code, joinUrl, isNewAddress = false, isLocked = false, poll = null }: Props = $props();

  const { content, lesson, fork, exercise } = $derived(slide);
  const isInset = isWallInset();
  const display = $derived(displayOf(slide));
  const section = $derived.by(() => {
    if (slide.isReview) return t('review');
    if (exercise !== undefined || 'deciding' in content) return t('exercise');
    if (content.kind === 'question' && content.question.kind === 'goal') return t('goal');
    if (fork === undefined) {
      if (content.kind === 'round') return t('exercise');
      const isDebrief = content.kind === 'debrief' || content.kind === 'moment' || content.kind === 'plot';
      return isDebrief ? t('debrief') : t(`sections.${slide.section}`);
    }
    return fork.at === 'fork'
      ? t('fork')
      : t('branch', { number: fork.option + 1, count: fork.options[fork.option]?.votes ?? 0 });
  });
  const progress = $derived.by(() => {
    const place = progressOf(slide);
    return place && { share: place.step / place.steps, label: t('progress', place) };
  });
  const join = $derived({ code, url: joinUrl, isNewAddress, isLocked });
  const showing = $derived([lesson.id, slide.index, slide.repeats].join());
  const scene = $derived(mainSceneOf(display));
  provideMotionStep(() => slide.motionStep);

  /** The showing whose motion has come to rest. A result stays once it is out, even while the teacher steps back. */
  let rested = $state<string | null>(null);
  const showsOutcome = $derived(rested === showing);

  function onmotion(isMoving: boolean): void {
    if (!isMoving) rested = showing;
    else if (display.kind !== 'pictured-result') rested = null;
  }
</script>

{#if poll !== null}
  <PollView {poll} {join} />
{:else if display.kind === 'lobby'}
  {const detail = $derived(t(isLocked ? 'joinedAndLocked' : 'joined', { count: display.content.students }))}
  <Frame where={[section]} headline={{ text: lesson.title, detail }}><JoinPanel {join} /></Frame>
{:else}
  {const where = $derived([section, lesson.title, runNameOf(display) ?? ''])}
  <Frame
    {where}
    {progress}
    headline={slideHeadline(display, showsOutcome)}
    size={
      display.kind === 'scene'
        ? sceneHeaderSizeOf(display.content)
        : headerSizeOf(slideHeadline(display, true))
    }
    join={code === '' ? null : join}
    isSlide
  >
    {#if scene !== undefined}
      <!-- One picture serves all these kinds of slide, so that its nodes stay from one slide to the next. -->
      <PictureSlide {scene} {showing} {onmotion}>
        {#if isInset}
          <!-- The slide's own choices and votes would be taken for those of the question beside it. -->
        {:else if display.kind === 'scene'}
          <SceneStatus content={display.content} />
        {:else if display.kind === 'question' || display.kind === 'exercise'}
          {#key showing}<QuestionChoices content={display.content} {fork} {exercise} isPictured />{/key}
        {:else if display.kind === 'pictured-result'}
          {const { term, beat } = $derived(display.content)}
          {const isClosingRun = $derived(display.picture.caption !== null)}
          {#if term !== null && !isClosingRun}<TermStrip {term} />{/if}
          {#if beat !== 'term'}
            <ResultVotes content={display.content} isHeldBack={isClosingRun && !showsOutcome} />
          {/if}
        {:else if display.kind === 'summary'}
          <SummaryFooter content={display.content} />
        {/if}
      </PictureSlide>
    {:else}
      {#key showing}
        {#if display.kind === 'question' || display.kind === 'exercise'}
          <QuestionSlide content={display.content} {fork} {exercise} />
        {:else if display.kind === 'reveal'}
          <ExerciseWall display={display.exercise.display} />
        {:else if display.kind === 'text'}
          <TextSlide caption={display.content.caption} body={display.body} />
        {:else if display.kind === 'round'}
          <RoundSlide content={display.content} />
        {:else if display.kind === 'debrief'}
          <DebriefSlide content={display.content} />
        {:else if display.kind === 'seats'}
          <SeatsSlide content={display.content} />
        {:else if display.kind === 'moment'}
          <MomentSlide content={display.content} {onmotion} />
        {:else if display.kind === 'plot'}
          <PlotSlide content={display.content} />
        {:else if display.kind === 'points'}
          <PointsSlide content={display.content} />
        {:else if display.kind === 'compare'}
          <CompareSlide content={display.content} />
        {:else if display.kind === 'result'}
          <ResultSlide content={display.content} />
        {:else if display.kind === 'votes'}
          <VotesSlide content={display.content} />
        {:else if display.kind === 'summary'}
          <SummarySlide content={display.content} />
        {:else if display.kind === 'term'}
          <TermSlide definition={display.term.definition} why={display.content.explanation} />
        {:else if display.kind !== 'scene' && display.kind !== 'pictured-result'}
          {unreachable(display)}
        {/if}
      {/key}
    {/if}
  </Frame>
{/if}
