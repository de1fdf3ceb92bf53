<script lang="ts">
  import { scoresOf } from '../../../../../../shared/boards/shop/costs.ts';
  import type { RoundView } from '../../../../../../shared/wire/round.ts';
  import type { LiveCluster } from '../../../../live/live-cluster.svelte.ts';
  import Fitted from '../../../slides/Fitted.svelte';
  import ComparisonBoard from '../ComparisonBoard.svelte';
  import DesignBoard from '../DesignBoard.svelte';
  import ResultBoard from '../ResultBoard.svelte';
  import DesignTotals from './DesignTotals.svelte';
  import { sidesOf } from './live-shop.ts';
  import SidesBoard from './SidesBoard.svelte';

  /** The shop's picture in every phase, for the wall and the console. It fills its box. */
  type Props = {
    readonly live: LiveCluster;
    readonly round: RoundView<'shop'>;
    /** Votes that the class could see would sway those who have not voted. */
    readonly showsVotes?: boolean;
  };
  const { live, round, showsVotes = false }: Props = $props();

  const { phase, content } = $derived(round);
  const { trip, tally, result, costs, designCounts } = $derived(content);
  const comparison = $derived(content.comparison === 'failed' ? null : content.comparison);
</script>

<div class="box">
  <div class="stage">
    {#if trip === null || phase === 'design'}
      <Fitted><DesignBoard {tally} showsVotes={showsVotes && content.designs > 0} isWide /></Fitted>
    {:else if result === null || content.comparison === null || live.pastView !== null}
      {@const { simulation } = live.pastView ?? live}
      {#if simulation !== null}<SidesBoard
          sides={sidesOf(live, content)}
          {trip}
          {tally}
          world={simulation.world}
          showsAnswers={phase === 'warm-up' || phase === 'paint' || live.pastView !== null}
        />{/if}
    {:else if phase === 'compare' && comparison !== null}
      <Fitted>
        <div class="comparison">
          <ComparisonBoard {comparison} {costs} design={trip.design} owner="class" isWide />
          <DesignTotals scores={scoresOf(comparison, costs)} design={trip.design} {designCounts} />
        </div>
      </Fitted>
    {:else}
      <Fitted><ResultBoard {result} design={trip.design} {comparison} isWide /></Fitted>
    {/if}
  </div>
</div>

<style>
  .box {
    height: 100%;
    container-type: size;
  }
  .stage {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    height: 100%;
    max-height: 34em;
    font-size: min(1.9cqw, 3.95cqh);
  }
  .comparison {
    display: grid;
    grid-template-rows: 1fr auto auto;
    gap: 0.4em;
  }
</style>
