<script lang="ts">
  import { regroupingsIn } from '#shared/analysis/regroupings.ts';
  import { currentPrice } from '#shared/boards/reads/auction.ts';
  import { t } from '#client/src/features/boards/reads/stage/messages.ts';
  import ReadsCluster from '#client/src/features/boards/reads/stage/ReadsCluster.svelte';
  import { priceText } from '#client/src/features/boards/reads/texts.ts';
  import { phaseAt } from './recorded-phase.ts';
  import type { BoardRunProps } from './run-props.ts';

  const { run, view, feed, frame, children, from }: BoardRunProps<'reads'> = $props();

  const headline = $derived.by(() => {
    const { world } = view.simulation;
    const phase = phaseAt(
      world,
      world.operations.find(({ invoked }) => invoked >= from),
    );
    const price = currentPrice(world);
    return {
      text: t(`${phase}.headline`),
      ...(price !== null && { term: `${t('currentPrice')}: ${priceText(price)}` }),
    };
  });
  const cutAt = $derived(
    run.recording.entries.find(({ at, command }) => at >= from && command.kind === 'cut')?.at ?? Infinity,
  );
  const regroupings = $derived(regroupingsIn(run.recording.header, run.recording.entries));
  const live = $derived({ ...view, pastView: null, feed });
</script>

<!-- As on the wall, the cards count afresh from the cut. -->
{#snippet stage()}
  <ReadsCluster {live} since={view.at >= cutAt ? cutAt : from} {regroupings} {children} />
{/snippet}

{@render frame(headline, stage)}
