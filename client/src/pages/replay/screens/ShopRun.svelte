<script lang="ts">
  import { regroupingsIn } from '#shared/analysis/regroupings.ts';
  import { ErrandLog } from '#shared/boards/shop/errands.ts';
  import { featureOfKey } from '#shared/boards/shop/trip.ts';
  import { shoppingHeadlineOf, sidesOf } from '#client/src/features/boards/shop/stage/live-shop.ts';
  import { t } from '#client/src/features/boards/shop/stage/messages.ts';
  import ShopCluster from '#client/src/features/boards/shop/stage/ShopCluster.svelte';
  import { phaseAt } from './recorded-phase.ts';
  import type { BoardRunProps } from './run-props.ts';

  const { run, view, feed, frame, children, content: shop }: BoardRunProps<'shop'> = $props();

  const phase = $derived.by(() => {
    const { world } = view.simulation;
    return phaseAt(
      world,
      world.operations.find(({ key }) => featureOfKey(key, shop.trip) !== null),
    );
  });
  /** The warm-up is a trip of its own, just before the one that counts. */
  const isWarmUp = $derived(
    phase === 'warm-up' && !view.simulation.world.operations.some(({ key }) => featureOfKey(key, shop.trip)),
  );
  const regroupings = $derived(regroupingsIn(run.recording.header, run.recording.entries));
  const content = $derived.by(() => {
    const trip = isWarmUp ? { ...shop.trip, number: shop.trip.number - 1 } : shop.trip;
    const errands = new ErrandLog([]);
    errands.addRecorded(run.recording.entries, trip);
    return {
      trip,
      tally: shop.tally,
      retried: [...errands.retried],
      latestRetries: errands.latestRetries,
      regroupings,
    };
  });
  const live = $derived({ ...view, now: view.at, pastView: null, feed });
  const headline = $derived(
    phase === 'catch-up'
      ? { text: t('healed'), detail: t('healed.detail') }
      : shoppingHeadlineOf(sidesOf(live, content), content.trip.design, phase),
  );
</script>

{#snippet stage()}<ShopCluster {live} round={{ phase, content }} trip={content.trip} {children} />{/snippet}

{@render frame(headline, stage)}
