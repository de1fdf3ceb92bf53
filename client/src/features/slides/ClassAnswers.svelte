<script lang="ts">
  import LessonText from '#client/src/ui/LessonText.svelte';
  import VoteChart from '#client/src/ui/VoteChart.svelte';
  import type { ContentOf } from './content.ts';
  import GoalBar from './GoalBar.svelte';
  import { t } from './messages.ts';

  /** How the class voted and how many were right, or how many clusters reached the goal. */
  type Props = { readonly content: ContentOf<'result'>; readonly showsQuestion: boolean };
  const { content, showsQuestion }: Props = $props();

  const { question, votes, goal } = $derived(content);
  const score = $derived.by(() => {
    const [first, second] = votes.filter(({ voters }) => voters > 0);
    if (first === undefined) return null;
    return second === undefined
      ? t('wereRight', { right: first.right, voters: first.voters })
      : t('improved', {
          right: first.right,
          voters: first.voters,
          laterRight: second.right,
          laterVoters: second.voters,
        });
  });
</script>

<div class="answers">
  {#if showsQuestion}
    <p class="asked text-soft"><LessonText text={question.text} /></p>
  {/if}
  {#if question.kind !== 'goal'}
    <VoteChart
      choices={question.choices}
      isNumbered={question.kind === 'choice'}
      counts={votes.map(({ counts }) => counts)}
      right={content.rightChoices ?? (content.rightChoice === null ? [] : [content.rightChoice])}
    />
    {#if score !== null}<p class="score tabular">{score}</p>{/if}
  {:else if goal !== null}
    <div><GoalBar {goal} showsText={false} /></div>
  {/if}
</div>

<style>
  .answers {
    display: flex;
    flex-direction: column;
    gap: 0.4em;
  }
  .answers > :global(ol) {
    flex: 1 0 auto;
  }
  .score {
    color: var(--ok);
    font-weight: 680;
    text-align: center;
    text-wrap: balance;
  }
  @container (orientation: portrait) and (max-width: 32rem) {
    .answers > :global(ol) {
      flex: none;
    }
  }
</style>
