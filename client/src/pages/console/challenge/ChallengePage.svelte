<script lang="ts">
  import type { PageProps } from '../modes/mode.ts';
  import ChallengeConsole from './ChallengeConsole.svelte';

  const { clusterConsole, wall }: PageProps = $props();

  const plot = $derived(clusterConsole.classroom.challengePlot);
</script>

{#if plot !== null}<ChallengeConsole {clusterConsole} {wall} {plot} />{/if}
