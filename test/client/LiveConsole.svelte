<script lang="ts">
  import Gestures from '#client/src/diagrams/stage/live/Gestures.svelte';
  import LiveStage from '#client/src/diagrams/stage/live/LiveStage.svelte';
  import { networkViewOf } from '#client/src/diagrams/status/network-view.ts';
  import type { Simulation } from '#shared/engine/api.ts';

  /** A live stage with the dashboard's gestures. */
  type Handler = (...values: unknown[]) => void;
  type Props = { simulation: Simulation; onselect?: Handler; oncommand?: Handler };
  const ignore = (): void => undefined;
  const { simulation, onselect = ignore, oncommand = ignore }: Props = $props();

  const networkView = $derived(networkViewOf(simulation));
</script>

<LiveStage {simulation} trace={null} revision={0}>
  {#snippet children(layout)}
    <Gestures {layout} {networkView} selected={null} {onselect} {oncommand} />
  {/snippet}
</LiveStage>
