<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import { accountOf } from '#shared/analysis/network/account.ts';
  import { FEATURES } from '#shared/boards/shop/design.ts';
  import type { Trip } from '#shared/boards/shop/trip.ts';
  import type { Phase } from '#shared/round/phases.ts';
  import ClusterView from '../../../../diagrams/cluster/ClusterView.svelte';
  import AfterBacklog from '../../../../diagrams/cluster/motion/AfterBacklog.svelte';
  import { shopServiceOf } from '../service.ts';
  import FeatureTitle from '../FeatureTitle.svelte';
  import { t as shopText } from '../messages.ts';
  import { sidesOf, type Shopping, type ShownCluster } from './live-shop.ts';
  import { t } from './messages.ts';
  import SideCell from './SideCell.svelte';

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
  const reviews = $derived(sides.map((side) => side.reviews.reduce((sum, count) => sum + count, 0)));
  /** Between the heal and the reveal, the sum of all answers would give the result away. */
  const showsAnswers = $derived(round.phase === 'warm-up' || round.phase === 'paint' || !isNow);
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
      <AfterBacklog value={sides[group]} {arrivals}
        >{#snippet children(side)}
          {#if side !== undefined}
            <section aria-label={side.name} data-side={side.name} data-reviews={reviews[group]}>
              <div>
                {#each FEATURES as feature (feature)}
                  {@const isBlocked = design[feature] === 'cp' && !side.isServed}
                  {@const { decidedBy, cp, ap } = round.content.tally[feature]}
                  <SideCell {side} {feature} {isBlocked} {showsAnswers} reviewsMax={Math.max(...reviews)}>
                    {#snippet title()}
                      <FeatureTitle {feature} choice={design[feature]} />
                      <!-- These hold for all groups, so they are said once. -->
                      {#if group === 0}
                        <small class="text-soft truncate">
                          {#if feature === 'stock' && shelves > 1}
                            {t('warehouses', { count: shelves })}
                          {:else if decidedBy === 'majority'}
                            {t('votes', { count: Math.max(cp, ap), total: cp + ap })}
                          {:else if decidedBy !== 'no-designs'}
                            {shopText(`decided.${decidedBy}`)}
                          {/if}
                        </small>
                      {/if}
                    {/snippet}
                  </SideCell>
                {/each}
              </div>
            </section>
          {/if}{/snippet}</AfterBacklog
      >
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
    grid-template: repeat(2, minmax(0, 4fr)) minmax(0, 5.6fr) minmax(0, 4.6fr) / minmax(0, 1fr);
    gap: 0.3em;
    height: 100%;
    font-size: min(4.5cqh, 5.8cqw);
  }
  small {
    font-size: var(--type-xs);
  }

  @container (aspect-ratio > 1.1) {
    div {
      grid-template: minmax(0, 4fr) minmax(0, 5.6fr) / repeat(2, minmax(0, 1fr));
      font-size: min(8.6cqh, 3.5cqw);
    }
  }
</style>
