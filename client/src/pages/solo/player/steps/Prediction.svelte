<script lang="ts">
  import LessonText from '#client/src/ui/LessonText.svelte';
  import { t } from '../messages.ts';
  import type { Prediction } from '../prediction.ts';
  import AnswerStrip from './AnswerStrip.svelte';

  /**
   * Reminds the player of their prediction, or marks it. It has the whole question, because a later step may show a
   * similar request with another outcome.
   */
  const { prediction, isMarked }: { readonly prediction: Prediction; readonly isMarked: boolean } = $props();

  const { question, answer, rightAnswer } = $derived(prediction);
</script>

<div class="v-stack gap-1" data-prediction>
  <p class="text-soft">
    {#if !isMarked}
      <b><LessonText text={t('yourPrediction', { answer })} /></b>
    {/if}
    <LessonText text={question} />
  </p>
  {#if isMarked}
    <AnswerStrip text={t('yourPrediction', { answer })} isRight={answer === rightAnswer} {rightAnswer} />
  {/if}
</div>

<style>
  p {
    padding-inline-start: var(--space-2);
    border-inline-start: 3px solid var(--line-strong);
    font-size: max(var(--text-xs), 0.875em);
  }
  b {
    display: block;
    font-weight: 620;
  }
</style>
