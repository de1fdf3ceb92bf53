<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import type { WallModeProps } from '../modes/mode.ts';
  import WallFrame from '../round/WallFrame.svelte';
  import { outcomesHeadline } from './cluster-outcomes.ts';
  import Clusters from './Clusters.svelte';
  import Pair from './Pair.svelte';

  /** Two clusters side by side, or a tile for each of many. */
  type Props = WallModeProps & Pick<ComponentProps<typeof Pair>, 'headlineOf' | 'picture'>;
  const { wall, join, headlineOf, picture }: Props = $props();

  const clusters = $derived(wall.classroom.onWall);
  const open = (cluster: string): void => wall.enlarge(cluster);
</script>

<WallFrame {wall} {join} headline={{ text: outcomesHeadline(clusters) }}>
  {#if wall.view === 'many'}
    <Clusters {clusters} onopen={open} />
  {:else}
    <Pair
      {clusters}
      liveClusterOf={(cluster) => wall.liveClusterOf(cluster)}
      {headlineOf}
      {picture}
      onopen={open}
    />
  {/if}
</WallFrame>
