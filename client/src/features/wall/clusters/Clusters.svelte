<script lang="ts">
  import type { ActClusterSummary } from '#shared/wire/classroom.ts';
  import { systemName } from '../names.ts';
  import { shownClusters } from './shown-clusters.ts';
  import Tile from './Tile.svelte';

  /** A lecture: many clusters as small pictures. A press on one shows it large. */
  type Props = {
    readonly clusters: readonly ActClusterSummary[];
    readonly onopen: (cluster: string) => void;
  };
  let { clusters, onopen }: Props = $props();

  const shown = $derived(shownClusters(clusters));
  let width = $state(1000);
  let height = $state(600);
  const isMixed = $derived(new Set(clusters.map(({ system }) => system)).size > 1);
  /** So many columns that tiles are a little wider than high: words need the width. */
  const columns = $derived.by(() => {
    const ideal = Math.round(Math.sqrt((shown.length * width) / height / 1.4));
    const rows = Math.ceil(shown.length / Math.max(1, Math.min(ideal, shown.length)));
    return Math.ceil(shown.length / rows);
  });
</script>

<ul
  bind:clientWidth={width}
  bind:clientHeight={height}
  style:--columns={columns}
  class={{ small: shown.length > 20 }}
>
  {#each shown as cluster, index (cluster.id)}
    <li>
      <Tile
        {cluster}
        number={index + 1}
        system={isMixed ? systemName(cluster.system) : null}
        onopen={() => onopen(cluster.id)}
      />
    </li>
  {/each}
</ul>

<style>
  ul {
    --tile-text: var(--wall-text);
    display: grid;
    grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
    grid-auto-rows: minmax(0, 1fr);
    gap: 0.4em;
  }
  .small {
    --tile-text: var(--wall-small);
  }
  li {
    display: grid;
    min-width: 0;
    min-height: 0;
  }
</style>
