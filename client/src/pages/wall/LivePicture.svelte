<script lang="ts">
  import LiveStage from '../../diagrams/stage/live/LiveStage.svelte';
  import type { ViewChoice } from '../../diagrams/stage/live/views.ts';
  import type { LiveCluster } from '../../live/live-cluster.svelte.ts';

  /** A cluster as it runs, or at the past moment that the instructor shows. */
  const { live, view = null }: { readonly live: LiveCluster; readonly view?: ViewChoice | null } = $props();

  const simulation = $derived(live.pastView?.simulation ?? live.simulation);
</script>

{#if simulation !== null}
  <LiveStage
    {simulation}
    trace={live.pastView === null ? live.trace : null}
    revision={live.situation}
    {view}
    names={live.names}
  />
{/if}
