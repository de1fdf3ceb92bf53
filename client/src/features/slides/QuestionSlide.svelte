<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import ExerciseWall from './exercises/ExerciseWall.svelte';
  import QuestionChoices from './QuestionChoices.svelte';

  /** A question without a scene: its choices, under the exercise's own picture if it has one. */
  const props: Omit<ComponentProps<typeof QuestionChoices>, 'isPictured'> = $props();

  const display = $derived(props.exercise?.display ?? null);
  const task = $derived(display?.task === null ? null : display);
</script>

<div class={{ pictured: task !== null }}>
  {#if task !== null}<ExerciseWall display={task} />{/if}
  <QuestionChoices {...props} isPictured={task !== null} />
</div>

<style>
  div {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    gap: 0.9em;
  }
  .pictured {
    gap: 0.3em;
  }
</style>
