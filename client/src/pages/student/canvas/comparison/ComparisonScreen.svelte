<script lang="ts">
  import { untrack } from 'svelte';
  import { closingVotesOf } from '#shared/boards/canvas/votes.ts';
  import { isSinglePlayer } from '#shared/text/catalogue.ts';
  import {
    choiceTakeaway,
    conclusionOf,
    isOfRegions,
    policyName,
    votesForSystem,
  } from '#client/src/features/boards/canvas/comparison/comparison-text.ts';
  import { t as comparisonText } from '#client/src/features/boards/canvas/comparison/messages.ts';
  import SaveButton from '#client/src/features/story/saving/SaveButton.svelte';
  import { loadForSeat } from '#client/src/features/story/story-loader.svelte.ts';
  import VoteChart from '#client/src/ui/VoteChart.svelte';
  import { vibrate } from '../../state/attention.ts';
  import { t as voteText } from '../../question/messages.ts';
  import RoundFrame from '../../round/RoundFrame.svelte';
  import type { PhaseScreenProps } from '../screen.ts';
  import { t } from './messages.ts';
  import SystemCard from './SystemCard.svelte';

  /** This student's strokes on the three systems. During a closing vote, each system is a button. */
  const { student, view }: PhaseScreenProps = $props();

  const { voting, painting } = $derived(student);
  const { comparison } = $derived(painting);
  const { openVote, choices } = $derived(closingVotesOf(view.votes));
  const vote = $derived(openVote?.number === voting.openQuestion?.number && !student.ended ? openVote : null);
  const voteNumber = $derived(vote?.number ?? 0);
  const group = $derived(student.group ?? '');
  const hasPainted = $derived(comparison?.runs.some(({ strokes }) => strokes.length > 0) === true);
  const heading = $derived.by(() => {
    if (comparison === null) return comparisonText('replaying');
    if (vote !== null) return comparisonText(`question.${vote.about}`);
    if (isOfRegions(comparison.runs)) return t('headingForTwo');
    return hasPainted ? t('heading') : t('headingWithoutStrokes');
  });
  const note = $derived.by(() => {
    if (vote !== null) {
      const system = comparison?.runs[voting.mine ?? -1]?.system;
      if (system === undefined)
        return voting.openQuestion?.hasEarlierVote === true ? voteText('earlierVote.open') : t('choose');
      return voting.progress === null ? t('chosen', { system: policyName(system) ?? system }) : t('sending');
    }
    const latest = choices.at(-1);
    if (latest !== undefined) return choiceTakeaway(latest);
    const runs = comparison?.runs ?? [];
    return hasPainted || isOfRegions(runs) ? conclusionOf(runs) : t('noStrokes');
  });

  $effect(() => {
    if (voteNumber > 0) untrack(vibrate);
  });
</script>

<RoundFrame {heading} tapKey={voteNumber} isResult>
  {#if comparison !== null}
    {const { size } = $derived(comparison.picture)}
    <ul>
      {#each comparison.runs as run, place (run.system)}
        <li>
          {#if vote === null}
            <div class="system">
              <SystemCard {run} {size} {group} />
              {#if choices.length > 0}
                <div class="votes">
                  <VoteChart {...votesForSystem(choices, place)} />
                </div>
              {/if}
            </div>
          {:else}
            <button
              type="button"
              class="system"
              aria-pressed={voting.mine === place}
              onclick={() => voting.answer(place)}
            >
              <SystemCard {run} {size} {group} />
            </button>
          {/if}
        </li>
      {/each}
    </ul>
    <p role="status">{note}</p>
    <!-- A single player finds this on the page that follows the round. -->
    {#if !student.ended && !isSinglePlayer()}
      <div class="save"><SaveButton request={() => loadForSeat(student.storedSeat)} size="m" /></div>
    {/if}
  {/if}
</RoundFrame>

<style>
  ul {
    display: grid;
    gap: var(--gap);
  }
  .system {
    display: grid;
    gap: 6px;
    width: 100%;
    height: 100%;
    padding: 6px;
    border: 3px solid transparent;
    border-radius: var(--radius-m);
    background: var(--surface);
    color: var(--ink);
    text-align: start;
  }
  button.system {
    border-color: var(--line-strong);
  }
  button.system[aria-pressed='true'] {
    border-color: var(--accent);
    background: var(--accent-tint);
    box-shadow: 0 0 0 2px var(--accent);
  }
  .votes {
    font-size: var(--text-xs);
  }
  p {
    font-weight: 700;
  }
  .save {
    position: sticky;
    bottom: 0;
    margin-top: auto;
    padding-block: 4px max(4px, env(safe-area-inset-bottom));
    background: var(--ground);
  }
  @media (min-aspect-ratio: 5/4) {
    ul {
      grid-auto-columns: minmax(0, 1fr);
      grid-auto-flow: column;
    }
  }
</style>
