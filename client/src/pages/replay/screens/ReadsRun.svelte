<script lang="ts">
  import { bidderOf, currentPrice } from '#shared/boards/reads/auction.ts';
  import LiveStage from '../../../diagrams/stage/live/LiveStage.svelte';
  import { t } from '../../../features/boards/reads/stage/messages.ts';
  import { priceText } from '../../../features/boards/reads/texts.ts';
  import { phaseAt } from './recorded-phase.ts';
  import type { BoardRunProps } from './run-props.ts';

  const { view, feed, frame, children, from }: BoardRunProps<'reads'> = $props();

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
</script>

{#snippet stage()}
  <LiveStage
    simulation={view.simulation}
    situation={view.situation}
    networkView={view.networkView}
    trace={view.trace}
    revision={view}
    staging={{ outsideSender: bidderOf }}
    statusText={(service) => t(`status.${service}`)}
    {feed}
    {children}
  />
{/snippet}

{@render frame(headline, stage)}
