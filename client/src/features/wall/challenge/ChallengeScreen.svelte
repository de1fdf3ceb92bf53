<script lang="ts">
  import type { WallModeProps } from '../modes/mode.ts';
  import ChallengeWall from './ChallengeWall.svelte';

  const { wall, join }: WallModeProps = $props();

  const { challengePlot } = $derived(wall.classroom);
</script>

{#if challengePlot !== null}<ChallengeWall plot={challengePlot} {join} />{/if}
