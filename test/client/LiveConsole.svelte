<script lang="ts">
  import LinkControls from '../../client/src/diagrams/stage/live/LinkControls.svelte';
  import LiveStage from '../../client/src/diagrams/stage/live/LiveStage.svelte';
  import NodeControls from '../../client/src/diagrams/stage/live/NodeControls.svelte';
  import { networkViewOf } from '../../client/src/diagrams/status/network-view.ts';
  import type { Simulation } from '../../shared/engine/api.ts';

  /** A live stage with the console's controls. */
  type Handler = (...values: unknown[]) => void;
  type Props = { simulation: Simulation; onselect?: Handler; onmove?: Handler; onlink?: Handler };
  const ignore = (): void => undefined;
  const { simulation, onselect = ignore, onmove = ignore, onlink = ignore }: Props = $props();

  const networkView = $derived(networkViewOf(simulation));
</script>

<LiveStage {simulation} trace={null} revision={0}>
  {#snippet children(layout)}
    <LinkControls {layout} {networkView} {onlink} />
    <NodeControls {layout} {networkView} selected={null} {onselect} {onmove} />
  {/snippet}
</LiveStage>
