<script lang="ts">
  import type { Snippet } from 'svelte';
  import { boxStyle } from '../base/geometry.ts';
  import { Measurements } from '../base/measurements.svelte.ts';
  import { useLinkControls } from './controls.ts';
  import GroupFrame from './GroupFrame.svelte';
  import { arrangeMap, type Contents, type MapLayout } from './layout.ts';
  import Links from './Links.svelte';
  import type { MapView, TrafficState } from './model.ts';
  import { RING_WIDTH } from './ring.ts';
  import SmallMap from './SmallMap.svelte';

  /** Groups and the links between them, around what a board draws. It fills its box. */
  type Props = {
    /** Null leaves the whole box to the board. */
    readonly map: MapView | null;
    readonly contents: Contents;
    readonly traffic: TrafficState;
    /** The share of the width at which a board of two groups is divided. */
    readonly seam?: number;
    /** In em: what the board needs below all groups. */
    readonly footer?: number;
    /** It fills the layout's `board`. */
    readonly board: Snippet<[MapLayout]>;
  };
  const { map, contents, traffic, seam = 0.5, footer = 0, board }: Props = $props();

  /** In its own em: the small map with a caption of five lines. */
  const SMALL_MAP_HEIGHT = 23;

  let field = $state<HTMLElement>();
  const measured = new Measurements(
    () => field,
    () => null,
  );
  const controls = useLinkControls();

  const count = $derived(map?.groups.length ?? 0);
  const below = $derived(count > 2 && contents !== 'shared' ? footer : 0);
  const size = $derived({ width: measured.box.width, height: Math.max(1, measured.box.height - below) });
  const layout = $derived(arrangeMap(count, size, contents, seam));
  const { frames, cables, smallMap, board: room } = $derived(layout);
</script>

<div class="map" data-map>
  <div class="field" bind:this={field}>
    {#if map !== null}
      <Links {map} {cables} {size} markSize={count > 2 ? 1.1 : 0.85} {traffic} controls={controls()} />
      {#each frames as box, i (i)}
        {@const group = map.groups[i]}
        {#if group !== undefined}<GroupFrame {group} {box} />{/if}
      {/each}
    {/if}
    <div
      class="board"
      style={count < 2
        ? 'inset: 0'
        : boxStyle({ ...room, y: room.y + below / 2, height: room.height + below })}
    >
      {@render board(layout)}
    </div>
    {#if map !== null && smallMap !== null}
      {@const scale = Math.min(smallMap.width / RING_WIDTH, smallMap.height / SMALL_MAP_HEIGHT)}
      <div class="small" style={boxStyle(smallMap)}>
        <div style:font-size="{scale}em"><SmallMap {map} {traffic} controls={controls()} isCaptioned /></div>
      </div>
    {/if}
  </div>
</div>

<style>
  .map {
    display: grid;
    width: 100%;
    height: 100%;
    color: var(--ink);
    line-height: 1.15;
    isolation: isolate;
  }
  .field {
    position: relative;
    contain: size layout;
  }
  .board,
  .small {
    position: absolute;
    top: 0;
    left: 0;
  }
  .small {
    display: grid;
    place-content: start center;
    pointer-events: none;
  }
</style>
