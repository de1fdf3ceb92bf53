<script lang="ts">
  import { headlineOf } from '../../boards/shop/stage/live-shop.ts';
  import ShopStage from '../../boards/shop/stage/ShopStage.svelte';
  import type { WallModeProps } from '../modes/mode.ts';
  import BoardScreen from '../round/BoardScreen.svelte';
  import { playClusterSounds } from '../round/sound/cluster-sounds.svelte.ts';
  import { useGestures } from '../state/gestures.ts';

  const { wall, join }: WallModeProps = $props();

  const round = $derived(wall.classroom.roundOn('shop'));
  const gestures = useGestures();

  playClusterSounds(() => wall.live);
</script>

{#if round !== null}
  <BoardScreen {wall} {join} headlineOf={(live) => headlineOf(live, round)}>
    {#snippet picture(live)}<ShopStage {live} {round} names={live.names} children={gestures()} />{/snippet}
  </BoardScreen>
{/if}
