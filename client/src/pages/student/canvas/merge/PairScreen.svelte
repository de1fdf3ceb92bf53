<script lang="ts">
  import Sentence from '#client/src/ui/Sentence.svelte';
  import RoundFrame from '../../round/RoundFrame.svelte';
  import Card from './Card.svelte';
  import type { MergeProps } from './merge-props.ts';
  import MergePicture from './MergePicture.svelte';
  import { t } from './messages.ts';
  import { joinSentences, outcomeOf } from './pair-text.ts';

  /** While other pairs are still choosing: how this student's pair ended, or why they have none. */
  const { student, view, cells, merge, pair, guess, inside }: MergeProps = $props();

  const { heading, tone, sentences } = $derived(
    pair === null
      ? {
          heading: t(merge.cost.open > 0 ? 'unpaired.busy' : 'unpaired.none'),
          tone: 'plain' as const,
          sentences: [],
        }
      : outcomeOf(pair),
  );
</script>

<RoundFrame {heading} {tone} buttons={inside}>
  {#snippet picture()}<MergePicture {student} {view} {cells} cell={pair?.cell} />{/snippet}
  {#if guess !== undefined}
    {@render guess()}
  {:else if pair !== null}
    <Card>
      <p><Sentence parts={joinSentences(sentences)} /></p>
    </Card>
  {/if}
  <p class="next text-soft">{merge.isCut ? t('status.cut') : t('next', { count: merge.cost.open })}</p>
</RoundFrame>

<style>
  .next {
    font-size: var(--text-fit-s);
    text-align: center;
  }
</style>
