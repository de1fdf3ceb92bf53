<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import type { ActClusterSummary } from '#shared/wire/classroom.ts';
  import type { LiveCluster } from '../../../live/live-cluster.svelte.ts';
  import { isSolo } from '../../../ui/site.ts';
  import { clusterOutcomeOf, type OutcomeGroup } from './cluster-outcomes.ts';
  import { clusterNames } from '../names.ts';
  import Pane from './Pane.svelte';
  import Totals from './Totals.svelte';
  import { t } from '../messages.ts';

  /** Two clusters side by side, above all of two systems under the same cut: what each of them pays. */
  type Props = Pick<ComponentProps<typeof Pane>, 'headlineOf' | 'picture'> & {
    readonly clusters: readonly ActClusterSummary[];
    readonly students: number;
    readonly code: string;
    readonly address: string;
    readonly liveClusterOf: (cluster: string) => LiveCluster | null;
    readonly onopen: (cluster: string) => void;
  };
  let { clusters, students, code, address, liveClusterOf, headlineOf, picture, onopen }: Props = $props();

  const names = $derived(clusterNames(clusters));
  const outcomeGroups = $derived(
    clusters.map((cluster, index): OutcomeGroup => {
      const outcome = clusterOutcomeOf(cluster);
      return { outcome, subject: names[index] ?? '', count: 1 };
    }),
  );
</script>

<div class="pair">
  <Totals {clusters} {outcomeGroups} aside={isSolo ? '' : `${code}\n${address}`} />
  <main>
    {#each clusters as cluster, index (cluster.id)}
      <Pane
        {headlineOf}
        {picture}
        {cluster}
        name={names[index] ?? ''}
        live={liveClusterOf(cluster.id)}
        onopen={() => onopen(cluster.id)}
      />
    {/each}
  </main>
  <footer>
    <p>{t('students', { count: students })}</p>
  </footer>
</div>

<style>
  .pair {
    display: grid;
    grid-template-rows: auto minmax(0, 1fr) auto;
    height: 100%;
    min-height: 0;
  }
  main {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: 1.4vh;
    min-height: 0;
    padding: 1.4vh 1.4vh 0.6vh;
  }
  footer {
    display: flex;
    align-items: center;
    justify-content: space-between;
    padding: 0 2.4vh 0.8vh;
    font-size: var(--wall-small);
    font-weight: 650;
  }
</style>
