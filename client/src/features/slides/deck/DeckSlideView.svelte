<script lang="ts">
  import type { DeckSlide } from '#shared/teaching/rehearsal/deck.ts';
  import { answerHeadline, captionHeadline, reasonFrom } from '../caption-headline.ts';
  import CompareSlide from '../CompareSlide.svelte';
  import ExerciseWall from '../exercises/ExerciseWall.svelte';
  import Frame from '../../frame/Frame.svelte';
  import type { FrameHeadlineText } from '../../frame/frame-headline.ts';
  import { headerSizeOf, sceneHeaderSizeOf } from '../header-size.ts';
  import PictureSlide from '../PictureSlide.svelte';
  import QuestionChoices from '../QuestionChoices.svelte';
  import QuestionSlide from '../QuestionSlide.svelte';
  import SceneStatus from '../SceneStatus.svelte';
  import { compareHeadline, questionHeadline, summaryHeadline, textHeadline } from '../slide-headline.ts';
  import SummaryFooter from '../SummaryFooter.svelte';
  import SummarySlide from '../SummarySlide.svelte';
  import TermSlide from '../TermSlide.svelte';
  import TextSlide from '../TextSlide.svelte';
  import { t } from '../messages.ts';
  import AnswerSlide from './AnswerSlide.svelte';

  /** A slide as on the wall, but without votes or a room code. It fills its box. */
  type Props = { readonly slide: DeckSlide; readonly title: string; readonly page?: string | null };
  const { slide, title, page = null }: Props = $props();

  const { content } = $derived(slide);
  const isExercise = $derived('exercise' in content && content.exercise !== undefined);
  const isGoal = $derived(content.kind === 'question' && content.question.kind === 'goal');

  let isAtRest = $state(false);
  const headline = $derived.by((): FrameHeadlineText => {
    switch (content.kind) {
      case 'scene':
        if (content.textOnly !== undefined) return textHeadline(content);
        return { ...captionHeadline(content.caption), stress: isAtRest ? (content.outcome ?? '') : '' };
      case 'question':
        return questionHeadline(content);
      case 'reveal':
        return captionHeadline(content.caption);
      case 'compare':
        return compareHeadline(content);
      case 'answer':
        // Without a picture, the whole explanation stands in its place.
        return answerHeadline(
          content.headline,
          content.reason ?? (content.scene === null ? '' : reasonFrom(content.explanation)),
        );
      case 'term':
        return { text: content.term.name };
      case 'summary':
        return summaryHeadline(content);
    }
  });
</script>

{#snippet pageNumber()}
  <p class="tabular text-faint" style:font-size="var(--type-s)" data-page-number>
    {page}
  </p>
{/snippet}

<Frame
  where={[
    isExercise ? t('exercise') : isGoal ? t('goal') : t(`sections.${slide.section}`),
    title,
    slide.run ?? '',
  ]}
  {headline}
  size={
    content.kind === 'scene' && content.textOnly === undefined
      ? sceneHeaderSizeOf(content)
      : headerSizeOf(headline)
  }
  isSlide
  corner={page === null ? undefined : pageNumber}
>
  {#if content.kind === 'scene' && content.textOnly !== undefined}
    <TextSlide caption={content.caption} body={content.textOnly.body} />
  {:else if content.kind === 'scene'}
    <PictureSlide scene={content.scene} showing={slide.id} onmotion={(isMoving) => (isAtRest = !isMoving)}>
      <SceneStatus {content} />
    </PictureSlide>
  {:else if content.kind === 'question' && content.scene !== null}
    <PictureSlide scene={content.scene}>
      <QuestionChoices {content} exercise={content.exercise} takesVotes={false} isPictured />
    </PictureSlide>
  {:else if content.kind === 'question'}
    <QuestionSlide {content} exercise={content.exercise} takesVotes={false} />
  {:else if content.kind === 'reveal'}
    <ExerciseWall display={content.exercise.display} />
  {:else if content.kind === 'compare'}
    <CompareSlide {content} />
  {:else if content.kind === 'answer'}
    <AnswerSlide {content} />
  {:else if content.kind === 'term'}
    <TermSlide definition={content.term.definition} why={content.caption} />
  {:else if content.scene !== null}
    <PictureSlide scene={content.scene}><SummaryFooter {content} /></PictureSlide>
  {:else}
    <SummarySlide {content} />
  {/if}
</Frame>
