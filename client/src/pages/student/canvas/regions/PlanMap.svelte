<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import SmallMap from '#client/src/diagrams/map/SmallMap.svelte';

  /** The three regions, as large as their box allows. */
  const props: ComponentProps<typeof SmallMap> = $props();
</script>

<div class="room">
  <div class="map"><SmallMap {...props} /></div>
</div>

<style>
  .room {
    display: grid;
    place-content: center;
    height: 100%;
    container-type: size;
  }

  /* The small map of three groups is 11.5em high, and its discs span 15em. */
  .map {
    font-size: min(6.5cqw, 8.6cqh);
  }
</style>
