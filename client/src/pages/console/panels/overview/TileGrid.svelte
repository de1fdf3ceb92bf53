<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { OverviewState } from './overview-state.svelte.ts';
  import OverviewTile from './OverviewTile.svelte';
  import type { Tile } from './tiles.ts';

  /** The tiles of one meeting. */
  type Props = {
    readonly overview: OverviewState;
    readonly label: string;
    readonly tiles: readonly Tile[];
    /** One more tile, after the others. */
    readonly children?: Snippet;
  };
  const { overview, label, tiles, children }: Props = $props();
</script>

<ol aria-label={label}>
  {#each tiles as tile (tile.key)}<OverviewTile {overview} {tile} />{/each}
  {@render children?.()}
</ol>

<style>
  ol {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(10.5rem, 45%), 1fr));
    gap: var(--space-1) var(--space-3);
    padding-top: var(--space-2);
  }
</style>
