<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { ExerciseActivity } from '#shared/teaching/slide.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import { t as voteText } from '../question/messages.ts';
  import type { Voting } from '../question/voting.svelte.ts';
  import ExerciseForm from './ExerciseForm.svelte';
  import { t } from './messages.ts';

  type Props = {
    readonly exercise: ExerciseActivity;
    readonly voting: Voting;
    /** What is needed to answer it. It stands between the question and the form. */
    readonly premise: Snippet;
  };
  const { exercise, voting, premise }: Props = $props();

  const status = $derived.by(() => {
    if (voting.openQuestion === null) return voteText('closed');
    if (voting.progress !== null) return voteText(voting.progress);
    return voting.mine === null ? t('open') : voteText('received');
  });
</script>

{#if exercise.isRevealed}
  <h2>{t('result')}</h2>
{:else}
  <p class="label text-s text-soft">{t('label')}</p>
  <h2><LessonText text={exercise.text} /></h2>
  {@render premise()}
{/if}
<ExerciseForm {exercise} {voting} />
{#if !exercise.isRevealed}
  <p class={['text-s text-soft', { warning: voting.needsAttention }]} role="status">
    {status}
  </p>
{/if}

<style>
  h2 {
    font-size: var(--text-l);
    line-height: 1.2;
    text-wrap: pretty;
  }
  .label {
    color: var(--accent);
    font-weight: 700;
  }
  .warning {
    color: var(--info);
    font-weight: 700;
  }
</style>
