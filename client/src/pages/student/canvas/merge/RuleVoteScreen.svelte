<script lang="ts">
  import { MERGE_RULES } from '#shared/boards/canvas/merge/model.ts';
  import { t as mergeText } from '#client/src/features/boards/canvas/merge/messages.ts';
  import { ruleVoteOf } from '#client/src/features/boards/canvas/merge/rule-vote.ts';
  import { t as voteText } from '../../question/messages.ts';
  import RoundFrame from '../../round/RoundFrame.svelte';
  import type { MergeProps } from './merge-props.ts';
  import { t } from './messages.ts';
  import OutcomeCard from './OutcomeCard.svelte';

  /** The vote on a rule. Whatever can change is below the buttons, so that they never move. */
  const { student, view, merge, pair, guess }: MergeProps = $props();

  const { voting } = $derived(student);
  const vote = $derived(ruleVoteOf(view.votes));
  const isOpen = $derived(vote !== null && vote.number === voting.openQuestion?.number);
  const mine = $derived(isOpen ? voting.mine : (vote?.mine ?? null));
  const status = $derived.by(() => {
    if (!isOpen) return t(voting.lost === null ? 'vote.closed' : 'vote.lost');
    if (mine === null && voting.openQuestion?.hasEarlierVote === true) return voteText('earlierVote.open');
    if (mine === null) return t('vote.stake', { count: merge.cost.open });
    return t(voting.progress === null ? 'vote.saved' : 'status.sending');
  });
</script>

<RoundFrame heading={mergeText('ruleQuestion')}>
  <div class="rules">
    {#each MERGE_RULES as rule, place (rule)}
      <button
        type="button"
        disabled={!isOpen}
        aria-pressed={mine === place}
        onclick={() => voting.answer(place)}
      >
        <b>{mergeText(`rule.${rule}`)}</b>
        {mergeText(`meaning.${rule}`)}
      </button>
    {/each}
  </div>
  <div class="notes text-soft">
    <p role="status"><b>{status}</b></p>
    <p>{mergeText('tieBreak')}</p>
  </div>
  {#if pair !== null}
    <OutcomeCard {pair} />
  {:else if merge.otherPairs?.agreed !== null}
    {@render guess?.()}
  {/if}
</RoundFrame>

<style>
  .rules {
    display: grid;
    gap: var(--gap);
  }
  button {
    display: grid;
    align-content: center;
    min-height: clamp(56px, 11vh, 84px);
    padding: 4px 14px;
    border: 2px solid var(--line-strong);
    border-radius: var(--radius-m);
    background: var(--surface);
    color: var(--ink);
    font-size: min(0.9375rem, max(0.72rem, 4.2vw));
    line-height: 1.25;
    text-align: start;
  }
  button:enabled {
    cursor: pointer;
  }
  button b {
    font-size: var(--type-l);
    font-weight: 800;
  }
  [aria-pressed='true'] {
    border-color: var(--ink);
    background: var(--ink);
    color: var(--on-ink);
  }
  .notes {
    font-size: min(0.875rem, max(0.72rem, 4vw));
    text-align: center;
  }
  @media (min-aspect-ratio: 5/4) {
    .rules {
      grid-auto-columns: minmax(0, 1fr);
      grid-auto-flow: column;
    }
  }
</style>
