<script lang="ts">
  import { consoleWords } from '../words.ts';
  import { spacetimeWords as words } from '../../../diagrams/spacetime/words.ts';
  import Results from '../../../features/results/Results.svelte';
  import { actWords } from '../acts/words.ts';
  import LiveDiagram from './LiveDiagram.svelte';
  import type { ClusterConsole } from '../state/cluster-console.svelte.ts';
  import PictureFrame from './PictureFrame.svelte';
  import Tabs from './Tabs.svelte';

  /** The middle of the console: the current cluster, a space-time diagram, or the results of finished acts. */
  let { clusterConsole }: { readonly clusterConsole: ClusterConsole } = $props();

  const past = $derived(clusterConsole.classroom.summary?.past ?? []);
  const tabs = $derived([
    { value: 'cluster' as const, label: words.cluster },
    { value: 'diagram' as const, label: words.title },
    ...(past.length === 0 ? [] : [{ value: 'results' as const, label: actWords.results }]),
  ]);
  const simulation = $derived(clusterConsole.live.simulation);
</script>

<div class="stage">
  <Tabs label={words.views} panel="stage" {tabs} bind:value={clusterConsole.classroom.panels.stage} />
  <div
    class="panel"
    id="stage"
    role="tabpanel"
    aria-labelledby="stage-{clusterConsole.classroom.panels.stage}"
  >
    {#if clusterConsole.classroom.panels.stage === 'cluster'}
      <PictureFrame {clusterConsole} />
    {:else if clusterConsole.classroom.panels.stage === 'results'}
      <div class="results"><Results acts={past} /></div>
    {:else if simulation === null || clusterConsole.networkView === null}
      <p>{consoleWords.notReady}</p>
    {:else}
      {#key simulation}
        <!-- A rendering error must not take down the console of a running class. -->
        <svelte:boundary onerror={(error: unknown) => console.error(error)}>
          <LiveDiagram
            {simulation}
            live={clusterConsole.live}
            past={clusterConsole.past}
            networkView={clusterConsole.networkView}
          />
          {#snippet failed()}<p>{consoleWords.pictureFailed}</p>{/snippet}
        </svelte:boundary>
      {/key}
    {/if}
  </div>
</div>

<style>
  .stage {
    display: grid;
    grid-template-rows: auto minmax(0, 1fr);
    min-height: 0;
    height: 100%;
    border: 1px solid var(--line);
    border-radius: var(--radius-m);
    background: var(--surface);
    overflow: hidden;
  }
  .panel {
    min-height: 0;
  }
  .panel > :global(.live) {
    padding: var(--space-2);
  }
  .results {
    height: 100%;
    padding: var(--space-3) var(--space-4);
    overflow-y: auto;
  }
  p {
    padding: var(--space-4);
    color: var(--ink-faint);
  }
</style>
