<script lang="ts">
  import MergeCell from './MergeCell.svelte';
  import ResultScreen from './ResultScreen.svelte';
  import type { PhaseScreenProps } from './screen.ts';

  /** The cell that this student is asked to merge, or else their results. */
  const props: PhaseScreenProps = $props();

  const { student, view, cells } = $derived(props);
</script>

{#if view.merge === null || student.ended}
  <ResultScreen {...props} />
{:else}
  {#key `${view.merge.cell} ${view.merge.isRepeat}`}
    <MergeCell painting={student.painting} {view} task={view.merge} {cells} />
  {/key}
{/if}
