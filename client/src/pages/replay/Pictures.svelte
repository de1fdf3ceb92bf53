<script lang="ts">
  import type { SceneOptions } from '../../../../shared/scene/scene.ts';
  import Cluster from '../../diagrams/stage/cluster/Cluster.svelte';
  import LiveScene from '../../diagrams/stage/scene/LiveScene.svelte';
  import type { ViewChoice } from '../../diagrams/stage/scene/view-choice.ts';
  import { replayWords as words } from './words.ts';
  import Diagram from './ReplayDiagram.svelte';
  import type { ReplayRun } from './replay-run.svelte.ts';

  /** The pictures of a run: the cluster as it was, as one node knew it, or the space-time diagram. */
  type Props = {
    readonly run: ReplayRun;
    readonly stage: 'cluster' | 'diagram';
    /** The mechanism to draw instead of the messages. */
    readonly view: ViewChoice | null;
    /** How the lesson drew this moment. */
    readonly staging: Partial<SceneOptions> | null;
    /** The truth stands beside the picture that one node had. */
    readonly beside: boolean;
  };
  let { run, stage, view, staging, beside }: Props = $props();
</script>

<div class={['pictures', { two: stage === 'cluster' && run.knowledge !== null && beside }]}>
  {#if stage === 'diagram' && run.history === null}
    <p>{words.loading}</p>
  {:else if stage === 'diagram' && run.history !== null}
    <Diagram {run} history={run.history} />
  {:else if view !== null && (run.knowledge === null || beside)}
    <div class="picture">
      <LiveScene simulation={run.simulation} revision={run.situation} {view} {staging} />
    </div>
  {:else if run.networkView !== null && (run.knowledge === null || beside)}
    <div class="picture">
      <Cluster
        networkView={run.networkView}
        inFlight={run.inFlight}
        sides={run.situation?.sides ?? []}
        selected={run.seenBy}
        interactive
        isCut={(from, to) => run.simulation.world.isCut(from, to)}
        onselect={(node) => (run.seenBy = node)}
      />
    </div>
  {/if}
  {#if stage === 'cluster' && run.knowledge !== null}
    <div class="picture seen">
      <p>{words.knows(run.knowledge.node)}</p>
      <Cluster networkView={run.knowledge.networkView} selected={run.knowledge.node} />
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
