<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { WorldsOutcome, WorldsTask } from '../../../../../../shared/teaching/exercises/worlds.ts';
  import Inputs from './Inputs.svelte';
  import { worldWords as words } from './words.ts';
  import Worlds from './Worlds.svelte';

  type Props = {
    readonly task: WorldsTask;
    readonly outcome: WorldsOutcome | null;
    readonly choiceButtons: Snippet;
  };
  const { task, outcome, choiceButtons }: Props = $props();
</script>

<div>
  {#if outcome === null}
    <Inputs inputs={task.inputs} />
    {@render choiceButtons()}
  {:else}
    {#if outcome.choice !== null}<p>{words.chosen(task.choices[outcome.choice] ?? '')}</p>{/if}
    <Worlds values={task.values} {outcome} />
  {/if}
</div>

<style>
  div {
    --world-height: 14.5em;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-2);
    font-size: var(--text-s);
  }
</style>
