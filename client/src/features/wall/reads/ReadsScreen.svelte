<script lang="ts">
  import ReadsPicture from '../../boards/reads/stage/ReadsPicture.svelte';
  import { headlineOf } from '../../boards/reads/stage/headline.ts';
  import type { WallModeProps } from '../modes/mode.ts';
  import BoardScreen from '../round/BoardScreen.svelte';
  import { useGestures } from '../state/gestures.ts';

  const { wall, join }: WallModeProps = $props();

  const round = $derived(wall.classroom.roundOn('reads'));
  const gestures = useGestures();
</script>

{#if round !== null}
  <BoardScreen {wall} {join} headlineOf={() => headlineOf(round)}>
    {#snippet picture(live)}<ReadsPicture {live} {round} names={live.names} children={gestures()} />{/snippet}
  </BoardScreen>
{/if}
