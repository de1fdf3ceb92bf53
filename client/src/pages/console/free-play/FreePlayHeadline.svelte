<script lang="ts">
  import SituationStrip from '../../../diagrams/status/SituationStrip.svelte';
  import type { ModeProps } from '../modes/mode.ts';

  const { clusterConsole }: ModeProps = $props();

  const { situation } = $derived(clusterConsole.live.pastView ?? clusterConsole.live);
</script>

{#if situation !== null}<SituationStrip {situation} />{/if}
