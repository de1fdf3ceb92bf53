<script lang="ts">
  import { predictionTexts } from '#client/src/features/boards/canvas/prediction/texts.ts';
  import { formatList } from '#shared/text/lists.ts';
  import type { QuestionView } from '#client/src/text/questions.ts';
  import Sentence from '#client/src/ui/Sentence.svelte';
  import { t as voteText } from '../question/messages.ts';
  import { verdictOf } from '../question/result.ts';
  import { t } from './messages.ts';

  /** A graded prediction: whether the student was right, and the right answer. The wall has the reason. */
  const { question }: { readonly question: QuestionView } = $props();

  const { choices } = $derived(predictionTexts(question));
  const mine = $derived(choices[question.mine ?? -1]);
  const answer = $derived(
    formatList(
      choices.filter((_, i) => (question.right?.[i] ?? 0) > 0),
      'or',
    ),
  );
  const verdict = $derived(verdictOf(question));
</script>

{#if mine !== undefined}
  <p class={verdict}><Sentence parts={t.parts(`prediction.${verdict}`, { mine, answer })} /></p>
{:else if question.hasEarlierVote === true}
  <p>{voteText('earlierVote')}</p>
{/if}

<style>
  p {
    margin-top: 3px;
    padding: 5px 8px;
    border-radius: var(--radius-m);
    background: var(--surface);
  }
  .right {
    background: var(--ok-tint);
  }
  .wrong {
    background: var(--fail-tint);
  }
</style>
