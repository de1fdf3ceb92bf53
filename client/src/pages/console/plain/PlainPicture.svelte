<script lang="ts">
  import LiveStage from '../../../diagrams/stage/live/LiveStage.svelte';
  import MergeBoard from '../../../features/merge/MergeBoard.svelte';
  import Verdicts from '../../../features/wall/plain/Verdicts.svelte';
  import { showsMessages } from '../../../features/wall/plain/shows-messages.ts';
  import { isSolo } from '../../../ui/site.ts';
  import ClusterFrame from '../dashboard/ClusterFrame.svelte';
  import type { PictureProps } from '../modes/mode.ts';

  /** The cluster. A class that runs in this tab has no wall, so its merge shows here, as does any comparison. */
  const { clusterConsole, join, labels, gestures }: PictureProps = $props();

  const { classroom, live } = $derived(clusterConsole);
  const { merge } = $derived(classroom);
  const { simulation, situation } = $derived(live.pastView ?? live);
  const foreground = $derived(classroom.wallForeground(live));
</script>

{#if foreground === 'comparison'}
  <Verdicts verdicts={classroom.roundOn('plain')?.content.verdicts ?? null} />
{:else if isSolo && merge !== null && foreground === 'merge'}
  <MergeBoard {merge} {join} />
{:else}
  <ClusterFrame {clusterConsole}>
    {#if simulation !== null}
      <LiveStage
        {simulation}
        trace={live.pastView === null && showsMessages(classroom, live) ? live.trace : null}
        revision={situation}
        {situation}
        feed={live.pastView === null ? live.feed : null}
        networkView={(live.pastView ?? live).networkView}
        names={labels}
        children={gestures}
      />
    {/if}
  </ClusterFrame>
{/if}
