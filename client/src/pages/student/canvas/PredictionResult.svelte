<script lang="ts">
  import { predictionTexts } from '../../../features/canvas/prediction/texts.ts';
  import { formatList } from '../../../text/lists.ts';
  import type { QuestionView } from '../../../text/questions.ts';
  import Sentence from '../../../ui/Sentence.svelte';
  import { verdictOf } from '../question/result.ts';
  import { t } from './messages.ts';

  /** A graded prediction: whether the student was right, the right answer, and its reason. */
  const { question }: { readonly question: QuestionView } = $props();

  const { choices, reason } = $derived(predictionTexts(question));
  const mine = $derived(choices[question.mine ?? -1]);
  const answer = $derived(
    formatList(
      choices.filter((_, i) => (question.right?.[i] ?? 0) > 0),
      'or',
    ),
  );
  const kind = $derived.by(() => {
    if (mine === undefined) return answer === '' ? 'none' : 'missed';
    return verdictOf(question);
  });
</script>

<p class={kind}>
  <Sentence parts={t.parts(`prediction.${kind}`, { mine: mine ?? '', answer })} />
  {reason}
</p>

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
