<script lang="ts">
  import type { ActClusterSummary } from '#shared/wire/classroom.ts';
  import { isSolo } from '../../../ui/site.ts';
  import { totalsOf } from './cluster-outcomes.ts';
  import JoinCorner from '../joining/JoinCorner.svelte';
  import { systemName } from '../names.ts';
  import Tile from './Tile.svelte';
  import Totals from './Totals.svelte';
  import { t } from '../messages.ts';

  /** A lecture: many clusters as small pictures, with what became of all their writes. A press on one shows it large. */
  type Props = {
    readonly clusters: readonly ActClusterSummary[];
    readonly students: number;
    readonly code: string;
    readonly url: string;
    readonly address: string;
    readonly isNew: boolean;
    readonly onopen: (cluster: string) => void;
  };
  let { clusters, students, code, url, address, isNew, onopen }: Props = $props();

  /** More tiles than `fit` cannot be read from the back. Then the wall shows a `sample`, and the totals of all. */
  const TILES = { fit: 36, sample: 20 };

  const shown = $derived(clusters.length > TILES.fit ? clusters.slice(0, TILES.sample) : clusters);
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

<div class="clusters">
  <Totals {clusters} outcomeGroups={totalsOf(clusters)} />
  <main bind:clientWidth={width} bind:clientHeight={height}>
    <ul style:--columns={columns} class={{ small: shown.length > 20 }}>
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
  </main>
  <aside>
    <p>
      {shown.length < clusters.length
        ? t('someClusters', { shown: shown.length, of: clusters.length })
        : t('clusters', { count: clusters.length })}<br />{t('students', { count: students })}
    </p>
    {#if !isSolo}<JoinCorner {code} {url} {address} {isNew} />{/if}
  </aside>
</div>

<style>
  .clusters {
    display: grid;
    grid-template-columns: minmax(0, 1fr) clamp(220px, 18vw, 380px);
    grid-template-rows: auto minmax(0, 1fr);
    height: 100%;
    min-height: 0;
  }
  .clusters > :global(header) {
    grid-column: 1 / -1;
  }
  main {
    min-width: 0;
    min-height: 0;
    padding: 1.6vh 0.8vw 1.6vh 1.2vw;
  }
  ul {
    --tile-text: var(--wall-text);
    display: grid;
    grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
    grid-auto-rows: minmax(0, 1fr);
    gap: 1vh;
    height: 100%;
  }
  .small {
    --tile-text: var(--wall-small);
  }
  li {
    display: grid;
    min-width: 0;
    min-height: 0;
  }
  aside {
    display: flex;
    flex-direction: column;
    gap: 1.4vh;
    min-height: 0;
    padding: 1.6vh 1.4vh 1.6vh 0;
  }
  aside > p {
    font-size: var(--wall-text);
    font-weight: 700;
    line-height: 1.25;
  }
</style>
