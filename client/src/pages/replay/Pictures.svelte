<script lang="ts">
  import type { SceneOptions } from '../../../../shared/scene/scene.ts';
  import LiveStage from '../../diagrams/stage/live/LiveStage.svelte';
  import NodeControls from '../../diagrams/stage/live/NodeControls.svelte';
  import type { ViewChoice } from '../../diagrams/stage/live/views.ts';
  import Stage from '../../diagrams/stage/Stage.svelte';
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
</script>

<div class={['pictures', { two: stage === 'cluster' && run.knowledge !== null && beside }]}>
  {#if stage === 'diagram' && run.history === null}
    <p>{words.loading}</p>
  {:else if stage === 'diagram' && run.history !== null}
    <Diagram {run} history={run.history} />
  {:else if run.networkView !== null && (run.knowledge === null || beside)}
    {@const networkView = run.networkView}
    <div class="picture">
      <LiveStage {simulation} trace={run.trace} revision={run.situation} {view} {staging}>
        {#snippet children(layout)}
          <NodeControls
            {layout}
            {networkView}
            selected={run.seenBy}
            onselect={(node) => (run.seenBy = node)}
          />
        {/snippet}
      </LiveStage>
    </div>
  {/if}
  {#if stage === 'cluster' && run.knowledge !== null}
    <div class="picture seen">
      <p>{words.knows(run.knowledge.node)}</p>
      <Stage scene={run.knowledge.scene} />
    </div>
  {/if}
</div>

<style>
  .pictures {
    display: grid;
    gap: var(--space-3);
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
