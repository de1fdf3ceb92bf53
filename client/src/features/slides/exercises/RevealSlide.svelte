<script lang="ts">
  import type { ExerciseView } from '#shared/teaching/slide.ts';
  import Caption from '../Caption.svelte';
  import ExerciseWall from './ExerciseWall.svelte';

  const { caption, exercise }: { readonly caption: string; readonly exercise: ExerciseView } = $props();
</script>

<div>
  <Caption {caption} outcome={null} />
  <ExerciseWall display={exercise.display} />
</div>

<style>
  div {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    gap: 0.25em;
  }
</style>
