<script lang="ts">
  import SmallMap from '#client/src/diagrams/map/SmallMap.svelte';
  import ExplanationText from '../explanation/ExplanationText.svelte';
  import AnswerList from './AnswerList.svelte';
  import Notes from './Notes.svelte';
  import type { StoryStep } from './step.ts';

  /** What a step says beside its picture. */
  const { step }: { readonly step: StoryStep } = $props();

  const { map = null, notes, questions = [], explanation } = $derived(step);
</script>

<div class="text">
  {#if map !== null}
    <div class="map"><SmallMap {map} isCaptioned /></div>
  {/if}
  <Notes {notes} /><AnswerList {questions} />
  {#if explanation !== undefined}
    <div class="reading"><ExplanationText {...explanation} /></div>
  {/if}
</div>

<style>
  .text {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.6em;
    align-content: start;
  }
  .reading {
    font-size: var(--type-s);
  }
  .map {
    justify-self: center;
    font-size: min(0.8em, 15px);
  }
</style>
