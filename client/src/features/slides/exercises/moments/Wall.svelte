<script lang="ts">
  import type { MomentsResults, MomentsTask } from '#shared/teaching/exercises/moments.ts';
  import Timeline from '#client/src/diagrams/timeline/Timeline.svelte';
  import VoteChart from '#client/src/ui/VoteChart.svelte';
  import { t } from './messages.ts';

  const { task, results }: { readonly task: MomentsTask; readonly results: MomentsResults | null } = $props();
</script>

<div class="moments">
  <Timeline timeline={(results ?? task).timeline} />
  {#if results !== null}
    {const { solved, misplaced, impossible } = $derived(results.counts)}
    {#if solved + misplaced + impossible > 1}
      <VoteChart
        layout="strip"
        label={t('counts')}
        choices={
          results.isPossible ? [t('solved'), t('misplaced'), t('impossible')] : [t('yes'), t('impossible')]
        }
        counts={[results.isPossible ? [solved, misplaced, impossible] : [misplaced, impossible]]}
        right={[results.isPossible ? 0 : 1]}
      />
    {/if}
  {/if}
</div>

<style>
  .moments {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    gap: 0.4em;
    height: 100%;
  }
</style>
