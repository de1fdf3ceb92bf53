<script lang="ts">
  import { quorumCountOf } from '#shared/boards/canvas/drop-out.ts';
  import { dropOutHeadline } from '../../../boards/canvas/drop-out/drop-out-headline.ts';
  import QuorumMeter from '../../../boards/canvas/drop-out/QuorumMeter.svelte';
  import type { PhaseProps } from '../phase-props.ts';
  import PictureScreen from '../PictureScreen.svelte';

  /** The picture that the class tries to stop, with its nodes and one meter. */
  const props: PhaseProps = $props();

  const count = $derived.by(() => {
    const { simulation, situation } = props.wall.live.pastView ?? props.wall.live;
    return simulation === null || situation === null ? null : quorumCountOf(simulation);
  });
</script>

{#if count !== null}
  <PictureScreen {...props} headline={dropOutHeadline(count)}>
    {#snippet aside()}<QuorumMeter {count} />{/snippet}
  </PictureScreen>
{/if}
