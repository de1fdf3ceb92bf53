<script lang="ts">
  import LiveStage from '../../../diagrams/stage/live/LiveStage.svelte';
  import MergeBoard from '../../../features/merge/MergeBoard.svelte';
  import PollView from '../../../features/slides/PollView.svelte';
  import { isSolo } from '../../../ui/site.ts';
  import ClusterFrame from '../dashboard/ClusterFrame.svelte';
  import type { PictureProps } from '../modes/mode.ts';

  /** The cluster or, where this screen stands in for the wall, the poll or merge that covers it. */
  const { clusterConsole, isMirrored, join, labels, gestures }: PictureProps = $props();

  const { classroom, live } = $derived(clusterConsole);
  const { poll, merge } = $derived(classroom);
  const { simulation, situation } = $derived(live.pastView ?? live);
  const foreground = $derived(isMirrored || isSolo ? classroom.wallForeground(live) : 'cluster');
</script>

{#if foreground === 'poll' && poll !== null && isMirrored}
  <PollView {poll} {join} />
{:else if foreground === 'merge' && merge !== null}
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
