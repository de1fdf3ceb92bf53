<script lang="ts">
  import { FEATURES, type ByFeature, type FeatureTally } from '#shared/boards/shop/design.ts';
  import type { ShopSide } from '#shared/boards/shop/sides.ts';
  import type { Trip } from '#shared/boards/shop/trip.ts';
  import { canHear } from '#shared/boards/canvas/panels.ts';
  import type { World } from '#shared/engine/api.ts';
  import { t as canvasText } from '../../../../diagrams/canvas/messages.ts';
  import Tear from '../../../../diagrams/canvas/Tear.svelte';
  import { groupStyle } from '../../../../ui/groups.ts';
  import FeatureTitle from '../FeatureTitle.svelte';
  import { t as shopText } from '../messages.ts';
  import { t } from './messages.ts';
  import SideCell from './SideCell.svelte';

  /** The shop as each side of a partition believes it to be. */
  type Props = {
    readonly sides: readonly ShopSide[];
    readonly trip: Trip;
    readonly tally: ByFeature<FeatureTally>;
    readonly world: World;
    /** A zigzag runs between the sides. Otherwise only the map shows what is cut. */
    readonly isTorn: boolean;
    /** Between the heal and the reveal, the sum of all answers would give the result away. */
    readonly showsAnswers: boolean;
  };
  const { sides, trip, tally, world, isTorn, showsAnswers }: Props = $props();

  const { design, shelves } = $derived(trip);
  const reviews = $derived(sides.map((side) => side.reviews.reduce((sum, count) => sum + count, 0)));
  const isNarrow = $derived(sides.length > 2);
  const reviewsMax = $derived(Math.max(...reviews));
  /** A wall has no room for the smallest of many sides. */
  const unlisted = $derived(sides.reduce((rest, side) => rest - side.nodes.length, world.nodes.length));
</script>

<div class="board">
  <div class="column names">
    <small class="text-soft">{unlisted > 0 ? t('unlisted', { count: unlisted }) : ''}</small>
    {#each FEATURES as feature (feature)}
      {@const { decidedBy, cp, ap } = tally[feature]}
      <div>
        <FeatureTitle {feature} choice={design[feature]} />
        <p class="text-soft">
          {#if decidedBy === 'majority'}
            {t('votes', { count: Math.max(cp, ap), total: cp + ap })}
          {:else if decidedBy !== 'no-designs'}
            {shopText(`decided.${decidedBy}`)}
          {/if}
        </p>
        {#if feature === 'stock' && shelves > 1}<p class="text-soft">
            {t('warehouses', { count: shelves })}
          </p>{/if}
      </div>
    {/each}
  </div>
  {#each sides as side, i (i)}
    {@const title = side.name === '' ? t('whole') : side.name}
    {@const left = sides[i - 1]}
    {#if left !== undefined}
      {@const [from, to] = canHear(world, side.nodes, left.nodes) ? [left, side] : [side, left]}
      <div class="tear">
        {#if isTorn}<Tear
            openWay={canHear(world, to.nodes, from.nodes) ? (to === side ? 'right' : 'left') : null}
            label={canvasText('oneWay', { from: from.name, to: to.name })}
          />{/if}
      </div>
    {/if}
    <section
      class="column"
      aria-label={title}
      data-side={side.name}
      data-reviews={reviews[i]}
      data-group={side.name === '' ? undefined : groupStyle(side.group).hue}
    >
      <p class={['side truncate', { isNarrow }]}>
        <b>{title}</b>
        {t('nodes', { count: side.nodes.length })}
        {#if !side.hasMajority}<span class="text-fail">· {t('noMajority')}</span>{/if}
      </p>
      {#each FEATURES as feature (feature)}
        {@const isBlocked = design[feature] === 'cp' && !side.isServed}
        <SideCell {side} {feature} {isBlocked} {showsAnswers} {reviewsMax} {isNarrow} />
      {/each}
    </section>
  {/each}
</div>

<style>
  .board {
    display: flex;
    justify-content: center;
    height: 100%;
  }
  .column {
    display: grid;
    flex: 1;
    grid-template: 1.7em repeat(2, minmax(0, 3fr)) minmax(0, 5fr) minmax(0, 4fr) / minmax(0, 1fr);
    gap: 0.3em;
    min-width: 0;
    max-width: 30em;
  }
  .names {
    flex: 0 0 9.6em;
    align-items: center;
    padding-right: 0.3em;
    line-height: 1.15;
  }
  /* Translations are longer. */
  :global(:root:not([lang='en'])) .names {
    flex-basis: 11em;
  }
  .names p {
    margin-top: 0.2em;
    font-size: var(--type-xs);
  }
  .tear {
    position: relative;
    flex: 0 0 1.5em;
  }
  .side {
    color: var(--group-line, var(--ink));
    font-weight: 700;
    line-height: 1.7em;
  }
  .isNarrow {
    font-size: 0.7em;
    line-height: 2.4em;
  }
  .side b {
    margin-right: 0.2em;
    font-size: var(--type-xl);
    font-weight: 850;
    line-height: 1;
  }
</style>
