<script lang="ts">
  import type { PhoneFigure } from '#shared/teaching/slide.ts';
  import Canvas from '#client/src/features/frame/Canvas.svelte';
  import CompareTable from '#client/src/features/slides/CompareTable.svelte';
  import { columnsOf } from '#client/src/features/slides/comparison.ts';
  import ExerciseWall from '#client/src/features/slides/exercises/ExerciseWall.svelte';
  import Fitted from '#client/src/features/frame/Fitted.svelte';
  import Picture from '#client/src/features/slides/Picture.svelte';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import { markNode, spokenRing } from './mark-node.ts';

  /** The slide's picture, drawn by the wall's own components. `onrest` is called once its motion has ended. */
  type Props = {
    readonly figure: PhoneFigure;
    readonly node: string;
    /** It fills its parent, at the size of the text there. */
    readonly isPremise: boolean;
    readonly onrest: () => void;
  };
  const { figure, node, isPremise, onrest }: Props = $props();

  $effect(() => {
    if (figure.kind !== 'scene') onrest();
  });
</script>

{#if isPremise && figure.kind === 'scene'}
  {const scene = $derived(figure.hasOwnNode ? markNode(figure.scene, node) : figure.scene)}
  {const ring = $derived(spokenRing(scene))}
  <Picture {scene} />
  {#if ring !== null}
    <p class="unseen"><LessonText text={ring} inline /></p>
  {/if}
{:else if figure.kind === 'scene'}
  <div class="growing"><Picture scene={figure.scene} onmotion={(isMoving) => isMoving || onrest()} /></div>
{:else if figure.kind === 'reveal'}
  <div class="reveal">
    <Canvas><ExerciseWall display={figure.display} /></Canvas>
  </div>
{:else}
  <div class="table">
    <Fitted maxHeight="100rem"><CompareTable columns={columnsOf(figure.checks)} runs={figure.runs} /></Fitted>
  </div>
{/if}

<style>
  div {
    /* The smallest text of a table or an exercise is a tenth smaller than this. */
    --unit-min: clamp(0.84rem, 4vw, 1rem);
    margin-inline: calc(-1 * var(--space-2));
    overflow-wrap: normal;
  }
  .growing {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    min-height: 16rem;
    font-size: var(--text-s);
  }
  .reveal {
    height: 38rem;
    overflow: hidden;
    border-radius: var(--radius-m);
  }
  .table {
    font-size: var(--unit-min);
    line-height: 1.25;
  }
  /* It is only as tall as its rows, so the table cannot tell from its box that it is on a phone. */
  .table :global(.paper) {
    padding-inline: 0.1em;
  }
  .table :global(.paper table) {
    font-size: 1em;
  }
  .table :global(.paper :is(th, td)) {
    padding-inline: 0.25em;
  }
</style>
