<script lang="ts">
  import type { DeckSlide } from '#shared/teaching/rehearsal/deck.ts';
  import CompareSlide from '../../../features/slides/CompareSlide.svelte';
  import RevealSlide from '../../../features/slides/exercises/RevealSlide.svelte';
  import Frame from '../../../features/slides/Frame.svelte';
  import QuestionSlide from '../../../features/slides/QuestionSlide.svelte';
  import SceneSlide from '../../../features/slides/SceneSlide.svelte';
  import SummarySlide from '../../../features/slides/SummarySlide.svelte';
  import TermSlide from '../../../features/slides/TermSlide.svelte';
  import { t } from '../../../features/slides/messages.ts';
  import AnswerSlide from './AnswerSlide.svelte';

  /** A slide as on the wall, but without votes or a room code. It fills its box. */
  type Props = { readonly slide: DeckSlide; readonly title: string; readonly page?: string | null };
  const { slide, title, page = null }: Props = $props();

  const { content } = $derived(slide);
  const isExercise = $derived('exercise' in content && content.exercise !== undefined);
  const isGoal = $derived(content.kind === 'question' && content.question.kind === 'goal');
</script>

{#snippet pageNumber()}<p class="tabular text-faint" style:font-size="var(--type-s)" data-page-number>
    {page}
  </p>{/snippet}

<Frame
  where={[
    isExercise ? t('exercise') : isGoal ? t('goal') : t(`sections.${slide.section}`),
    slide.run ?? title,
  ]}
  corner={page === null ? undefined : pageNumber}
>
  {#if content.kind === 'scene'}
    <SceneSlide {content} showing={slide.id} />
  {:else if content.kind === 'question'}
    <QuestionSlide {content} exercise={content.exercise} takesVotes={false} />
  {:else if content.kind === 'reveal'}
    <RevealSlide caption={content.caption} exercise={content.exercise} />
  {:else if content.kind === 'compare'}
    <CompareSlide {content} />
  {:else if content.kind === 'answer'}
    <AnswerSlide {content} />
  {:else if content.kind === 'term'}
    <TermSlide term={content.term} why={content.caption} />
  {:else}
    <SummarySlide {content} />
  {/if}
</Frame>
