<script lang="ts">
  import LiveStage from '../../../diagrams/stage/live/LiveStage.svelte';
  import MergeBoard from '../../../features/merge/MergeBoard.svelte';
  import { isSolo } from '../../../ui/site.ts';
  import ClusterFrame from '../dashboard/ClusterFrame.svelte';
  import type { PictureProps } from '../modes/mode.ts';

  /** The cluster. A class that runs in this tab has no wall, so its merge shows here. */
  const { clusterConsole, join, labels, gestures }: PictureProps = $props();

  const { classroom, live } = $derived(clusterConsole);
  const { merge } = $derived(classroom);
  const { simulation, situation } = $derived(live.pastView ?? live);
</script>

{#if isSolo && merge !== null && classroom.wallForeground(live) === 'merge'}
  <MergeBoard {merge} {join} />
{:else}
  <ClusterFrame {clusterConsole}>
    {#if simulation !== null}
      <LiveStage
        {simulation}
        trace={live.pastView === null ? live.trace : null}
        revision={situation}
        names={labels}
        children={gestures}
      />
    {/if}
  </ClusterFrame>
{/if}
