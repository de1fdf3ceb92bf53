<script lang="ts">
  import { MERGE_RULES } from '#shared/boards/canvas/merge/model.ts';
  import VoteChart from '#client/src/ui/VoteChart.svelte';
  import { mergeBoardOf, mergeHeadline } from '../../../boards/canvas/merge/headline/merge-headline.ts';
  import { t as mergeText } from '../../../boards/canvas/merge/messages.ts';
  import { ruleVoteOf } from '../../../boards/canvas/merge/rule-vote.ts';
  import Fitted from '../../../frame/Fitted.svelte';
  import Turnout from '../../../slides/Turnout.svelte';
  import type { PhaseProps } from '../phase-props.ts';
  import PictureScreen from '../PictureScreen.svelte';
  import RoundScreen from '../RoundScreen.svelte';
  import PairTally from './PairTally.svelte';
  import RuleCosts from './RuleCosts.svelte';

  /** The picture as it is merged. Beside it: the pairs, then the vote, and then who paid for the rule. */
  const props: PhaseProps = $props();

  const { wall, canvas } = $derived(props);
  const { board, headline } = $derived.by(() => {
    const { simulation, situation } = wall.live;
    if (simulation === null || situation === null) return { board: null, headline: null };
    return { board: mergeBoardOf(canvas, simulation), headline: mergeHeadline(canvas, simulation) };
  });
  const vote = $derived(ruleVoteOf(canvas.votes));
</script>

{#if board === null || headline === null || canvas.cellMerge === null}
  <RoundScreen {...props} />
{:else}
  {const { step, ruling } = $derived(canvas.cellMerge)}
  <!-- The merge has its own figures, which the groups' totals would repeat or seem to contradict. -->
  <PictureScreen
    {wall}
    {canvas}
    join={props.join}
    {headline}
    showsCounts={false}
    isMerged={board.cellsLeft === 0}
  >
    {#snippet aside()}
      <Fitted>
        <section>
          {#if step === 'pairs'}
            <PairTally {board} />
          {:else}
            <VoteChart
              choices={MERGE_RULES.map((rule) => mergeText(`rule.${rule}`))}
              notes={ruling === null ? MERGE_RULES.map((rule) => mergeText(`meaning.${rule}`)) : []}
              counts={vote?.counts?.some((count) => count > 0) ? [vote.counts] : []}
              highlighted={ruling === null ? [] : [MERGE_RULES.indexOf(ruling.rule)]}
            />
            {#if ruling === null}
              {#if vote?.answered}<Turnout {...vote.answered} />{/if}
              <p class="text-soft">{mergeText('tieBreak')}</p>
            {:else}
              {#if ruling.basis !== 'most-votes'}
                <p class="text-soft">
                  {mergeText(`basis.${ruling.basis}`)}
                </p>
              {/if}
              <RuleCosts costs={board.costs} pairs={board.pairs} />
            {/if}
          {/if}
        </section>
      </Fitted>
    {/snippet}
  </PictureScreen>
{/if}

<style>
  section {
    display: flex;
    flex-direction: column;
    gap: 0.7em;
    justify-content: safe center;
    padding-inline: 0.3em;
    font-size: var(--type-l);
    line-height: 1.15;
  }
</style>
