<script lang="ts">
  import { roundOnStage } from '../../../../../shared/canvas/round.ts';
  import { closingVotesOf } from '../../../../../shared/canvas/votes.ts';
  import LiveStage from '../../../diagrams/stage/live/LiveStage.svelte';
  import ComparisonBoard from '../../../features/canvas/comparison/ComparisonBoard.svelte';
  import PollView from '../../../features/slides/PollView.svelte';
  import ClusterFrame from '../dashboard/ClusterFrame.svelte';
  import type { PictureProps } from '../modes/mode.ts';

  /** The class's picture or the comparison and, where this screen stands in for the wall, the poll that covers them. */
  const { clusterConsole, isMirrored, join, labels, gestures }: PictureProps = $props();

  const { classroom, live } = $derived(clusterConsole);
  const { poll, canvas } = $derived(classroom);
  const { simulation, situation } = $derived(live.pastView ?? live);
  const foreground = $derived(classroom.wallForeground(live));
</script>

{#if foreground === 'poll' && poll !== null && isMirrored}
  <PollView {poll} {join} />
{:else if foreground === 'comparison' && canvas !== null}
  <ComparisonBoard
    comparison={canvas.comparison}
    isHidden={canvas.isHidden}
    {...closingVotesOf(canvas.votes)}
  />
{:else if canvas !== null && simulation !== null}
  <ClusterFrame {clusterConsole}>
    <LiveStage
      {simulation}
      trace={live.pastView === null ? live.trace : null}
      revision={situation}
      names={labels}
      round={roundOnStage(canvas, live.pastView !== null)}
      children={gestures}
    />
  </ClusterFrame>
{/if}
