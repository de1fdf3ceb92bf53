<script lang="ts">
  import { roundOnStage, type CanvasRound } from '../../../../shared/canvas/round.ts';
  import LiveStage from '../../diagrams/stage/live/LiveStage.svelte';
  import type { LiveCluster } from '../../live/live-cluster.svelte.ts';

  /** A cluster as it runs, or at the past moment that the instructor shows. */
  const { live, round = null }: { readonly live: LiveCluster; readonly round?: CanvasRound | null } =
    $props();

  const simulation = $derived(live.pastView?.simulation ?? live.simulation);
</script>

{#if simulation !== null}
  <LiveStage
    {simulation}
    trace={live.pastView === null ? live.trace : null}
    revision={live.situation}
    names={live.names}
    round={roundOnStage(round, live.pastView !== null)}
  />
{/if}
