<script lang="ts">
  import { findSides } from '#shared/analysis/situation.ts';
  import { scoresOf } from '#shared/boards/shop/costs.ts';
  import type { RoundView } from '#shared/wire/round.ts';
  import GroupMap from '../../../../diagrams/map/GroupMap.svelte';
  import { trafficOf } from '../../../../diagrams/map/map-view.ts';
  import type { LiveCluster } from '../../../../live/live-cluster.svelte.ts';
  import { liveMapOf } from '../../../round/live-map.ts';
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

  /** Where the sides meet, to the right of the features' names. */
  const SEAM = 0.59;

  const { phase, content } = $derived(round);
  const { trip, tally, result, costs, designCounts } = $derived(content);
  const comparison = $derived(content.comparison === 'failed' ? null : content.comparison);
  const hasVotes = $derived(Object.values(tally).some(({ cp, ap }) => cp + ap > 0));
  const isDesigning = $derived(trip === null || phase === 'design');
  const showsSides = $derived(!isDesigning && (result === null || live.pastView !== null));
  const map = $derived(showsSides ? liveMapOf(live, trip) : null);
  const traffic = $derived(
    map === null || live.simulation === null ? 'none' : trafficOf(live.simulation, live.pastView === null),
  );
</script>

<GroupMap {map} contents="shared" seam={SEAM} {traffic}
  >{#snippet board()}
    <div class="box">
      <div class="stage">
        {#if trip === null || isDesigning}
          <Fitted><DesignBoard {tally} showsVotes={showsVotes && hasVotes} isWide /></Fitted>
        {:else if result === null || showsSides}
          {@const { simulation } = live.pastView ?? live}
          {#if simulation !== null}<SidesBoard
              sides={sidesOf(live, content)}
              {trip}
              {tally}
              world={simulation.world}
              isTorn={(map?.groups.length ?? 0) <= 2 && findSides(simulation.world).length > 1}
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
          <Fitted
            ><ResultBoard
              {result}
              design={trip.design}
              comparison={comparison ?? content.designHarms ?? null}
              isWide
            /></Fitted
          >
        {/if}
      </div>
    </div>
  {/snippet}</GroupMap
>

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
