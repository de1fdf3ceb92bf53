<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import { accountOf } from '#shared/analysis/network/account.ts';
  import { FEATURES, type Feature } from '#shared/boards/shop/design.ts';
  import type { Trip } from '#shared/boards/shop/trip.ts';
  import type { Phase } from '#shared/round/phases.ts';
  import ClusterView from '#client/src/diagrams/cluster/ClusterView.svelte';
  import AfterBacklog from '#client/src/diagrams/cluster/motion/AfterBacklog.svelte';
  import { shopServiceOf } from '../service.ts';
  import { t as shopText } from '../messages.ts';
  import FeatureRow from './FeatureRow.svelte';
  import { sidesOf, type Shopping, type ShownCluster } from './live-shop.ts';
  import { t } from './messages.ts';
  import { reviewCountOf, toldIn, valueIn } from './row-text.ts';

  /** The shop as each group believes it to be. */
  type Props = Pick<ComponentProps<typeof ClusterView>, 'names' | 'children'> & {
    readonly live: ShownCluster;
    readonly round: { readonly phase: Phase; readonly content: Shopping };
    readonly trip: Trip;
  };
  const { live, round, trip, names, children }: Props = $props();

  const { simulation, situation, networkView } = $derived(live.pastView ?? live);
  const isNow = $derived(live.pastView === null);
  const { design, shelves } = $derived(trip);
  const sides = $derived(sidesOf(live, round.content));
  const isCut = $derived((situation?.zones.length ?? 0) > 1);
  /** Between the heal and the reveal, the sum of all answers would give the result away. */
  const showsAnswers = $derived(round.phase === 'warm-up' || round.phase === 'paint' || !isNow);

  function noteOn(feature: Feature): string {
    const { decidedBy, cp, ap } = round.content.tally[feature];
    if (feature === 'stock' && shelves > 1) return t('warehouses', { count: shelves });
    if (decidedBy === 'majority') return t('votes', { count: Math.max(cp, ap), total: cp + ap });
    return decidedBy === 'no-designs' ? '' : shopText(`decided.${decidedBy}`);
  }
</script>

{#if simulation !== null && situation !== null && networkView !== null}
  <ClusterView
    {simulation}
    account={accountOf(simulation, situation)}
    network={networkView}
    feed={isNow ? live.feed : null}
    {names}
    statusText={(service) => t(`status.${service}`)}
    leastService={shopServiceOf(trip)}
    copyShape="full"
    {children}
  >
    {#snippet copy(group, arrivals)}
      <AfterBacklog value={sides[group]} {arrivals}>
        {#snippet children(side)}
          {#if side !== undefined}
            <section aria-label={side.name} data-side={side.name} data-reviews={reviewCountOf(side)}>
              <div>
                {#each FEATURES as feature (feature)}
                  {const choice = $derived(design[feature])}
                  <FeatureRow
                    {feature}
                    {choice}
                    value={choice === 'cp' && !side.isServed ? null : valueIn(side, feature)}
                    products={side.products}
                    told={showsAnswers ? toldIn(side, sides, feature, choice === 'ap' && isCut) : []}
                    note={showsAnswers ? noteOn(feature) : ''}
                  />
                {/each}
              </div>
            </section>
          {/if}
        {/snippet}
      </AfterBacklog>
    {/snippet}
  </ClusterView>
{/if}

<style>
  section {
    height: 100%;
    container-type: size;
  }
  div {
    display: grid;
    grid-template: repeat(4, minmax(0, 1fr)) / minmax(0, 1fr);
    gap: 0.4em;
    height: 100%;
    font-size: min(5.2cqh, 6.1cqw);
  }

  @container (aspect-ratio > 1.8) {
    div {
      grid-template: repeat(2, minmax(0, 1fr)) / repeat(2, minmax(0, 1fr));
      font-size: min(10.4cqh, 2.95cqw);
    }
  }
</style>
