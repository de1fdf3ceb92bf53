<script lang="ts">
  import { isCanvas } from '#shared/workloads/canvas.ts';
  import type { GestureLayout } from '../../diagrams/base/gesture-layout.ts';
  import PictureStage from '../../diagrams/stage/picture/PictureStage.svelte';
  import { recordedPicture } from '../../diagrams/stage/picture/recorded-picture.ts';
  import { useReader } from '../../features/analysis/reader.ts';
  import type { SceneOptions } from '#shared/scene/scene.ts';
  import LiveStage from '../../diagrams/stage/live/LiveStage.svelte';
  import NodeControls from '../../diagrams/stage/live/NodeControls.svelte';
  import type { ViewChoice } from '../../diagrams/stage/live/views.ts';
  import Stage from '../../diagrams/stage/Stage.svelte';
  import { canvasNamer, withNames } from '../../text/canvas-names.ts';
  import { replayWords as words } from './words.ts';
  import Diagram from './ReplayDiagram.svelte';
  import type { ReplayRun } from './replay-run.svelte.ts';

  /** The pictures of a run: the cluster as it was, as one node knew it, or the space-time diagram. */
  type Props = {
    readonly run: ReplayRun;
    readonly stage: 'cluster' | 'diagram';
    readonly view: ViewChoice | null;
    /** How the lesson drew this moment. */
    readonly staging: Partial<SceneOptions> | null;
    /** The truth stands beside the picture that one node had. */
    readonly beside: boolean;
  };
  let { run, stage, view, staging, beside }: Props = $props();

  /** A seek may replace it. */
  const simulation = $derived.by(() => {
    void run.trace;
    return run.simulation;
  });
  const reader = useReader();
  const painting = $derived.by(() => {
    void run.situation;
    const isPicture = isCanvas(simulation.header) && view === null && staging === null;
    return isPicture ? recordedPicture(simulation, run.recording.entries) : null;
  });
</script>

<div class={['pictures v-stack gap-3', { two: stage === 'cluster' && run.knowledge !== null && beside }]}>
  {#if stage === 'diagram' && run.history === null}
    <p>{words.loading}</p>
  {:else if stage === 'diagram' && run.history !== null}
    <Diagram {run} history={run.history} />
  {:else if run.networkView !== null && (run.knowledge === null || beside)}
    {@const networkView = run.networkView}
    {#snippet controls(layout: GestureLayout)}
      <NodeControls {layout} {networkView} selected={run.seenBy} onselect={(node) => (run.seenBy = node)} />
    {/snippet}
    <div class="picture">
      {#if painting === null}
        <LiveStage
          {simulation}
          trace={run.trace}
          revision={run.situation}
          situation={run.situation}
          {view}
          {staging}
          children={controls}
        />
      {:else}
        <PictureStage
          {simulation}
          {networkView}
          revision={run.situation}
          situation={run.situation}
          {...painting}
          isHidden={reader().hiddenPictures.includes(painting.picture.number)}
          children={controls}
        />
      {/if}
    </div>
  {/if}
  {#if stage === 'cluster' && run.knowledge !== null}
    <div class="picture seen">
      <p>{words.knows(run.knowledge.node)}</p>
      <Stage scene={withNames(run.knowledge.scene, canvasNamer(run.operations, reader().painter))} />
    </div>
  {/if}
</div>

<style>
  .pictures {
    min-height: 0;
  }
  .two {
    grid-template-columns: minmax(0, 1fr) minmax(0, 1fr);
  }
  .picture {
    position: relative;
    min-width: 0;
    min-height: 0;
  }
  .seen {
    display: grid;
    grid-template-rows: auto minmax(0, 1fr);
    border: 2px dashed var(--line-strong);
    border-radius: var(--radius-l);
    background: var(--surface);
  }
  .seen p {
    padding: var(--space-1) var(--space-3);
    font-weight: 700;
  }
</style>
