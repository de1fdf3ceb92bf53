<script lang="ts">
  import { accountOf } from '#shared/analysis/network/account.ts';
  import ClusterView from '../../../diagrams/cluster/ClusterView.svelte';
  import type { LiveCluster } from '../../../live/live-cluster.svelte.ts';

  /** The cluster that the class is joining. A node lights up when a student takes it. */
  const { live }: { readonly live: LiveCluster } = $props();

  const { simulation, situation, networkView } = $derived(live);
</script>

{#if simulation !== null && situation !== null && networkView !== null}
  <ClusterView
    {simulation}
    account={accountOf(simulation, situation)}
    network={networkView}
    highlighted={networkView.nodes.flatMap(({ id, seat }) => (seat === 'bot' ? [] : id))}
    statusText={() => null}
    copyShape="none"
  />
{/if}
