<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { WorldsOutcome, WorldsTask } from '#shared/teaching/exercises/worlds.ts';
  import Inputs from './Inputs.svelte';
  import { t } from './messages.ts';
  import Worlds from './Worlds.svelte';

  type Props = {
    readonly task: WorldsTask;
    readonly outcome: WorldsOutcome | null;
    readonly choiceButtons: Snippet;
  };
  const { task, outcome, choiceButtons }: Props = $props();
</script>

<div class="v-stack contained">
  {#if outcome === null}
    <Inputs inputs={task.inputs} />
    {@render choiceButtons()}
  {:else}
    {#if outcome.choice !== null}<p>{t('chosen', { choice: task.choices[outcome.choice] ?? '' })}</p>{/if}
    <Worlds values={task.values} {outcome} />
  {/if}
</div>

<style>
  div {
    --world-height: 14.5em;
    font-size: var(--text-s);
  }
</style>
